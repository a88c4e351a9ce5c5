// Goal: an operator repairs a service that crashes at its start, and no kill of the command loses data. Method: real processes. A module
// pauses the command before one of its changes to a file. The service then starts, and the command is killed or continues.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { cases, dataFolder, inTime, isVerifying, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { DemoRun } from '../demo-run.ts';
import { ran } from '../run-command.ts';
import { crashedCopy, filesIn, moduleWith, startService } from './stopped-service.ts';

/** It stores its arguments, and then crashes unless `pattern` is a regular expression. */
const service = `import { startReplica } from 'paxakos';
const [storage, ...stored] = process.argv.slice(2);
const replica = await startReplica({ storage, maps: { config: true } });
const { maps } = replica;
while (stored.length > 0) await maps.config.set(stored.shift(), stored.shift());
new RegExp((await maps.config.get('pattern')).value);
console.log((await maps.config.entries()).map(({ value }) => value).join());
await replica.stop();`;

async function serve(file: string, ...args: string[]): Promise<string> {
  const child = spawn(process.execPath, [file, ...args]);
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text));
  const [code] = await inTime(() => output, once(child, 'close')).finally(() => child.kill('SIGKILL'));
  return `${code} ${output}`;
}

test('--data: the commands of the guide repair a service that a bad value crashes at its start', async (t) => {
  const [folder, file] = [dataFolder(t), moduleWith(t, service)];
  const data = join(folder, 'data');
  t.regex(await serve(file, data, 'name', 'shop', 'pattern', '(a'), /^1 .*Invalid regular expression/s);
  if (isVerifying) t.regex(await serve(file, data), /^1 .*Invalid regular expression/s);
  const guide = readFileSync('../../docs/guides/operate.md', 'utf8');
  const [, block = ''] = /## Repair a stopped service.*?```sh\n(.*?)```/s.exec(guide) ?? [];
  const [backup = [], read = [], change = []] = block.split('\n').map((line) =>
    line
      .split(' ')
      .slice(2)
      .map((word) => (/^data$|\.backup$/.test(word) ? join(folder, word) : word.replaceAll("'", ''))),
  );
  const before = filesIn(data);
  t.like(await ran(t, backup), { code: 0 });
  t.like(await ran(t, read), { code: 0, out: '(a' });
  t.deepEqual(filesIn(data), before);
  t.like(await ran(t, change), { code: 0 });
  if (isVerifying) t.like(await ran(t, ['ready', '--data', data]), { code: 1, out: 'not ready\n' });
  t.is(await serve(file, data), '0 shop,^/api/\n');
});

if (isVerifying)
  test('--data: the directory of a killed paxakos serve is changed, and serve goes on from there', async (t) => {
    const folder = dataFolder(t);
    const data = ['--data', join(folder, 'data')];
    const serveAnd = async (...args: string[]) => {
      const place = ['--id', 'a', '--members', 'a', '--bus', `tcp+unix://${folder}`, '--admin-port', '0'];
      const env = { PAXAKOS_TOKEN: 'secret' };
      const run = new DemoRun(t, ['serve', ...place, ...data], { env });
      const urlOf = (): string | undefined => /http:\/\/127\.0\.0\.1:\d+/.exec(run.out + run.err)?.[0];
      await until('serve listens', () => urlOf() !== undefined);
      const result = await ran(t, [...args, '--url', `${urlOf()}`], { env });
      run.process.kill('SIGKILL');
      await run.ended();
      return result;
    };
    t.like(await serveAnd('map', 'set', 'config', 'limit', '1'), { code: 0 });
    t.like(await ran(t, ['map', 'get', 'config', 'limit', ...data]), { code: 0, out: '1\n' });
    t.like(await ran(t, ['map', 'set', 'config', 'limit', '2', ...data]), { code: 0 });
    t.like(await ran(t, ['jobs', 'pause', 'mail', ...data]), { code: 0 });
    t.like(await ran(t, ['status', ...data]), { code: 1 });
    t.like(await serveAnd('map', 'get', 'config', 'limit'), { code: 0, out: '2\n' });
  });

/** With `process.permission`, the storage calls `node:fs` on this thread. */
const pausing = `import fs from 'node:fs';
process.permission = { has: () => true };
let left = Number(process.env.STEP);
const { writeSync } = fs;
for (const [api, names] of [[fs, 'write writev fdatasync fsync ftruncate'], [fs.promises, 'link rename unlink writeFile']])
  for (const name of names.split(' ')) {
    const call = api[name];
    api[name] = (...args) => {
      if (--left === 0) {
        writeSync(2, 'paused before ' + name + '\\n');
        process.kill(process.pid, 'SIGSTOP');
      }
      return call(...args);
    };
  }`;

/** Resolves to false if the command has fewer steps. */
async function interrupt(t: ExecutionContext, source: string, step: number, signal: NodeJS.Signals): Promise<boolean> {
  const directory = crashedCopy(t, source);
  const through = [process.execPath, '--import', pathToFileURL(moduleWith(t, pausing)).href];
  const value = 'new'.repeat(3_000);
  const args = ['map', 'set', 'config', 'limit', value, '--data', directory];
  const run = new DemoRun(t, args, { through, env: { STEP: `${step}` } });
  const isPaused = (): boolean => run.err.includes('paused before');
  await until('the command pauses or ends', () => isPaused() || run.process.exitCode !== null);
  let isWaiting = false;
  const warn = (_: object, line: string): void => {
    isWaiting ||= line.includes('a paxakos command');
  };
  const logger = { warn, error: warn, info: warn, debug: warn };
  let node: Awaited<ReturnType<typeof startService>> | undefined;
  const starting = startService(t, directory, { storage: directory, logger }).then((started) => (node = started));
  await Promise.race([starting, until('the service waits or runs', () => isWaiting || node !== undefined)]);
  // The signal to continue must not overtake the one that pauses.
  const signalling = setInterval(() => run.process.kill(signal), 10);
  const code = await run.ended().finally(() => clearInterval(signalling));
  const { config } = (await starting).maps;
  const found = (await config.get('limit'))?.value;
  const allowed = run.out.startsWith('version') ? [value] : code === 'SIGKILL' ? ['old', value] : ['old'];
  t.true(allowed.includes(found as string), `step ${step}, ${signal}: ${run.err}`);
  if (isWaiting && signal === 'SIGCONT') t.is(code, 0, run.err);
  t.is((await config.entries({ prefix: 'kept' })).length, 20);
  await config.set('later', 1);
  await node?.stop();
  t.like(await (await startService(t, directory)).maps.config.get('limit'), { value: found });
  t.log(
    step,
    signal,
    /paused before \w+/.exec(run.err)?.[0],
    isWaiting ? 'waits' : 'runs',
    found === value ? 'new' : 'old',
  );
  return isPaused();
}

for (const signal of cases(['SIGKILL'], ['SIGCONT']))
  test(`H49: a service starts at any step of a change, which then gets ${signal}, and nothing is lost`, async (t) => {
    const source = dataFolder(t);
    const { maps } = await startService(t, source);
    for (let at = 0; at < 20; at += 1) await maps.config.set(`kept ${at}`, 'x'.repeat(200));
    await maps.config.set('limit', 'old');
    // At this step, the command holds the directory, and writes its change.
    if (!isVerifying) return void t.true(await interrupt(t, source, 15, signal));
    let step = 1;
    while (await interrupt(t, source, step, signal)) step += 1;
    t.true(step > 15);
  });
