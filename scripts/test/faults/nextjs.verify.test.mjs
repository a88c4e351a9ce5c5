// Goal: the samples of docs/guides/nextjs.md start one replica in a development server and in a production server, and none in a build. Method:
// install Next.js and the tarball, write the files of the guide, and ask the real servers.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { freePort } from '@paxakos/servers';
import { until } from '@paxakos/testing';
import test from 'ava';
import { root } from '../../bootstrap.mjs';
import { vendorFolder } from '../packed-once.mjs';
import { succeeds } from '../workspace.mjs';
import { localRegistry } from './local-registry.mjs';
import { readmeCommands, userEnvironment } from './user-project.mjs';
import { pinned } from './user-tools.mjs';

const guide = 'docs/guides/nextjs.md';
const [scratch, registry] = [mkdtempSync(join(tmpdir(), 'paxakos-next-')), await localRegistry()];
const cwd = join(scratch, 'app');
const env = { ...userEnvironment(scratch, registry), NEXT_TELEMETRY_DISABLED: '1', HOSTNAME: '127.0.0.1' };
const layout = 'export default ({ children }) => <html lang="en"><body>{children}</body></html>;';
/** The files of the guide, by their paths. Each start of a replica prints a line. */
const files = Object.fromEntries(
  [...readFileSync(join(root, guide), 'utf8').matchAll(/^```js\n(\/\/ (\S+)\n.*?)^```/gms)].map(([, text, path]) => [
    path,
    text.replace('??= startReplica', "??= console.log('a replica starts') ?? startReplica"),
  ]),
);

function write(path, text) {
  mkdirSync(dirname(join(cwd, path)), { recursive: true });
  writeFileSync(join(cwd, path), text);
}

const shell = (t, line) => succeeds(t, 'sh', ['-c', line], { cwd, env });

test.before(async (t) => {
  for (const [path, text] of Object.entries({ ...files, 'app/layout.js': layout })) write(path, text);
  const packages = `"${await vendorFolder()}"/paxakos-0.*.tgz ${pinned('next', 'react', 'react-dom')}`;
  await shell(t, `npm install --prefix=. --ignore-scripts --no-audit ${packages}`);
});
test.after.always('clean up', () => {
  registry.close();
  rmSync(scratch, { recursive: true, force: true });
});

/** Starts a server in a process group of its own, and resolves once its page answers. */
async function serve(t, line) {
  const port = await freePort();
  const child = spawn('sh', ['-c', line], { cwd, env: { ...process.env, ...env, PORT: `${port}` }, detached: true });
  const [closed, output] = [once(child, 'close'), []];
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => output.push(chunk));
  let stopping;
  const stop = () => {
    stopping ??= process.kill(-Number(child.pid), 'SIGTERM') && closed;
    return stopping;
  };
  t.teardown(stop);
  const ask = (path, method) =>
    fetch(`http://127.0.0.1:${port}${path}`, { method }).then((answer) => answer.text(), String);
  const page = async () => /<p>(.*?)<\/p>/.exec(await ask('/', 'GET'))?.[1];
  await until(() => `${output.join('')}\nthe page`, page);
  return { page, stop, visit: () => ask('/visit', 'POST'), output: () => output.join('') };
}

function assertOneReplica(t, server) {
  t.is(server.output().match(/a replica starts/g)?.length, 1, server.output());
  t.notRegex(server.output(), /paxakos (warn|error)/);
}

test.serial('next dev: a route and a page share one replica, which survives an edit of its module', async (t) => {
  write('.env.development', 'DATA_DIR=data\n');
  const server = await serve(t, 'exec node_modules/.bin/next dev --hostname 127.0.0.1');
  t.deepEqual([await server.visit(), await server.page()], ['{"visits":1}', 'Visits: 1']);
  write('lib/replica.js', `${files['lib/replica.js']}export const label = 'Guests';\n`);
  write(
    'app/page.js',
    files['app/page.js'].replace('{ getReplica }', '{ getReplica, label }').replace('`Visits', 'label + `'),
  );
  await until('the edited page', async () => (await server.page()) === 'Guests: 1');
  t.deepEqual([await server.visit(), await server.page()], ['{"visits":2}', 'Guests: 2']);
  assertOneReplica(t, server);
});

test.serial('next build starts no replica, and its standalone server keeps the data across a restart', async (t) => {
  for (const [path, text] of Object.entries(files)) write(path, text);
  rmSync(join(cwd, 'data'), { recursive: true, force: true });
  const [build, start] = readmeCommands('next build', guide);
  t.notRegex(await shell(t, build), /a replica starts/);
  t.false(existsSync(join(cwd, 'data')));
  for (const count of [1, 2]) {
    // An image has only the standalone folder.
    renameSync(join(cwd, 'node_modules'), join(scratch, 'modules'));
    const server = await serve(t, start);
    t.deepEqual([await server.visit(), await server.page()], [`{"visits":${count}}`, `Visits: ${count}`]);
    renameSync(join(scratch, 'modules'), join(cwd, 'node_modules'));
    assertOneReplica(t, server);
    await server.stop();
  }
  t.false(readdirSync(join(cwd, '.next/standalone')).includes('data'));
});
