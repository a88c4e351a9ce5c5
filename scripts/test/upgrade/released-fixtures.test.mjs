// Goal: the data of each release still opens, and the programs of the previous one still compile and run (H41). Method: copy the fixtures in
// `tests/releases` next to the tarballs of the working tree, and run them there. docs/release-tests.md describes them.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { freePort, natsServer, redisServer } from '@paxakos/servers';
import { inTime, isVerifying, livenessMs, until } from '@paxakos/testing';
import test from 'ava';
import pLimit from 'p-limit';
import { binPath, root } from '../../bootstrap.mjs';
import {
  copyDataProgram,
  linkForeignDependencies,
  previousPath,
  readPrevious,
  releasesWith,
  unpackArchive,
} from '../../releases/releases.mjs';
import { succeeds } from '../workspace.mjs';
import { installWorkingTree } from './install-working-tree.mjs';

const consumer = mkdtempSync(join(tmpdir(), 'paxakos-fixtures-'));
/** Most programs wait more than they compute. */
const fewAtATime = pLimit(3);
/** Programs that listen may have the same ports. */
const oneAtATime = pLimit(1);

test.before('the working tree can be packed', async () => {
  await installWorkingTree(consumer);
  const { dependencies, devDependencies } = JSON.parse(readFileSync(join(root, 'examples/package.json'), 'utf8'));
  // Express has no types of its own.
  const types = Object.entries(devDependencies).filter(([name]) => name.startsWith('@types/'));
  linkForeignDependencies({ dependencies: { ...dependencies, ...Object.fromEntries(types) } }, consumer);
});
test.after.always('clean up', () => rmSync(consumer, { recursive: true, force: true }));

/** Compiles programs into `target`. Resolves to a function that replaces each of their ports on 127.0.0.1 by the free port that they now use. */
async function compile(t, source, files, target) {
  cpSync(source, target, { recursive: true });
  const strict = ['--strict', '--exactOptionalPropertyTypes', '--noUncheckedIndexedAccess', '--verbatimModuleSyntax'];
  const language = [
    '--module',
    'nodenext',
    '--target',
    'es2023',
    '--lib',
    'es2023,esnext.disposable',
    '--types',
    'node',
    '--experimentalDecorators',
  ];
  await succeeds(
    t,
    binPath('tsc'),
    [...strict, ...language, '--skipLibCheck', '--rewriteRelativeImportExtensions', ...files],
    {
      cwd: target,
    },
  );
  const scripts = files.map((file) => join(target, file.replace(/ts$/, 'js')));
  const ports = new Map();
  for (const [, port] of scripts.flatMap((path) => [...readFileSync(path, 'utf8').matchAll(/127\.0\.0\.1:(\d{4})\b/g)]))
    ports.set(port, await freePort());
  const withFreePorts = (text) => text.replace(/\b\d{4}\b/g, (number) => ports.get(number) ?? number);
  for (const path of scripts) writeFileSync(path, withFreePorts(readFileSync(path, 'utf8')));
  return withFreePorts;
}

