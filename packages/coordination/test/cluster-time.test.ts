// Goal: a recipe reads the same time in all processes, whatever their uptimes and their own wall clocks. Method: three members and a client
// on a virtual clock, without schedules.
import { createNode } from '@paxakos/core';
import { memoryNetwork, volatileStorage } from '@paxakos/core/memory';
import { clients } from '@paxakos/link';
import { seeded, TestClock } from '@paxakos/testing';
import test from 'ava';
import { connectCoordinated } from '../src/connect/connect-coordinated.ts';
import { coordinated, defineRecipe, maps } from '../src/index.ts';

const hourMs = 3_600_000;
const epochMs = Date.parse('2027-01-01T00:30:00Z');
const limits = defineRecipe({
  name: 'limits',
  map: { name: 'acme/limits' },
  create: ({ data, clusterTime }) => ({
    clusterTime,
    async take(): Promise<boolean> {
      const window = Math.floor((await clusterTime()) / hourMs);
      return (await data.map.increment(String(window))) <= 1;
    },
  }),
});

function world() {
  const clock = new TestClock();
  const network = memoryNetwork({ clock: clock.view(), random: seeded(1) });
  const random = seeded(2);
  const common = (id: string, wrongMs: number, uptimeMs: number) => {
    const view = clock.view();
    const own = {
      now: () => view.now() + uptimeMs,
      after: view.after.bind(view),
      wallNow: () => epochMs + clock.now + wrongMs,
    };
    return {
      id,
      members: [{ id: 'a' }, { id: 'b' }, { id: 'c' }],
      transport: network.transport(id),
      clock: own,
      random,
    };
  };
  const builder = (id: string, wrongMs = 0, uptimeMs = 0) =>
    createNode({ ...common(id, wrongMs, uptimeMs), state: coordinated(), storage: volatileStorage() })
      .with(clients({ authorize: ({ name }) => name === 'acme/limits' }))
      .with(maps({}));
  const connect = () => clock.run(connectCoordinated(common('w', -9 * hourMs, 7 * hourMs), [limits]));
  return { clock, network, builder, connect };
}

test('clusterTime: a limit of 1 admits one of four processes, and an outage rejects the call', async (t) => {
  const { clock, network, builder, connect } = world();
  const builders = [builder('a'), builder('b', 0, 2 * hourMs), builder('c', 5 * hourMs, 4 * hourMs)] as const;
  const nodes = await clock.run(Promise.all(builders.map((each) => each.with(limits).start())));
  const passed = [];
  for (const { limits } of [...nodes, await connect()]) {
    const before = epochMs + clock.now;
    const time = await clock.run(limits.clusterTime());
    t.true(time >= Math.floor(before) && time <= epochMs + clock.now);
    passed.push(await clock.run(limits.take()));
  }
  t.deepEqual(passed, [true, false, false, false]);
  network.cut('a');
  const { clusterTime } = (nodes[0] as (typeof nodes)[0]).limits;
  await t.throwsAsync(clock.run(clusterTime()), { code: 'PAXAKOS_NO_QUORUM', message: /b, c do not tell their time/ });
  await t.throwsAsync(clock.run(clusterTime({ signal: AbortSignal.abort() })), { code: 'PAXAKOS_ABORTED' });
});

test('clusterTime: on members without any recipe, the error names the remedy', async (t) => {
  const { clock, builder, connect } = world();
  await clock.run(Promise.all(['a', 'b', 'c'].map((id) => builder(id).start())));
  const client = await connect();
  await t.throwsAsync(clock.run(client.limits.clusterTime()), { code: 'PAXAKOS_INVALID', message: /clusterTime/ });
});

test('clusterTime: counts the answers that have arrived during a block of the event loop', async (t) => {
  const { clock, network, builder } = world();
  const [a] = await clock.run(Promise.all(['a', 'b', 'c'].map((id) => builder(id).with(limits).start())));
  const { clusterTime } = (a as NonNullable<typeof a>).limits;
  await clock.run(clusterTime());
  network.pause('a');
  const time = clusterTime();
  time.catch(() => {});
  await clock.pass(10);
  await clock.jump(11_000);
  network.resume('a');
  t.true((await clock.run(time)) >= epochMs + 11_000);
});
