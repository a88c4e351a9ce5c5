// Goal: the simulator finds bugs in the state of an application, and finds a small set of faults that shows the bug. Method:
// states with typical bugs.

import { applyWith, type LogEntry, type State } from '@paxakos/core';
import { isVerifying } from '@paxakos/testing';
import test from 'ava';
import { campaign, shrink, simulate } from '../../src/index.ts';

type Entry = LogEntry<'add', { value: number }, number>;

class Sum implements State<Entry, number> {
  protected total: number;

  constructor(total = 0) {
    this.total = total;
  }

  readonly apply: State<Entry>['apply'] = applyWith<Entry>({ add: ({ value }) => this.add(value) });

  protected add(value: number): number {
    this.total += value;
    return this.total;
  }

  get sum(): number {
    return this.total;
  }

  freeze(): number {
    return this.total;
  }
}

const workload = (id: string, random: { below(bound: number): number }): Entry => ({
  id,
  type: 'add',
  value: random.below(9),
});

test('campaign: a correct state passes while operators change the cluster', async (t) => {
  const result = await campaign<Sum>({
    seeds: 5,
    horizonMs: 3_000,
    state: () => ({ create: () => new Sum(), thaw: (total) => new Sum(total) }),
    workload,
    invariant: (state) => {
      if (state.sum < 0) throw new Error('the sum is negative');
    },
  });
  t.deepEqual(result.failures, []);
  t.true(result.passed);
});

test('H112: a handler may plan jobs, and fails the run if they differ between the nodes', async (t) => {
  const planning = (keyOf: (id: string) => string) => {
    const add = ({ id }: Entry, context: object): number => Reflect.get(context, 'plan')('mail', keyOf(id)) ?? 0;
    const create = () => ({ apply: applyWith<Entry>({ add }), freeze: () => 0 });
    return simulate({ seed: 1, nodes: 3, horizonMs: 500, state: () => ({ create, thaw: create }), workload });
  };
  let calls = 0;
  t.is((await planning((id) => id)).violation, undefined);
  t.regex(JSON.stringify((await planning(() => `${++calls}`)).violation), /the handler of \w+ calls plan/);
});

if (isVerifying)
  test('shrink: reduces a run that fails because of a buggy thaw to at most three faults', async (t) => {
    const options = {
      seed: 5,
      nodes: 3,
      state: () => ({ create: () => new Sum(), thaw: (total: number) => new Sum(total + 1) }),
      workload,
    };
    const failed: number[] = [];
    for (let seed = 0; seed < 10; seed += 1) {
      const { passed } = await simulate<Sum>({ ...options, seed });
      if (!passed) failed.push(seed);
    }
    t.true(failed.length > 0);
    const [seed] = failed as [number];
    const whole = await simulate<Sum>({ ...options, seed });
    const least = await shrink<Sum>({ ...options, seed });
    t.is(whole.violation?.checker, 'state equality');
    t.is(least.violation?.checker, 'state equality');
    t.true(least.faults.length <= Math.min(3, whole.faults.length), least.faults.join('; '));
    t.regex(
      least.replay,
      new RegExp(`^paxakos simulate --seed ${seed} --profile rough --nodes 3 --keep [\\d,]+$|--keep none$`),
    );
    t.true(least.transcript.length > 10);
  });

test('H61: simulate: detects a nondeterministic apply', async (t) => {
  let calls = 0;
  class Fickle extends Sum {
    protected override add(value: number): number {
      calls += 1;
      return super.add(calls % 50 === 0 ? value + 1 : value);
    }
  }
  const result = await simulate<Sum>({
    seed: 1,
    nodes: 3,
    profile: 'calm',
    state: () => ({ create: () => new Fickle(), thaw: (total) => new Fickle(total) }),
    workload,
  });
  t.is(result.violation?.checker, 'state equality');
});

test('simulate: fails if the invariant throws', async (t) => {
  const result = await simulate<Sum>({
    seed: 1,
    profile: 'none',
    state: () => ({ create: () => new Sum(), thaw: (total) => new Sum(total) }),
    workload,
    invariant: (state) => {
      if (state.sum > 50) throw new Error(`the sum is ${state.sum}`);
    },
  });
  t.is(result.violation?.checker, 'invariant');
  t.regex(result.violation?.problem ?? '', /the sum is/);
});

test('simulate: fails if apply throws', async (t) => {
  class Broken extends Sum {
    protected override add(value: number): number {
      if (this.total > 40) throw new Error('too much');
      return super.add(value);
    }
  }
  const result = await simulate<Sum>({
    seed: 1,
    profile: 'none',
    state: () => ({ create: () => new Broken(), thaw: (total) => new Broken(total) }),
    workload,
  });
  t.is(result.passed, false);
  t.regex(result.violation?.problem ?? '', /too much/);
});
