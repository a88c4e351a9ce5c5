// Goal: `connectTransport` creates the right transport for each address, and reports an invalid address in one sentence. Method: call
// it here, and in applications outside the workspace that have only some packages installed.
import { execFileSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join as joinPath, resolve } from 'node:path';
import { isPaxakosError } from '@paxakos/core';
import { ApplicationFolder } from '@paxakos/testing';
import test from 'ava';
import { connectTransport } from '../../src/bus/connect-transport.ts';

const third = { 'lib/entry.js': "export const transportFromUrl = async (url) => ({ name: 'third of ' + url });" };

test('memory: transports with the same name and cluster share a network, and others do not', async (t) => {
  const heard: string[] = [];
  const join = async (address: string, id: string, cluster = 'main') => {
    const transport = await connectTransport(address);
    await transport.open({ id }, (frame) => heard.push(`${id} in ${address} heard ${frame[0]}`), cluster);
    t.true(transport.frameBytesMax > 1_000);
    return transport;
  };
  const a = await join('memory:one', 'a');
  const b = await join('memory:one', 'b');
  await join('memory:two', 'b');
  await join('memory:', 'b');
  await join('memory:one', 'c', 'another cluster');
  a.send([{ id: 'b' }, { id: 'c' }], Uint8Array.of(1));
  await new Promise((done) => setImmediate(done));
  await b.close();
  a.send([{ id: 'b' }], Uint8Array.of(2));
  const again = await join('MEMORY:one', 'b');
  a.send([{ id: 'b' }], Uint8Array.of(3));
  await new Promise((done) => setImmediate(done));
  t.deepEqual(heard, ['b in memory:one heard 1', 'b in MEMORY:one heard 3']);
  await t.throwsAsync(
    again.open({ id: 'b' }, () => {}, 'main'),
    { code: 'PAXAKOS_TRANSPORT' },
  );
  await t.throwsAsync(
    b.open({ id: 'b' }, () => {}, 'main'),
    { code: 'PAXAKOS_TRANSPORT' },
  );
});

test('connectTransport: returns an unopened transport for each built-in address scheme', async (t) => {
  for (const address of [
    'nats://127.0.0.1:1',
    'nats+tls://127.0.0.1:1',
    'NATS://127.0.0.1:1',
    'redis://127.0.0.1:1',
    'rediss://127.0.0.1:1',
    'redis+cluster://127.0.0.1:1',
    'tcp://127.0.0.1:1',
    'TCP://a@127.0.0.1:1,b@[::1]:2',
    'tcp+unix:///run/app',
    'zmq+tcp://127.0.0.1:1',
    'zmq+ipc:///run/app',
  ]) {
    const transport = await connectTransport(address);
    t.is(typeof transport.open, 'function', address);
    await transport.close();
  }
});

