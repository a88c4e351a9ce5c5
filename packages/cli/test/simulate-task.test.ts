// Goal: valid arguments are parsed correctly, and an invalid one is reported with its value and the remedy. Method: call the functions
// that parse them.
import { availableParallelism } from 'node:os';
import test from 'ava';
import { UsageError } from '../src/command-error.ts';
import { loadState } from '../src/simulate/load-state.ts';
import { type SimulateArguments, simulateTask } from '../src/simulate/simulate-task.ts';
import { moduleOf, sumModule } from './simulate-run.ts';

const taskOf = (given: Partial<SimulateArguments>) => simulateTask({ endless: false, shrink: false, ...given });
const settings = { profile: 'rough', nodes: undefined, horizonMs: undefined, state: undefined };

test('simulateTask: runs 1,000 seeds on all cores by default', (t) => {
  t.deepEqual(taskOf({}) as unknown, {
    kind: 'campaign',
    settings,
    from: 0,
    seeds: 1_000,
    timeMs: Number.POSITIVE_INFINITY,
    isEndless: false,
    shrinks: false,
    jobs: availableParallelism(),
  });
});

test('simulateTask: limits a campaign by seeds, by time, by both, or not at all', (t) => {
  const boundsOf = (given: Partial<SimulateArguments>) => {
    const task = taskOf({ from: '5', jobs: '8', ...given });
    return task.kind === 'campaign' ? [task.from, task.seeds, task.timeMs, task.isEndless, task.jobs] : [];
  };
  const ever = Number.POSITIVE_INFINITY;
  const all = Number.MAX_SAFE_INTEGER - 4;
  t.deepEqual(boundsOf({ seeds: '7' }), [5, 7, ever, false, 7]);
  t.deepEqual(boundsOf({ time: '10m' }), [5, all, 600_000, false, 8]);
  t.deepEqual(boundsOf({ time: '2s', seeds: '70' }), [5, 70, 2_000, false, 8]);
  t.deepEqual(boundsOf({ endless: true }), [5, all, ever, true, 8]);
  t.deepEqual(boundsOf({ from: `${Number.MAX_SAFE_INTEGER}` }), [Number.MAX_SAFE_INTEGER, 1, ever, false, 1]);
});

test('simulateTask: replays one seed with the given faults, founders and horizon', (t) => {
  const given = {
    seed: '7',
    keep: '4,1,4',
    trace: '-',
    nodes: '3',
    'horizon-ms': '500',
    profile: 'storm',
    state: './x.mjs',
  };
  t.deepEqual(taskOf(given) as unknown, {
    kind: 'replay',
    settings: { profile: 'storm', nodes: 3, horizonMs: 500, state: './x.mjs' },
    seed: 7,
    keep: [1, 4],
    trace: '-',
    shrinks: false,
  });
  t.like(taskOf({ seed: '7', keep: 'none', shrink: true }), { keep: [], shrinks: true });
});

test('simulateTask: ignores letter case, and spaces in a list', (t) => {
  t.like(taskOf({ seed: '7', keep: '4, 1', profile: 'Storm' }), { keep: [1, 4], settings: { profile: 'storm' } });
  t.like(taskOf({ seed: '7', keep: 'NONE' }), { keep: [] });
  t.like(taskOf({ time: '2 H' }), { timeMs: 7_200_000 });
});

