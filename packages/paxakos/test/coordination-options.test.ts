// Goal: the options `locks`, `elections` and `maps` of `startNode` need no state, and can be combined with a state of the application.
import { applyWith, type LogEntry, type State } from '@paxakos/core';
import { until } from '@paxakos/testing';
import test from 'ava';
import { startNode } from '../src/index.ts';

type Op = LogEntry<'add', { value: number }, number>;

class Sum implements State<Op, number> {
  value: number;

  constructor(value = 0) {
    this.value = value;
  }

  readonly apply = applyWith<Op>({
    add: ({ value }) => {
      this.value += value;
      return this.value;
    },
  });

  freeze(): number {
    return this.value;
  }
}

const members = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];

test('startNode: locks, elections and maps work on all nodes without a state', async (t) => {
  const start = (id: string) =>
    startNode({ id, members, transport: 'memory:ready-made', locks: true, elections: true, maps: { config: true } });
  const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);
  await a.locks.using('report', async () => {
    await t.throwsAsync(b.locks.take('report', { waitMs: 0 }), { code: 'PAXAKOS_LEASE_TIMEOUT' });
  });
  await b.elections.run('cron', async () => t.is((await c.elections.leaderOf('cron'))?.node, 'b'));
  const { version } = await c.maps.config.set('limit', 10);
  t.deepEqual(await a.maps.config.get('limit'), { key: 'limit', value: 10, version });
  await Promise.all([a.stop(), b.stop(), c.stop()]);
});

test('startNode: installs locks, elections and maps only if they are selected', async (t) => {
  const options = { id: 'a', members: [{ id: 'a' }], transport: 'memory:selected' };
  const selections = [
    [{ locks: { durationMs: 5_000 } }, ['locks']],
    [{ elections: true }, ['locks', 'elections']],
    [{ elections: false, maps: {} }, ['maps']],
  ] as const;
  for (const [selection, names] of selections) {
    const node = await startNode({ ...options, ...selection } as never);
    t.deepEqual(
      ['locks', 'elections', 'maps'].filter((name) => name in node),
      names,
    );
    await node.stop();
  }
});

test("startNode: with locks, the application's state is in the `own` property", async (t) => {
  const digests: string[] = [];
  const node = await startNode({
    id: 'a',
    members: [{ id: 'a' }],
    state: { create: () => new Sum(), thaw: (value) => new Sum(value) },
    transport: 'memory:own',
    locks: true,
    features: {
      verify: {
        everyRounds: 1,
        digest({ own }) {
          digests.push(`${own.value}`);
          return `${own.value}`;
        },
      },
    },
  });
  const commit = await node.append({ id: '1', type: 'add', value: 2 });
  t.is(await commit.applied(), 2);
  t.is(await node.read(({ own }) => own.value, { consistency: 'linearizable' }), 2);
  await t.notThrowsAsync(until('verify gets the state', () => digests.includes('2')));
  await node.locks.using('report', ({ token }) => t.true(token > 0));
  await node.stop();
});
