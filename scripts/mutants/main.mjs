// Puts one bug (a *mutant*) after another into a copy of the packages, and runs tests and other programs until one of them detects it.
// Fails if a bug is not detected.
//
//   npm run mutants -- [--jobs=2] [--seconds=900] [--since=COMMIT] [--title=TITLE ...] [words of a title ...]
import { root } from '../bootstrap.mjs';
import { allMutants } from './all-mutants.mjs';
import { changedSince } from './changed-since.mjs';
import { detectorsOf } from './detectors.mjs';
import { MutantSandbox } from './mutant-sandbox.mjs';

const args = process.argv.slice(2);
const numberOf = (flag, byDefault) =>
  Number(args.find((arg) => arg.startsWith(`${flag}=`))?.split('=')[1] ?? byDefault);
const isCount = (value) => Number.isSafeInteger(value) && value > 0;
const jobs = numberOf('--jobs', 2);
const seconds = numberOf('--seconds', 900);
const words = args.filter((arg) => !arg.startsWith('--'));
const titles = args.flatMap((arg) => /^--title=(.*)/.exec(arg)?.[1] ?? []);
const [since] = args.flatMap((arg) => /^--since=(.+)/.exec(arg)?.[1] ?? []);
const changed = since && changedSince(root, since);
if (since && !changed)
  console.error(`--since is "${since}", which this clone lacks: name a commit, or run "git fetch --unshallow"`);
const chosen = allMutants
  .filter(({ file }) => since === undefined || changed?.includes(file))
  .filter(({ title }) => titles.length === 0 || titles.includes(title))
  .filter(({ title, file }) => words.every((word) => `${title} ${file}`.includes(word)));

if (!isCount(jobs) || !isCount(seconds) || chosen.length === 0) {
  console.error(
    'usage: npm run mutants -- [--jobs=2] [--seconds=900] [--since=COMMIT] [--title=TITLE ...] [words of a title or file ...]',
  );
  process.exit(2);
}

const verdicts = new Map();
const sandboxes = Array.from({ length: Math.min(jobs, chosen.length) }, () => new MutantSandbox(seconds));
process.on('exit', () => {
  for (const sandbox of sandboxes) sandbox.close();
});
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(130));

/** Runs each detector that found a bug again, without a mutant and with half of the time. A detector that fails here has proven nothing. */
async function checkDetectors() {
  const queue = [...new Set([...verdicts.values()].flatMap((verdict) => verdict?.detector ?? []))];
  const check = async (sandbox) => {
    sandbox.processorSecondsMax = Math.ceil(seconds / 2);
    for (let detector = queue.shift(); detector !== undefined; detector = queue.shift()) {
      const found = await detector.detect(sandbox);
      if (found !== undefined) throw new Error(`${detector.name}: failed without any mutant: ${found.rule}`);
    }
  };
  await Promise.all(sandboxes.map(check));
  console.log('no detector fails without a mutant');
}

async function judge(sandbox, mutant) {
  const removeMutant = sandbox.plant(mutant);
  try {
    for (const detector of detectorsOf(mutant)) {
      const found = await detector.detect(sandbox);
      if (found !== undefined) return { detector, ...found };
    }
    return undefined;
  } finally {
    removeMutant();
  }
}

async function work(sandbox, queue) {
  for (let mutant = queue.shift(); mutant !== undefined; mutant = queue.shift()) {
    const verdict = await judge(sandbox, mutant);
    verdicts.set(mutant, verdict);
    const how = verdict === undefined ? 'SURVIVED' : `${verdict.detector.name} ${verdict.after}: ${verdict.rule}`;
    console.log(`${verdicts.size}/${chosen.length} ${mutant.title} — ${how}`);
  }
}

function printTable() {
  console.log('\n| mutant | killed by | after | reported problem |\n|---|---|---|---|');
  for (const mutant of chosen) {
    const { detector, after = '', rule = '' } = verdicts.get(mutant) ?? {};
    const cells = [mutant.title, detector?.name ?? 'NONE', after, rule];
    console.log(`| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`);
  }
}

const queue = [...chosen];
await Promise.all(sandboxes.map((sandbox) => work(sandbox, queue)));
await checkDetectors();
printTable();
const survivors = chosen.filter((mutant) => verdicts.get(mutant) === undefined);
console.log(`\n${chosen.length - survivors.length} of ${chosen.length} mutants are killed`);
process.exitCode = survivors.length > 0 ? 1 : 0;
