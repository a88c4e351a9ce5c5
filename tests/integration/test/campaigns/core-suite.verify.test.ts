// Goal: core also works with all decorations on every node. Method: compile core's own tests of nodes again, and run them
// with the decorations of core-suite-decorate.ts. Some of these tests need appends to stay on the node where they are made. These
// tests run with decorations that append nothing by themselves.
import { execFile } from 'node:child_process';
import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import test from 'ava';

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const own = at('../../..'); // this package, seen from build/test/campaigns
const core = join(own, '../../packages/core');
const suite = join(own, 'build/core-suite');

const hasTicket = 'delegation: each append has a ticket, so it can be repeated';
const installed = 'the test expects the name of a missing decoration, but that decoration is installed';

/** The tests that cannot pass with decorations, with the reasons. All others must pass. */
const differences: ReadonlyMap<string, string> = new Map([
  [
    'a restarted node stops asking for progress once the voters have answered, although most members are down',
    'the test counts timers, and five decorations have one each',
  ],
  [
    'promote: rejects if the node fails while it waits, or has stopped before, and leaves no timer',
    'the test counts timers, and five decorations have one each',
  ],
  [
    'poll: calls the function after startup and after each returned delay, until it returns undefined',
    'the test counts timers, and five decorations have one each',
  ],
  [
    'read: refuses an unknown consistency, and refuses lease reads without the masterLeases decoration',
    'the decoration is installed',
  ],
  ['the nodes of an idle cluster set no timers', 'the test counts timers, and five decorations have one each'],
  [
    'H3: a single node acknowledges nothing before its disk has confirmed the record',
    'masterLeases: a restarted node votes for no leader while a promise of its former life may still be valid',
  ],
  [
    "H62: a vote's data does not change if the codec reuses its buffer",
    'masterLeases adds its own data to that of the voter',
  ],
  [
    'voter: is asked about each candidate and proposal, and observes each commit',
    'masterLeases abstains from some candidates without asking the voter',
  ],
  [
    'onVote: reports each vote with its data and the time of the request',
    'masterLeases adds its own data to that of the voter',
  ],
  [
    'H83: a follower asks a new leader for only the missing parts of a large entry',
    'delegation: the second node gives the entry another ticket, so its bytes differ',
  ],
  [
    'H87: a leader whose disk is slow refuses appends once too many bytes are waiting, and the error names the disk',
    'delegation: an append that has waited for its turn meets the full queue only then',
  ],
  [
    'a leader steps down if apply() throws an UnknownEntryError, and applied() rejects with an OutdatedError',
    'delegation: the leader never learns whether the second entry came in its turn, so that append itself rejects',
  ],
  [
    'converged: the effect is unknown, and the append is not retried, if the node installs a snapshot of a later round',
    hasTicket,
  ],
  ['route: after an attempt whose effect is unknown, an entry without a ticket gets no other attempt', hasTicket],
  ['autofill: health names it while a gap holds up a committed entry', installed],
  ['errors: name the decoration that would have handled their cause', installed],
  ['health: names a voter that is too far behind, if the majority needs it', installed],
  ['P10: a new member that cannot get the state gets no vote through promote, and all say why', installed],
  ['stranded: a voter that still votes does not make the others unhealthy', installed],
  ['stranded: if a needed voter has missed too much, the others name catchUp, and do not say to start it', installed],
  ['stranded: the health, the reads and the appends of a member that has missed too much name catchUp', installed],
  [
    'P10: a new member that cannot get the state gets no vote through add, and all say why',
    'delegation: the append of the passive member goes to the leader, and succeeds',
  ],
  [
    'members: a removal is refused if the majority would need an advance voter that is stranded',
    'catchUp: the removal waits for the snapshot of the new member, which the decoration `keeping` withholds',
  ],
  [
    'members: a removal waits for a new member that is joining, but not for one that is absent or stranded',
    'catchUp: the removal waits for the snapshot of the new member, which the decoration `keeping` withholds',
  ],
]);

const lands = 'delegation: an append on a node that does not lead goes to the leader';
const handsOver = 'leadership: a stopping leader first waits for a successor, which appends a no-op';

