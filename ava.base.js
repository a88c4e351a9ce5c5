// The AVA configuration that all packages share. AVA runs the JavaScript that `tsc` compiled to `build/`.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';

// Simulated clusters spend a tenth of their processor time on a small young generation.
const nodeArguments = ['--max-semi-space-size=32'];

const base = {
  files: ['test/**/*.test.ts', '!test/{browser,campaigns,faults}/**'],
  typescript: { rewritePaths: { 'src/': 'build/src/', 'test/': 'build/test/' }, compile: false },
  // Processes, not threads: signals, exit codes and native add-ons behave as they do in production.
  workerThreads: false,
  // A heap that starts large saves another twentieth.
  nodeArguments: [...nodeArguments, '--min-semi-space-size=32', '--initial-old-space-size=512'],
  // Ends a run that hangs. Tests bound their own waits, so no machine is slow enough to reach this limit.
  timeout: '10m',
};

/** True if AVA runs a whole tier of a package, and not a selection. */
const isWhole = process.argv.slice(2).every((arg) => /^(--tap|--config|ava\.\w+\.config\.js)$/.test(arg));

const slowTierOf = (path) => /^test\/(browser|campaigns|faults|upgrade)\//.exec(path)?.[1];

/**
 * Lists the test files of a slow tier, or else of the first one. It reads the sources, because `build/` keeps the output of deleted tests.
 * Files named `*.verify.test.*` count only with the switch of `npm run verify`.
 */
export const sourcesOf = (tier, folder = '.', isVerifying = process.env.PAXAKOS_VERIFY === 'true') =>
  // knip loads each configuration in the root, which has no tests.
  (existsSync(join(folder, 'test')) ? readdirSync(join(folder, 'test'), { recursive: true }) : [])
    .map((path) => `test/${path.replaceAll('\\', '/')}`)
    .filter((path) => /\.test\.(ts|mjs)$/.test(path) && slowTierOf(path) === tier)
    // The files in `runners` are samples for Jest and Vitest.
    .filter((path) => !path.includes('/runners/') && (isVerifying || !path.includes('.verify.test.')))
    .sort();

const compiled = (path) => `build/${path.replace(/ts$/, 'js')}`;

// In each process, AVA's support for TypeScript takes as long to load as AVA. It only serves to select tests by their sources.
const { typescript: _, ...untimed } = base;
const timer = fileURLToPath(new URL('scripts/file-time.mjs', import.meta.url));
const timing = process.argv.includes('--tap') ? [timer] : [];
const javascript = { ...untimed, require: timing };

/** The first tier, with a process for each file. */
export default isWhole ? { ...javascript, files: sourcesOf().map(compiled) } : base;

/** Hooks and changed globals would reach the tests of other files, and a count of steps misses code that is already optimised. */
const needsOwnProcess =
  /\btest\.(serial|before|after)|\b(process|globalThis|prototype)\.(?!pid|platform|execPath)\w|node:v8|count-?steps|StepCounter/i;

/** AVA takes no more tests once a module awaits, be it the test file or another file of its package. */
function awaitsModule(path, seen = new Set()) {
  if (seen.has(path)) return false;
  seen.add(path);
  const source = readFileSync(path, 'utf8');
  const helpers = [...source.matchAll(/^import (?!type)[^;]*from '(\.\.?\/.+\.ts)'/gm)].map(([, name]) =>
    posix.join(posix.dirname(path), name),
  );
  return /^(export )?const [^>\n]*\bawait /m.test(source) || helpers.some((helper) => awaitsModule(helper, seen));
}

/**
 * To load and optimise the code takes longer than most tests that seldom wait. So the files of a folder share a process, and their titles
 * must differ. `isAlone` takes the text of a file.
 */
function sharing(paths, isAlone) {
  const files = new Set();
  const imports = new Map();
  for (const path of paths) {
    const hasOwn = isAlone(readFileSync(path, 'utf8')) || awaitsModule(path);
    const file = compiled(hasOwn ? path : `${posix.dirname(path)}/shared-process.ts`);
    files.add(file);
    if (!hasOwn) imports.set(file, `${imports.get(file) ?? ''}import './${posix.basename(compiled(path))}';\n`);
  }
  for (const [file, text] of imports) writeFileSync(file, text);
  return { ...javascript, files: [...files], serial: true };
}

/** The first tier of a package whose tests seldom wait. */
export const sharedProcesses = () => (isWhole ? sharing(sourcesOf(), (text) => needsOwnProcess.test(text)) : base);

/** In the slow tiers, three packages run side by side (`scripts/test-jobs.mjs`). More files at once would only starve each other. */
const slowConcurrency = Math.ceil(availableParallelism() / 2);

const selectable = (tier) => ({ ...base, files: [`test/${tier}/**/*.test.ts`] });

const separate = (tier) => (isWhole ? { ...javascript, files: sourcesOf(tier).map(compiled) } : selectable(tier));

/** Scenarios in which real brokers, processes and disks fail. Some measure resident memory, which a large heap would distort. */
export const faults = () => ({
  ...separate('faults'),
  nodeArguments,
  concurrency: slowConcurrency,
});

/** A campaign only reads its variables, and runs on a virtual clock, so the order of its tests is all that `test.serial` decides. */
const disturbsCampaigns = (text) => needsOwnProcess.test(text.replace(/test\.serial\(|process\.env\b/g, ''));

/** Many seeds of simulated clusters. */
export const campaigns = () => ({
  ...(isWhole ? sharing(sourcesOf('campaigns'), disturbsCampaigns) : selectable('campaigns')),
  concurrency: slowConcurrency,
});

/** Pages in a real browser. */
export const browser = () => ({ ...separate('browser'), concurrency: 1 });

/** A tier whose tests are written in JavaScript. */
export const uncompiled = (tier) => ({
  files: isWhole ? sourcesOf(tier) : sourcesOf(tier, '.', true),
  require: timing,
  timeout: base.timeout,
  workerThreads: base.workerThreads,
  ...(tier !== undefined && { concurrency: slowConcurrency }),
});
