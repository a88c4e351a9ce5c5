// Goal: the work of a lone call does not creep up. Method: count the steps of the library in three members and a client, and their frames
// and timers, while no time passes. Each bound on steps is a little above the count, because versions of V8 count slightly differently.
import { mock } from 'node:test';
import { stepCounter } from '@paxakos/testing';
import test from 'ava';
import { startedCluster } from '../client-cluster.ts';

const library = [
  'core',
  'link',
  'requests',
  'decorations/leaser',
  'decorations/track-leadership',
  'decorations/delegation',
];
const stepsOf = stepCounter([...library.map((name) => `/packages/${name}/dist/`), '/packages/coordination/build/src/']);
const calls = 50;

test.serial('work: a lone call has a bounded number of steps, frames and timers', async (t) => {
  const cluster = await startedCluster();
  const { clock, founders } = cluster;
  const client = await cluster.connect('w', 'a', { members: founders.toReversed() });
  const sends = founders.map(({ id }) => mock.method(cluster.transportOf(id), 'send'));
  const timers = mock.method(cluster.clockOf(client), 'after');
  const cases = [
    ['a set at the leader', () => cluster.node('a').maps.stock.set('k', 1), { steps: 9_000, frames: 4, timers: 0 }],
    ['a set from a client', () => client.maps.stock.set('k', 1), { steps: 11_000, frames: 5, timers: 0 }],
    ['a lock from a client', () => client.locks.using('l', () => {}), { steps: 24_400, frames: 10, timers: 4 }],
    ['a get from a client', () => client.maps.stock.get('k'), { steps: 4_100, frames: 4, timers: 0 }],
  ] as const;
  for (const [name, call, bounds] of cases) {
    const repeat = async (): Promise<void> => {
      for (let at = 0; at < calls; at += 1) await clock.run<unknown>(call());
    };
    await repeat();
    for (const each of [...sends, timers]) each.mock.resetCalls();
    const steps = await stepsOf(repeat);
    const frames = sends.reduce((sum, each) => sum + each.mock.callCount(), 0);
    for (const [what, count] of Object.entries({ steps, frames, timers: timers.mock.callCount() })) {
      t.log(`${name}: ${count / calls} ${what}`);
      t.true(count > 0 || what === 'timers');
      t.true(Math.round(count / calls) <= bounds[what as keyof typeof bounds], `${name}: ${count / calls} ${what}`);
    }
  }
});

test.serial(
  'work: a transaction costs no more beside 10,000 maps than beside 10, and still sees all of them',
  async (t) => {
    const cluster = await startedCluster();
    const costs: number[] = [];
    for (const count of [10, 10_000]) {
      const names = ['stock', ...Array.from({ length: count - 1 }, (_, at) => `m${at}`)];
      const all = Object.fromEntries(names.map((name) => [name, true]));
      const { maps } = await cluster.connect(`w${count}`, 'a', { maps: all as never });
      const change = () => cluster.clock.run(maps.transaction(({ stock }) => stock.set('k', stock.get('k') ?? 0)));
      await change();
      costs.push(await stepsOf(change));
      const seen = maps.transaction((each) => [
        Object.keys({ ...each }),
        'm3' in each,
        'm' in each,
        Object.is(each.stock, each.stock),
      ]);
      t.deepEqual(await cluster.clock.run(seen), [names, true, false, true]);
    }
    t.true((costs[1] as number) <= (costs[0] as number) * 1.1, costs.join(' and '));
  },
);
