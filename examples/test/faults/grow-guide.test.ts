// Goal: the guide grows one machine of replicas to three, with its data and rising tokens. Method: run its commands in one shell.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { inTime } from '@paxakos/testing';
import test from 'ava';
import { commandsOf } from '../stock-folder.ts';
import { UserFolder } from './user-folder.ts';

const section = async (heading: string): Promise<string> =>
  (await commandsOf('docs/guides/set-ups.md', heading)).map(({ line }) => line.replace(/^npx /, '')).join('\n');

/** Visits the service once it listens, and lets it export. Prints both answers in one line. */
const visitor = `
const ask = async (path) => {
  for (;;) {
    const answer = await fetch('http://localhost:' + process.argv[2] + path, { headers: { connection: 'close' } }).catch(() => undefined);
    if (answer?.ok) return (await answer.text()).trim();
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
};
process.stdout.write((await ask('/')) + ', ' + (await ask('/export')) + '\\n', () => process.exit());`;

test('grow guide: three machines keep the data and the tokens of one, survive its loss, and restore a backup', async (t) => {
  const folder = await new UserFolder(t).save('service');
  folder.write('visit.js', visitor);
  const script = `
    ${await section('Begin alone')}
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
  const shell = spawn('sh', ['-ec', await folder.withFreePorts(script)], {
    cwd: folder.path,
    env: folder.env,
    detached: true,
  });
  t.teardown(() => {
    // After a failure, the services still run in the process group of the shell.
    if (shell.exitCode !== 0) process.kill(-(shell.pid as number), 'SIGKILL');
  });
  let output = '';
  for (const stream of [shell.stdout, shell.stderr]) stream.on('data', (text) => (output += text));
  const [code] = await inTime(() => `${output}\nthe end of the commands`, once(shell, 'exit'), 300_000);
  t.is(code, 0, output);
  const visits = [...output.matchAll(/^visit (\d+), exported with token (\d+)$/gm)];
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
