// `setting` reads an option of a decoration. The option is either a plain value, or a function that computes the value from the
// state.

import test from 'ava';
import { InvalidError, type OfState } from '../../src/index.ts';
import { defineInternalDecoration, type InternalHost } from '../../src/internal/index.ts';
import { TestCluster } from './test-cluster.ts';
import { add, type Ledger } from './test-state.ts';

const check = (value: unknown): number => {
  if (typeof value === 'number' && value >= 0) return value;
  throw new InvalidError('paceMs', value, 'pass 0 or more');
};

/**
 * Starts a node with a decoration whose option `paceMs` is `option`. The returned function reads the current value. The initial
 * value is 7.
 */
async function reading(option: OfState<Ledger>): Promise<{ cluster: TestCluster; paceMs: () => number }> {
  const cluster = new TestCluster({ ids: ['a'] });
  let paceMs = (): number => Number.NaN;
  const decoration = defineInternalDecoration()({
    name: 'paced',
    install({ setting }: InternalHost) {
      paceMs = setting('paceMs', option, 7, check);
      return {};
    },
  });
  await cluster.start('a', { build: (builder) => builder.with(decoration) });
  await cluster.clock.until(() => cluster.node('a').participation.type === 'active');
  return { cluster, paceMs };
}

const reported = (cluster: TestCluster): readonly string[] => cluster.events('a', 'hookError').map(({ hook }) => hook);

test('setting: returns the option unchanged if it is a plain value', async (t) => {
  const { cluster, paceMs } = await reading(3);
  t.is(paceMs(), 3);
  await cluster.stopAll();
  t.is(paceMs(), 3);
});

test('setting: computes the option from the current state, even during an apply event', async (t) => {
  const { cluster, paceMs } = await reading((ledger) => ledger.sum);
  t.is(paceMs(), 0);
  const seen: number[] = [];
  cluster.node('a').on('apply', () => seen.push(paceMs()));
  await cluster.append('a', add(4));
  await cluster.append('a', add(5));
  t.deepEqual(seen, [4, 9]);
  t.is(paceMs(), 9);
  await cluster.stopAll();
});

test('H65: setting: reports an invalid option once, and keeps the last valid value', async (t) => {
  const { cluster, paceMs } = await reading(({ sum }) => {
    if (sum === 1) throw new Error('option broke');
    return sum === 2 || sum === 4 ? -sum : sum * 10;
  });
  t.is(paceMs(), 0);
  const after: number[][] = [];
  for (let sum = 1; sum <= 4; sum += 1) {
    await cluster.append('a', add(1));
    after.push([paceMs(), paceMs(), reported(cluster).length]);
  }
  t.deepEqual(after, [
    [0, 0, 1],
    [0, 0, 1],
    [30, 30, 1],
    [30, 30, 2],
  ]);
  t.deepEqual(reported(cluster), ['paced: paceMs', 'paced: paceMs']);
  await cluster.stopAll();
});

test('setting: returns the initial value until the option is valid, and the last valid value while there is no state', async (t) => {
  let isBroken = true;
  const { cluster, paceMs } = await reading(({ sum }) => {
    if (isBroken) throw new Error('option broke');
    return sum + 20;
  });
  t.is(paceMs(), 7);
  isBroken = false;
  t.is(paceMs(), 20);
  await cluster.clock.run(cluster.node('a').eject('wrong'));
  isBroken = true;
  t.is(paceMs(), 20);
  t.deepEqual(reported(cluster), ['paced: paceMs'], 'there is no report after the first valid value');
  await cluster.stopAll();
});
