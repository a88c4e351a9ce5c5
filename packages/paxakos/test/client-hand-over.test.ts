// Goal: a busy client keeps its member while the leadership is handed over, and each append takes effect once.
// Method: three nodes with the default features, on a virtual clock.
import type { LogEntry, State } from '@paxakos/core';
import { memoryNetwork, volatileStorage } from '@paxakos/core/memory';
import { seeded, TestClock } from '@paxakos/testing';
import test from 'ava';
import { connect, startNode } from '../src/index.ts';

type Count = LogEntry<'count', object, number>;

class Counter implements State<Count, number> {
  value = 0;
  apply = (): number => (this.value += 1);
  freeze = (): number => this.value;
}

const ids = ['a', 'b', 'c'];

for (const member of ids)
  test(`hand-over: a busy client of ${member} keeps its member while each node leads in turn`, async (t) => {
    const clock = new TestClock();
    const random = seeded(1);
    const network = memoryNetwork({ clock: clock.view(), random });
    const partsOf = (id: string) => ({ id, transport: network.transport(id), clock: clock.view(), random });
    const state = { create: () => new Counter(), thaw: (value: number) => Object.assign(new Counter(), { value }) };
    const start = (id: string) =>
      startNode({ ...partsOf(id), members: ids, state, storage: volatileStorage(), logger: false });
    const nodes = await Promise.all(ids.map(start));
    await clock.pass(5_000);
    const client = await clock.run(connect<object, Count>({ ...partsOf('w'), members: [member], logger: false }));
    network.setAll({ delayMs: 2, jitterMs: 3 });
    const moves: string[] = [];
    client.on('memberChange', (event) => moves.push(event.member));
    const outcomes: number[] = [];
    let [calls, isBusy] = [0, true];
    const work = async (): Promise<void> => {
      while (isBusy) outcomes.push(await (await client.append({ id: `${++calls}`, type: 'count' })).applied());
    };
    const working = Promise.all(Array.from({ length: 8 }, work));
    for (let turn = 0; turn < 3; turn += 1) {
      await clock.pass(100);
      const at = nodes.findIndex(({ status }) => status === 'leading');
      const successor = ids[(at + 1) % 3] as string;
      t.is(await clock.run(Promise.resolve(nodes[at]?.leadership.transfer(successor))), successor);
    }
    isBusy = false;
    await clock.run(working);
    t.deepEqual(moves, []);
    t.deepEqual(
      outcomes.toSorted((one, other) => one - other),
      Array.from({ length: calls }, (_, at) => at + 1),
    );
    await clock.run(client.stop());
    await clock.run(Promise.all(nodes.map((node) => node.stop())));
  });
