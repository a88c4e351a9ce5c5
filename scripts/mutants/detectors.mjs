// The programs that search for a bug. Each of them runs in a sandbox, and returns `{ after, rule }`: how long the search took, and what was
// wrong. If it finds nothing, it returns undefined.
import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';

const campaign = fileURLToPath(new URL('./campaign.mjs', import.meta.url));
const randomRuns = fileURLToPath(new URL('./random-runs.mjs', import.meta.url));

function explorer(states) {
  return {
    name: 'exploration',
    folder: 'explorer',
    async detect(sandbox) {
      const { code, output } = await sandbox.run('explorer', ['bin/explore.js', `${states}`, '--first']);
      if (code === 0) return undefined;
      const [, world, count] = /^(.*): ([\d,]+) states.*\n\s+BROKEN/m.exec(output) ?? [];
      const rule = /BROKEN: (.*)/.exec(output)?.[1] ?? (code === undefined ? 'never ends' : lastLine(output));
      return { after: count === undefined ? '' : `${count} states of "${world}"`, rule };
    },
  };
}

/** Runs a program, and passes it the folder of a package. The program prints how many seeds it needed. */
function seeded(name, program, folder, ...args) {
  return {
    name,
    folder,
    async detect(sandbox) {
      const { code, output } = await sandbox.run(folder, [program, sandbox.path(folder), ...args]);
      if (code === 0) return undefined;
      const [, after, rule] = /KILLED after (\d+ seeds?): (.*)/.exec(output) ?? [];
      return { after: after ?? '', rule: rule ?? (code === undefined ? 'never ends' : lastLine(output)) };
    },
  };
}

/** Runs some test files of a package. All of them must belong to the same tier: normal tests, `faults` or `campaigns`. */
const tests = (folder, ...files) => matchingTests([folder, ...files]);