const refused: readonly (readonly [Partial<SimulateArguments>, RegExp])[] = [
  [{ seeds: '0' }, /^--seeds is 0: use a whole number from 1 to/],
  [{ seeds: '1e3' }, /^--seeds is 1e3: use a whole number/],
  [{ seeds: '2', from: '9007199254740991' }, /^--seeds is 2: use a whole number from 1 to 1$/],
  [{ from: '-1' }, /^--from is -1: use a whole number from 0/],
  [{ seed: '9007199254740992' }, /^--seed is 9007199254740992: use a whole number from 0 to 2\^53 - 1/],
  [{ time: '1.5' }, /^--time is 1.5: use a duration such as 90s, 10m or 1\.5h/],
  [{ time: '0s' }, /^--time is 0s: use a duration/],
  [{ time: '501h' }, /^--time is 501h: .*at most 500h/],
  [{ jobs: '0' }, /^--jobs is 0: use a whole number from 1 to 256/],
  [{ profile: 'wild' }, /^--profile is wild: use one of none, calm, rough, storm/],
  [{ nodes: '8' }, /^--nodes is 8: use a whole number from 1 to 7/],
  [{ 'horizon-ms': '1h' }, /^--horizon-ms is 1h: use a whole number from 0 to 3,600,000/],
  [{ seed: '1', keep: '1;2' }, /^--keep is 1;2: use fault positions from the report, such as 0,3,7, or none/],
  [{ keep: '1' }, /^--keep 1 needs a single run: select the run with --seed/],
  [{ trace: 'x' }, /^--trace x needs a single run: select the run with --seed/],
  [{ endless: true, seeds: '3' }, /^--seeds 3 cannot be combined with --endless: leave out one of them/],
  [{ endless: true, time: '3s' }, /^--time 3s cannot be combined with --endless: leave out one of them/],
  [{ seed: '1', jobs: '2' }, /^--jobs 2 cannot be combined with --seed: leave out one of them/],
  [{ seed: '1', endless: true }, /^--endless cannot be combined with --seed: leave out one of them/],
  [
    { seed: '1', shrink: true, trace: 'x' },
    /^--trace x cannot be combined with --shrink: add it to the command that --shrink prints/,
  ],
];

test('simulateTask: reports an invalid option with its value and the remedy', (t) => {
  for (const [given, message] of refused) t.throws(() => taskOf(given), { instanceOf: UsageError, message });
});

test('loadState: returns the options that a module exports', async (t) => {
  const options = await loadState(
    sumModule(t, { more: 'operatorInstallsSnapshots: false, invariant: undefined, requires: []' }),
  );
  t.deepEqual(Object.keys(options), ['state', 'workload', 'operatorInstallsSnapshots', 'invariant', 'requires']);
});

test('loadState: explains why a module is invalid and how to fix it', async (t) => {
  const cases: readonly (readonly [string, RegExp])[] = [
    [sumModule(t, { more: 'workload: undefined' }), /does not set simulation\.workload: use a module that exports/],
    [
      sumModule(t, { more: 'invariant: 3' }),
      /sets simulation\.invariant to a value that is not of type function: fix it, or leave it out/,
    ],
    [
      sumModule(t, { more: 'models: null' }),
      /sets simulation\.models to a value that is not of type object: fix it, or leave it out/,
    ],
    [
      sumModule(t, { more: 'invariants: 3' }),
      /sets the unknown option simulation\.invariants: leave it out, or use one of state, /,
    ],
    [
      sumModule(t, { more: 'seed: 3' }),
      /sets the unknown option simulation\.seed: leave it out, or use one of state, workload, /,
    ],
    [
      moduleOf(t, 'export const state = 1;'),
      /has no export named simulation: use a module that exports an object named simulation/,
    ],
    [moduleOf(t, 'export const'), /could not be loaded \(.+\): check the path and the module/],
    ['./package.json', /^--state: \.\/package\.json could not be loaded/],
  ];
  for (const [path, message] of cases) {
    const error = await t.throwsAsync(loadState(path), { instanceOf: UsageError, message });
    t.true(error?.message.startsWith(`--state: ${path} `));
  }
});

test('simulateTask: heals only a majority with --majority, which needs --state', (t) => {
  t.is(taskOf({ majority: true, state: './x.mjs' }).settings.heals, 'majority');
  t.is(taskOf({ majority: false }).settings.heals, undefined);
  t.throws(() => taskOf({ majority: true }), { instanceOf: UsageError, message: /^--majority needs .*: pass --state/ });
});