/** Starts one process for each list of arguments. If there are several, stops them once their output matches. Checks how they end. */
async function assertRuns(t, script, { prints = '', processes = [{}] }, withFreePorts = String) {
  const cwd = mkdtempSync(join(consumer, 'run-'));
  // The guide has its reader make this key before the programs with several machines.
  writeFileSync(join(cwd, 'bus.key'), 'k'.repeat(64));
  const [pattern, texts] = [new RegExp(prints), { stdout: '', stderr: '' }];
  const children = [];
  const ends = processes.map(async ({ program, after, args = [], env, input }) => {
    if (after !== undefined) await until(`the output ${after}`, () => texts.stdout.includes(after));
    const file = program === undefined ? script : join(dirname(script), program.replace(/ts$/, 'js'));
    const options = {
      cwd,
      env: { ...process.env, PAXAKOS_BUS: undefined, ...env },
    };
    const child = spawn(process.execPath, [file, ...args.map(withFreePorts)], options);
    children.push(child);
    if (input !== undefined) child.stdin.write(`${input}\n`);
    for (const name of Object.keys(texts)) child[name].on('data', (chunk) => (texts[name] += chunk));
    child.stdout.on('data', () => {
      if (processes.length > 1 && pattern.test(texts.stdout))
        for (const each of children) if (!each.killed) each.kill();
    });
    return await inTime(() => `${texts.stdout}${texts.stderr}\nthe end of ${file}`, once(child, 'close')).finally(() =>
      child.kill('SIGKILL'),
    );
  });
  for (const [code, signal] of await Promise.all(ends))
    t.true(code === 0 || signal === 'SIGTERM', `it ends with ${code ?? signal}: ${texts.stderr}`);
  t.regex(texts.stdout, pattern);
}

/** Returns the text of some programs, and of all files that they import or start. */
function textOf(programs, files) {
  const texts = new Map(files.map((file) => [file, undefined]));
  for (const file of texts.keys()) {
    const text = existsSync(join(programs, file)) ? readFileSync(join(programs, file), 'utf8') : '';
    texts.set(file, text);
    for (const [, path] of text.matchAll(/'([\w./-]+)\.[jt]s'/g)) {
      const named = join(dirname(file), `${path}.ts`);
      if (!texts.has(named)) texts.set(named, undefined);
    }
  }
  return JSON.stringify([...texts]);
}

const programs = previousPath('programs');
const files = readdirSync(programs, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));
const runs = readPrevious('runs.json');
const target = join(consumer, 'programs');
const scriptOf = (file) => join(target, file.replace(/ts$/, 'js'));
let replacePorts;

test.serial('the previous release: its programs compile', async (t) => {
  replacePorts = await compile(t, programs, files, target);
  t.deepEqual(
    Object.keys(runs).filter((file) => !files.includes(file)),
    [],
    'runs.json names missing files',
  );
});

/** The tests of the samples already run such a program. */
function isStillSample(file) {
  const others = runs[file]?.processes?.map(({ program }) => (program ? join(dirname(file), program) : file)) ?? [];
  return textOf(programs, [file, ...others]) === textOf(join(root, 'examples/src'), [file, ...others]);
}

for (const file of files.filter((each) => isVerifying || !isStillSample(each))) {
  const run = runs[file] ?? {};
  if (run.onlyCompiles !== undefined) continue;

  test(`the previous release: ${file} runs`, (t) =>
    (run.processes === undefined ? fewAtATime : oneAtATime)(() => assertRuns(t, scriptOf(file), run, replacePorts)));

  for (const bus of run.buses ?? [])
    test(`the previous release: ${file} runs over ${bus}`, async (t) => {
      const server = await { nats: natsServer, redis: redisServer }[bus]();
      t.teardown(() => server[Symbol.asyncDispose]());
      const processes = [{ env: { PAXAKOS_BUS: server.url } }];
      await fewAtATime(() => assertRuns(t, scriptOf(file), { prints: run.prints, processes }));
    });
}

for (const { name, folder, path } of releasesWith('data.tar.br'))
  for (const [ending, mode, what] of [
    ['stop', 'open', 'its directories open after a clean stop'],
    ['kill', 'open', 'its directories open after SIGKILL'],
    ['kill', 'restore', 'its backup founds a new cluster'],
  ])
    test(`H41: release ${name}: ${what}`, async (t) => {
      const copy = mkdtempSync(join(consumer, 'data-'));
      unpackArchive(path, copy);
      copyDataProgram(folder, copy);
      const options = { cwd: join(copy, ending), limitMs: livenessMs };
      const output = await fewAtATime(() => succeeds(t, process.execPath, ['../data-program.mjs', mode], options));
      t.regex(output, /^all data is there$/m);
    });