/** With `hint`, only the tests with these words in their titles run. `further` is the same detector with the cases of `verify`. */
function matchingTests([folder, ...files], hint, isVerifying = false) {
  const [tier] = /^(faults|campaigns)(?=\/)/.exec(files[0]) ?? [];
  const config = tier === undefined ? [] : ['--config', `ava.${tier}.config.js`];
  return {
    name: `${isVerifying ? 'further ' : ''}tests of ${folder}`,
    folder,
    further: tier === undefined || isVerifying ? undefined : matchingTests([folder, ...files], hint, true),
    async detect(sandbox) {
      const patterns = files.map((file) => `test/${file}.test.ts`);
      // Concurrent tests would all run to their end, or for ever, although one has already failed.
      const ava = ['node_modules/ava/entrypoints/cli.js', '--tap', '--fail-fast', '--serial', ...config, ...patterns];
      const args = hint === undefined ? ava : [...ava, `--match=*${hint}*`];
      const { code, output } = await sandbox.run(folder, args, { PAXAKOS_VERIFY: `${isVerifying}` });
      // AVA also fails if no title has the hint, as it happens if that test runs only in `verify`.
      if (code === 0 || (hint !== undefined && /^# tests 0$/m.test(output))) return undefined;
      const title = /^not ok \d+ - (.*)$/m.exec(output)?.[1];
      return { after: '', rule: title ?? (code === undefined ? 'never ends' : lastLine(output)) };
    },
  };
}

function lastLine(output) {
  return output.trim().split('\n').at(-1) ?? '';
}

/**
 * One detector for each test file of core's protocol and node. `protocol/transcripts` is left out, because
 * it can fail after any change to the protocol, not only if there is a bug.
 */
const coreTestFiles = [
  'protocol',
  'hazards',
  'node',
  'campaigns/protocol',
  'campaigns/hazards',
  'campaigns/node',
].flatMap((folder) => {
  const url = new URL(`../../packages/core/test/${folder}/`, import.meta.url);
  return readdirSync(url)
    .filter((file) => file.endsWith('.test.ts') && file !== 'transcripts.test.ts')
    .map((file) => {
      const name = basename(file, '.test.ts');
      const cited = readFileSync(new URL(file, url), 'utf8').match(/\b[HP]\d+\b/g) ?? [];
      return { name, cited, detector: tests('core', `${folder}/${name}`) };
    });
});

/** Returns the test files whose names end like that of the mutated source, and then those that cite the rule of the mutant most often. */
function likelyTestsOf({ file, title }) {
  const [rule] = title.split(' ');
  const citations = ({ cited }) => cited.filter((each) => each === rule).length;
  const named = coreTestFiles.filter(({ name }) => name.split('-').at(-1) === basename(file, '.ts').split('-').at(-1));
  const citing = coreTestFiles.filter((each) => citations(each) > 0).sort((a, b) => citations(b) - citations(a));
  return [...new Set([...named, ...citing])].map(({ detector }) => detector);
}

const simulator = seeded('simulator', campaign, 'simulator');
const ofCore = [
  tests('core', 'protocol/rules*'),
  tests(
    'core',
    'protocol/{activation,claims,message-filter,strangers,lives,incarnations,numbers,learner,window,peers,promise,outdated,hazards,rejections,choose,slow-disk,reads}*',
    'hazards/*',
  ),
  tests('core', 'node/{base-snapshot,storage,snapshot*,starting,force-active,members,read-history,reads}'),
  tests('core', 'campaigns/hazards/*', 'campaigns/node/membership'),
  simulator,
  explorer(20_000),
  seeded('random runs', randomRuns, 'core', '300'),
  tests('core', 'campaigns/faults'),
  explorer(150_000),
];
const variant = (name) => seeded(`simulator with ${name}`, campaign, 'simulator', name);
const ofSessions = [variant('sessions'), variant('expiring sessions')];
const ofDelegation = [variant('delegation')];
const ofSchedules = [variant('schedules')];
const ofTransactions = [variant('transactions')];
const ofLists = [variant('lists')];
const frequentReads = tests('simulator', 'campaigns/reads');
const ofStorage = [
  tests('storage-fs', 'retention', 'zeroed-end', 'lock', 'threads'),
  tests('storage-fs', 'faults/lost-directory', 'faults/poison', 'faults/damage'),
  tests('storage-fs', 'conformance*', 'fs-storage', 'golden'),
  tests('storage-fs', 'faults/crash', 'faults/replay', 'faults/real-damage.verify'),
  tests('storage-fs', 'faults/processes', 'faults/kill-loop'),
  simulator,
];

const byTests = new Map();

/** Returns the same detector for the same tests, so that it is checked only once without a mutant. */
function namedTests(folderAndFiles, hint) {
  const key = [...folderAndFiles, hint].join();
  if (!byTests.has(key)) byTests.set(key, matchingTests(folderAndFiles, hint));
  return byTests.get(key);
}

/** Returns the detectors for a mutant, the cheapest first. They run in this order until one of them finds the bug. */
export function detectorsOf(mutant) {
  const ofCi = detectorsOfCi(mutant);
  return [...ofCi, ...ofCi.flatMap(({ further }) => further ?? [])];
}

function detectorsOfCi(mutant) {
  if (mutant.tests !== undefined)
    return [...new Set([namedTests(mutant.tests, mutant.hint), namedTests(mutant.tests)])];
  if (mutant.file.startsWith('packages/decorations/delegation/')) return ofDelegation;
  if (mutant.file.startsWith('packages/schedules/')) return ofSchedules;
  if (/\/(call-chain|shared-view)\.ts$/.test(mutant.file)) return ofTransactions;
  if (mutant.file.endsWith('/range-condition.ts')) return ofLists;
  if (mutant.file.endsWith('/append-call.ts')) return [tests('core', 'node/routes'), ...ofDelegation];
  if (/^H5[12] /.test(mutant.title)) return ofSessions;
  // The simulator comes first, because the table of results must show which parts of the read rule it checks.
  if (mutant.file.endsWith('/reads.ts')) return [frequentReads, ...likelyTestsOf(mutant), ...ofCore];
  return mutant.file.startsWith('packages/storage-fs/') ? ofStorage : [...likelyTestsOf(mutant), ...ofCore];
}
