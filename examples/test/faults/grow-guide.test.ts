// Goal: the guide grows one machine of replicas to three, with its data and rising tokens. Method: run its commands in one shell.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePort } from '@paxakos/servers';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { commandsOf } from '../stock-folder.ts';

const pathOf = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const section = async (heading: string): Promise<string> =>
  (await commandsOf('docs/guides/set-ups.md', heading)).map(({ line }) => line).join('\n');

/** Prints the answer of the service, once it listens. */
const visitor = `
for (;;) {
  const answer = await fetch('http://localhost:' + process.argv[2], { headers: { connection: 'close' } }).catch(() => undefined);
  if (answer?.ok) process.stdout.write('visit ' + (await answer.text()), () => process.exit());
  if (answer?.ok) break;
  await new Promise((resolve) => setTimeout(resolve, 100));
}`;

test('grow guide: three machines keep the data and the tokens of one, survive its loss, and restore a backup', async (t) => {
  const cwd = dataFolder(t);
  copyFileSync(pathOf('../../src/service.js'), join(cwd, 'service.js'));
  symlinkSync(pathOf('../../../node_modules'), join(cwd, 'node_modules'));
  writeFileSync(join(cwd, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(cwd, 'visit.js'), visitor);
  let script = `
    ${await section('One machine')}
    node visit.js 7001
    ${await section('Give it a bus')}
    node visit.js 7001
    ${await section('Add two machines')}
    node visit.js 7003
    kill -9 $a; rm -r a
    node visit.js 7002
    paxakos backup backup --url http://127.0.0.1:7402
    kill $b; wait $b; kill $c; wait $c
    paxakos restore backup --to restored --members a --yes
    mkdir a; mv restored/a a/data; unset BUS
    (cd a && PORT=7001 ADMIN_PORT=7401 exec node ../service.js) & a=$!
    node visit.js 7001
    kill $a; wait $a`;
  const ports = new Map<string, number>();
  for (const port of new Set(script.match(/\b7[014]0\d\b/g))) ports.set(port, await freePort());
  script = script.replace(/\b7[014]0\d\b/g, (port) => String(ports.get(port)));
  const folders = [dirname(process.execPath), pathOf('../../../node_modules/.bin'), process.env['PATH']];
  const shell = spawn('sh', ['-ec', script], { cwd, env: { PATH: folders.join(':') }, detached: true });
  t.teardown(() => {
    // After a failure, the services still run in the process group of the shell.
    if (shell.exitCode !== 0) process.kill(-(shell.pid as number), 'SIGKILL');
  });
  let output = '';
  for (const stream of [shell.stdout, shell.stderr]) stream.on('data', (text) => (output += text));
  const [code] = await once(shell, 'exit', { signal: AbortSignal.timeout(300_000) }).catch(() => ['no end']);
  t.is(code, 0, output);
  const visits = [...output.matchAll(/^visit (\d+) (\d+)$/gm)];
  t.deepEqual(
    visits.map(([, count]) => count),
    ['1', '2', '3', '4', '5'],
  );
  const tokens = visits.map(([, , token]) => Number(token));
  t.true(
    tokens.every((token, at) => token > (tokens[at - 1] ?? 0)),
    tokens.join(),
  );
});
