// Goal: a client with many open requests notices each lost message, although it does not list its requests. Method: cut one link briefly.
import { mock } from 'node:test';
import { MemberBus, toggled } from '@paxakos/link/internal/wire';
import { stepCounter } from '@paxakos/testing';
import test from 'ava';
import { collect, startedCluster } from '../client-cluster.ts';

async function watching(count = 200) {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  const client = await cluster.connect('w', 'a');
  for (let at = 0; at < count; at += 1) collect(client.maps.stock.watch(`idle/${at}`));
  await clock.pass(2_100);
  /** The cut is too short for the client to leave its member, and no check falls into it. */
  const losing = async (from: string, to: string, act: () => unknown): Promise<void> => {
    network.link(from, to).set({ isCut: true });
    await act();
    await clock.pass(10);
    network.link(from, to).set({ isCut: false });
  };
  return { cluster, clock, client, losing };
}

test('tallies: a lost request is sent again', async (t) => {
  const { clock, client, losing } = await watching();
  let isDone = false;
  await losing('w', 'a', () => void client.maps.stock.get('k').then(() => (isDone = true)));
  t.false(isDone);
  await clock.pass(250);
  t.deepEqual([isDone, client.member], [true, 'a']);
});

test('tallies: a lost answer to a watch is asked for again', async (t) => {
  const { cluster, clock, client, losing } = await watching();
  const { items } = collect(client.maps.stock.watch('k'));
  await clock.pass(1_000);
  await losing('a', 'w', () => clock.run(cluster.node('a').maps.stock.set('k', 1)));
  t.deepEqual(items, []);
  await clock.pass(1_000);
  t.deepEqual([items, client.member], [[{ key: 'k', value: 1, version: 1 }], 'a']);
});

for (const isLost of [false, true])
  test(`tallies: the member ends a withdrawn watch${isLost ? ', even if that news is lost' : ''}`, async (t) => {
    const { cluster, clock, client } = await watching();
    const withdrawal = new AbortController();
    collect(client.maps.stock.watch('k', { signal: withdrawal.signal }));
    await clock.pass(1_000);
    t.is(cluster.node('a').clients.requests, 201);
    cluster.network.link('w', 'a').set({ isCut: isLost });
    withdrawal.abort();
    await clock.pass(250);
    t.is(cluster.node('a').clients.requests, isLost ? 201 : 200);
    cluster.network.link('w', 'a').set({ isCut: false });
    await clock.pass(250);
    t.deepEqual([cluster.node('a').clients.requests, client.member], [200, 'a']);
  });

test.serial(
  'tallies: calls and withdrawals on a slow link cost no more beside 2,000 watches than beside 100',
  async (t) => {
    const stepsOf = stepCounter(['/packages/link/dist/']);
    const costs: number[] = [];
    for (const count of [100, 2_000]) {
      const { cluster, clock, client } = await watching(count);
      cluster.network.setAll({ delayMs: 20 });
      const work = async (): Promise<void> => {
        for (let at = 0; at < 40; at += 1) {
          const withdrawal = new AbortController();
          collect(client.maps.stock.watch('other', { signal: withdrawal.signal }));
          await clock.run(client.maps.stock.set('k', at));
          withdrawal.abort();
        }
      };
      costs.push(await stepsOf(work));
    }
    t.true((costs[1] as number) <= (costs[0] as number) * 1.5, String(costs));
  },
);

test.serial('tallies: a probe follows now and then, although every digest matches', async (t) => {
  const { clock } = await watching(40);
  const send = mock.method(MemberBus.prototype, 'send');
  t.teardown(() => send.mock.restore());
  await clock.pass(45_000);
  const types = send.mock.calls.map((call) => call.arguments[1].type).filter((type) => type !== 'hello');
  t.deepEqual([...new Set<string>(types)].sort(), ['probe', 'tally']);
});

test('toggled: each id changes the lowest bit, so a single missing one always shows', (t) => {
  for (let id = 0; id < 1_000; id += 1) t.is(toggled(0, id) & 1, 1);
});