/** The tests that pass only if no decoration appends anything, and if each append stays on the node where it is made. */
const quietOnly: ReadonlyMap<string, string> = new Map([
  ['lost: a follower rejects an append that requires leadership, and names the likely leader', lands],
  [
    "unacceptable: the appending node's voter hook rejects the entry, and nothing is proposed",
    'delegation: the voter of the leader rejects the entry, and the error names the leader',
  ],
  ["leadership 'check': an append fails with ConvergedError if other nodes know that its round is committed", lands],
  ["leadership 'require': if the node does not lead, an append fails, and the node does not bid for leadership", lands],
  ['openRounds and mandate: return the open rounds, their clusters and the current leadership', lands],
  [
    'sendHeartbeat: the members answer, and learn who leads, without a new entry in the log',
    'heartbeats: a leader also sends heartbeats by itself',
  ],
  ['likelyLeader: is the last candidate, until the leader acts again', lands],
  ['directive: names the leader, the rounds and the time of each prepare, accept and commit', lands],
  ['statusChange: reports each status change, including the final change to stopped', lands],
  [
    'forceActive: a forced node does not take over the incarnation of another disk',
    'the leader gives up before it proposes the rejoin entry that the test needs',
  ],
  ['add: the new member votes once it has started, and the other nodes need no restart', lands],
  ['append: an aborted append says what it waited for', lands],
  ['H62: resume: a whole cluster continues from the bytes of its final snapshots', handsOver],
  ['stop: the final snapshot contains all committed entries', handsOver],
  ['dueTimer: fires at the current due time, even if that time has changed, and ends when the node stops', handsOver],
  [
    'H85: no node loses its state if a rolling upgrade in the order cba introduces a new entry type',
    'delegation: the leader still runs the former release, and refuses the entry',
  ],
  [
    'likelyLeader: a restarted node relies on the leader in its storage only while it lags',
    'heartbeats: the node hears from the leader meanwhile',
  ],
  ["append: refuses a new entry type until the node knows every member's version", lands],
  [
    'H126 health, trouble and overload errors name the shortage for which the writes wait, and blame no disk',
    'another node takes over the leadership, and the appends meet the full queue of that node',
  ],
  [
    'H126: entries that cannot be read for a while do not count as damaged, and the peer gets them afterwards',
    'the test expects an exact round, but the decorations append two more entries while the peer catches up',
  ],
]);

interface Ran {
  readonly code: number;
  readonly output: string;
}

function run(cwd: string, program: string, args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<Ran> {
  return new Promise((resolve) => {
    const options = { cwd, env: { ...process.env, ...env }, maxBuffer: 64 * 1024 * 1024 };
    execFile(process.execPath, [program, ...args], options, (error, stdout, stderr) =>
      resolve({ code: error === null ? 0 : 1, output: stdout + stderr }),
    );
  });
}

/** Compiles core and its tests to a separate folder, so that other builds do not interfere. Core's own build checks the types. */
async function compile(): Promise<Ran> {
  await mkdir(suite, { recursive: true });
  await writeFile(join(suite, 'package.json'), '{"type":"module"}\n');
  const paths = (await readdir(join(core, 'test'), { recursive: true }))
    .filter((path) => /^((campaigns\/)?node\/[^/]+|campaigns\/faults)\.test\.ts$/.test(path))
    .map((path) => path.replace(/ts$/, 'js'));
  await writeFile(join(suite, 'tests.js'), paths.map((path) => `import './test/${path}';\n`).join(''));
  // The files share a process, which loads the decorations once. AVA takes no more tests once a module awaits, as `test-cluster.js` does.
  await writeFile(
    join(suite, 'all.js'),
    "import 'ava';\nimport './test/node/test-cluster.js';\nawait import('./tests.js');\n",
  );
  // These are the options with which `ava.base.js` speeds up simulated clusters.
  const nodeArguments = process.execArgv.filter((flag) => /space-size|interrupt-budget/.test(flag));
  const config = { files: ['all.js'], nodeArguments, serial: true, workerThreads: false, timeout: '10m' };
  await writeFile(join(suite, 'ava.config.js'), `export default ${JSON.stringify(config)};\n`);
  const tsc = join(core, 'node_modules/typescript/bin/tsc');
  return run(core, tsc, ['-p', 'tsconfig.test.json', '--outDir', suite, '--sourceMap', 'false', '--noCheck']);
}

/** Runs tests of core with the decorations. Resolves to the titles of those that passed and failed. */
async function runSuite(args: readonly string[], env: NodeJS.ProcessEnv) {
  const ava = join(own, 'node_modules/ava/entrypoints/cli.js');
  const decorate = { PAXAKOS_TEST_DECORATE: at('core-suite-decorate.js') };
  const { output } = await run(suite, ava, ['--tap', ...args], { ...decorate, ...env });
  const titles = (verdict: string): string[] =>
    [...output.matchAll(/^(ok|not ok) \d+ - (.*)$/gm)].flatMap(([, is, title = '']) => (is === verdict ? [title] : []));
  return { output, passed: titles('ok').sort(), failed: titles('not ok').sort() };
}

test.serial(
  "core's node tests pass with all decorations on each node, except for the listed differences",
  async (t) => {
    t.timeout(3_600_000);
    const compiled = await compile();
    t.is(compiled.code, 0, compiled.output);
    const { output, passed, failed } = await runSuite([], {});
    const expected = [...differences.keys(), ...quietOnly.keys()].sort();
    if (failed.length > expected.length) t.log(output);
    t.deepEqual(failed, expected);
    t.true(passed.length > 220, `${passed.length} passed`);
  },
);

test.serial('the remaining core node tests pass if the decorations append nothing by themselves', async (t) => {
  t.timeout(600_000);
  const titles = [...quietOnly.keys()].sort();
  const matches = titles.map((title) => `--match=${title}`);
  const { output, passed, failed } = await runSuite(matches, { PAXAKOS_TEST_QUIET: '1' });
  t.deepEqual([passed, failed], [titles, []], output);
});