test('connectTransport: rejects an invalid address, and keeps secrets out of the message', async (t) => {
  const invalid = async (address: unknown) => {
    const error = await t.throwsAsync(connectTransport(address as string), undefined, String(address));
    t.true(isPaxakosError(error, 'PAXAKOS_INVALID'), error?.message);
    t.regex(error?.message ?? '', /^address/);
    return error?.message ?? '';
  };
  for (const address of [
    '',
    'nonsense',
    '127.0.0.1:4222',
    'localhost:4222',
    'localhost:4222/',
    '//host',
    undefined,
    7,
  ]) {
    t.regex(await invalid(address), /: pass a bus address, such as nats:\/\//);
  }
  t.regex(await invalid('localhost:4222'), /^address is "localhost:4222"/);
  for (const address of [
    'me:secret@host',
    'nats://me:secret@host:port',
    'zmq+tcp://%secret',
    'nats://h:1?token=secret',
  ]) {
    if (!address.startsWith('zmq')) t.notRegex(await invalid(address), /secret/);
  }
});

test('connectTransport: refuses an unknown scheme, and names no package that a stranger could publish', async (t) => {
  for (const address of [
    'http://me:secret@host:80',
    'https://host',
    'nast://host:4222',
    'foo+bar://x',
    'constructor://x',
  ]) {
    const { message } = await t.throwsAsync(connectTransport(address), { code: 'PAXAKOS_INVALID' });
    t.regex(message, /^address has the unknown scheme "[a-z]+": pass a bus address, such as /);
    t.notRegex(message, /install|transport-|secret/);
  }
});

test('connectTransport: if a package is missing, the error contains the command that installs it', (t) => {
  const application = new ApplicationFolder(t);
  const [nats, redis = '', zmq = '', tcp = ''] = application.connect([
    'nats://me:secret@127.0.0.1:4222',
    'rediss://:secret@host',
    'zmq+ipc:///run/app',
    'tcp://127.0.0.1:7000',
  ]);
  t.is(
    nats,
    'PAXAKOS_TRANSPORT: the package for nats: addresses is not installed: install @paxakos/transport-nats from the same source as @paxakos/core (see docs/packages.md)',
  );
  t.regex(redis, /^PAXAKOS_TRANSPORT: .* install @paxakos\/transport-redis from /);
  t.regex(zmq, /^PAXAKOS_TRANSPORT: .* install @paxakos\/transport-zmq from /);
  t.regex(tcp, /^\d+$/);
  application.link('@paxakos/transport-nats');
  t.regex(application.connect(['nats://127.0.0.1:4222']).join(), /^\d+$/);
});

test('connectTransport: finds a third-party package in the application, wherever paxakos itself is installed', (t) => {
  const application = new ApplicationFolder(t);
  application.install(
    'paxakos-transport-foo',
    { exports: { '.': { types: './index.d.ts', import: './lib/entry.js' } } },
    third,
  );
  application.install('@paxakos/transport-bar', { exports: './lib/entry.js' }, third);
  application.install('paxakos-transport-old', { main: 'lib/entry.js' }, third);
  application.install('paxakos-transport-deep', { exports: { node: { default: './lib/entry.js' } } }, third);
  // First, `paxakos` is installed in the application. Then it is installed elsewhere, for example globally.
  for (const program of [undefined, resolve('dist/index.js')]) {
    const addresses = ['foo://x', 'foo+tls://x?y', 'Foo:x', 'bar://x', 'old://x', 'deep://x'];
    t.deepEqual(
      application.connect(addresses, program),
      addresses.map((address) => `third of ${address.replace('Foo', 'foo')}`),
    );
  }
});

test('connectTransport: looks for a package although the current directory is deleted', (t) => {
  const folder = JSON.stringify(mkdtempSync(joinPath(tmpdir(), 'paxakos-release-')));
  const program = `import { rmdirSync } from 'node:fs';
    import { connectTransport } from './dist/index.js';
    process.chdir(${folder});
    rmdirSync(${folder});
    await connectTransport('foo://x').catch(({ code }) => console.log(code));`;
  t.is(String(execFileSync(process.execPath, ['--input-type=module', '-e', program])), 'PAXAKOS_INVALID\n');
});

test('connectTransport: reports an installed package that does not load or exports no transport', (t) => {
  const application = new ApplicationFolder(t);
  application.install(
    'paxakos-transport-broken',
    { exports: './index.js' },
    { 'index.js': "throw new Error('no luck');" },
  );
  application.install('paxakos-transport-lacking', { exports: './index.js' }, { 'index.js': "import 'some-client';" });
  application.install('paxakos-transport-unbuilt', { exports: './dist/index.js' }, {});
  application.install(
    'paxakos-transport-other',
    { exports: './index.js' },
    { 'index.js': 'export const transport = 1;' },
  );
  for (const program of [undefined, resolve('dist/index.js')]) {
    const [broken = '', lacking = '', unbuilt = '', other = ''] = application.connect(
      ['broken://x', 'lacking://x', 'unbuilt://x', 'other://x'],
      program,
    );
    t.regex(broken, /^PAXAKOS_TRANSPORT: paxakos-transport-broken is installed, but does not load \(no luck\)/);
    t.regex(lacking, /-lacking is installed, but does not load \(Cannot find package 'some-client'/);
    t.regex(unbuilt, /-unbuilt is installed, but does not load \(/);
    t.regex(other, /^PAXAKOS_TRANSPORT: paxakos-transport-other does not export .*: install a/);
  }
  // The program runs in `/`, so only an import from `paxakos` finds the package, and not a search from the current directory.
  t.regex(
    application.connect(['lacking://x'], undefined, '/').join(),
    /-lacking is installed, but does not load \(Cannot/,
  );
});
