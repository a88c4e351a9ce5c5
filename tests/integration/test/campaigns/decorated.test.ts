// Goal: clusters whose nodes have all decorations withstand every fault, and recover by themselves. Method: a fixed campaign,
// which must reach the branches of each decoration, and the command that runs a longer one.
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { campaign } from '@paxakos/simulator';
import { isVerifying } from '@paxakos/testing';
import test from 'ava';
import { allWorkloads } from '../../src/decorated/all-workloads.ts';
import { decoratedBranches } from '../../src/decorated/decorated-branches.ts';
import { decoratedSimulation } from '../../src/decorated/decorated-simulation.ts';
import { counters } from '../../src/decorated/workloads/counters.ts';

/** The branches that even these few seeds must reach: those of the decorations and the workloads. */
const required = isVerifying ? decoratedBranches.slice(decoratedBranches.indexOf('read: lease')) : [];

test.serial('all decorations together keep their guarantees under every fault', async (t) => {
  t.timeout(1_800_000);
  const reached = new Set<string>();
  const { failures, unmet } = await campaign({
    ...(await decoratedSimulation()),
    from: 0,
    seeds: 30,
    nodes: 3,
    requires: required,
    // Each change to a workload changes all runs, so the number of seeds that reach every branch varies.
    onResult({ coverage, seed }) {
      for (const branch of coverage.keys()) reached.add(branch);
      return seed < (isVerifying ? 3 : 0) || !required.every((branch) => reached.has(branch));
    },
  });
  t.deepEqual(
    failures.map(({ replay, violation }) => ({ replay: `${replay} --decorated`, violation })),
    [],
  );
  t.deepEqual(unmet, []);
});

if (isVerifying)
  test.serial(
    'a job ends that has first run on a member whose clock is slow at the beginning of the run',
    async (t) => {
      t.timeout(600_000);
      const { failures } = await campaign({
        ...(await decoratedSimulation()),
        from: 732_000_039,
        seeds: 1,
        requires: [],
      });
      t.deepEqual(
        failures.map(({ violation }) => violation),
        [],
      );
    },
  );

// A long campaign requires these branches, and only every 32nd or 16th seed plans what they need.
for (const [branch, first, step] of [
  ['fault: rollBack', 46, 32],
  ['append: PAXAKOS_UNKNOWN_ENTRY', 29, 16],
] as const)
  if (isVerifying)
    test.serial(`decorated nodes reach "${branch}", and keep their guarantees`, async (t) => {
      t.timeout(600_000);
      const options = { ...(await decoratedSimulation()), seeds: 1, nodes: 3, requires: [branch] };
      for (let from = first; from < 150; from += step) {
        const { failures, unmet } = await campaign({ ...options, from });
        t.deepEqual(
          failures.map(({ seed, violation }) => [seed, violation]),
          [],
        );
        if (unmet.length === 0) return;
      }
      t.fail('no seed below 150 reaches it');
    });

/** Runs the program of `npm run simulate`. */
function simulateRun(...args: readonly string[]) {
  const program = resolve('dist/main.js');
  const { status, stderr, stdout } = spawnSync(process.execPath, [program, ...args], { encoding: 'utf8' });
  return { code: status, out: stdout, err: stderr };
}

if (isVerifying)
  test.serial('simulate --decorated: repeats a seed exactly, and runs campaigns', (t) => {
    const args = ['--decorated', '--nodes', '3', '--horizon-ms', '500'];
    const first = simulateRun(...args, '--seed', '3');
    t.is(first.code, 0, first.out);
    t.deepEqual(simulateRun(...args, '--seed', '3').out, first.out);
    const many = simulateRun(...args, '--seeds', '1', '--from', '3', '--jobs', '1');
    t.is(many.code, 0, many.out);
    t.regex(many.err, /simulating dist\/decorated\/simulation\.js/);
    t.regex(many.out, new RegExp(`of ${decoratedBranches.length} branches`));
    t.like(simulateRun(...args, '--state', './x.mjs'), { code: 2, out: '' });
  });

test.serial('a short simulation runs one workload, and few other appends', async (t) => {
  const { failures, coverage, appends } = await campaign({
    ...(await decoratedSimulation(counters)),
    seeds: 1,
    nodes: 3,
  });
  t.deepEqual(failures, []);
  t.deepEqual(
    allWorkloads.filter(({ branches }) => branches.some((branch) => coverage.has(branch))),
    [counters],
  );
  t.true(appends < 80, `${appends} appends`);
});

test.serial('simulate --workload: runs a short simulation, and lists the workloads after a wrong name', (t) => {
  const short = simulateRun('--workload', 'counters', '--horizon-ms', '500', '--seeds', '1', '--jobs', '1');
  t.is(short.code, 0, short.out);
  t.regex(short.out, new RegExp(`of ${counters.branches.length} branches`));
  const wrong = simulateRun('--workload=count');
  t.is(wrong.code, 2);
  t.regex(wrong.err, /--workload is "count": use one of .*key-expiry/);
});
