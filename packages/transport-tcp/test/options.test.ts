// Goal: a wrong option or address gets an error that names it and the remedy, and never repeats a secret.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { certificateAuthority, freePort } from '@paxakos/servers';
import test from 'ava';
import { tcpTransport, transportFromUrl } from '../src/index.ts';
import { until } from './open-peer.ts';

test('tcpTransport: refuses invalid options, and names them', (t) => {
  const cases: readonly (readonly [object, RegExp])[] = [
    [{ bind: 'x' }, /tcpTransport\.bind .*the options are listen/],
    [{ listen: '127.0.0.1:7000' }, /^listen is "127.0.0.1:7000": write tcp:/],
    [{ listen: 'tcp://[::1]:70000' }, /^listen/],
    [{ key: 'secret' }, /^key is invalid: pass a random string of 32/],
    [{ lookup: 1 }, /^lookup is 1/],
    [{ tls: { ca: '/etc/ca.pem' } }, /^tls\.ca is not PEM text/],
    [{ queuedBytesMax: 5 }, /^queuedBytesMax is 5/],
    [{ silenceMs: 0 }, /^silenceMs is 0/],
  ];
  for (const [options, message] of cases) t.throws(() => tcpTransport(options), { code: 'PAXAKOS_INVALID', message });
});

test('transportFromUrl: refuses malformed addresses, and does not repeat a secret', (t) => {
  const addresses = [
    'tcp://',
    'tcp://host',
    'tcp://a@h:1,a@h:2',
    'tcp://a@h:1,h:2',
    'tcp://%@h:1',
    'tcp+unix://here',
    'tcp+x://h:1?secret',
  ];
  for (const address of [...addresses, 'tcp://h:1?key=secret', 'tcp://h:1?keyFile=secret', 'tcp://h:1?tlsCa=secret'])
    t.notRegex(t.throws(() => transportFromUrl(address), { code: 'PAXAKOS_INVALID' }, address).message, /secret/);
});

test('transportFromUrl: says that a + in the path of a missing file has become a space', async (t) => {
  const message = /\+ stands for a space, so write a plus sign as %2B/;
  t.throws(() => transportFromUrl('tcp://h:1?keyFile=/absent/c++/bus.key'), { code: 'PAXAKOS_INVALID', message });
  const files = ['tlsCa', 'tlsCert', 'tlsKey'].map((name) => `${name}=/absent/c++/x.pem`).join('&');
  await using transport = transportFromUrl(`tcp://127.0.0.1:0?${files}`);
  await t.throwsAsync(async () => transport.open({ id: 'a' }, () => {}, 'main'), { message });
});

test('transportFromUrl: nodes meet through a list of nodes with a key and certificates from files, and through a directory', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'pt-'));
  t.teardown(() => rm(folder, { recursive: true }));
  const authority = await certificateAuthority();
  const secretsOf = async (id: string): Promise<string> => {
    const { ca, cert, key } = await authority.issue(id);
    const files = Object.entries({ tlsCa: ca, tlsCert: cert, tlsKey: key, keyFile: `${'k'.repeat(32)}\n` });
    for (const [name, text] of files) await writeFile(join(folder, id + name), text);
    return files.map(([name]) => `${name}=${join(folder, id + name)}`).join('&');
  };
  const list = `tcp://a@127.0.0.1:${await freePort()},b@localhost:${await freePort()}`;
  const senders: unknown[] = [];
  for (const urlOf of [async (id: string) => `${list}?${await secretsOf(id)}`, async () => `tcp+unix://${folder}`]) {
    await using a = transportFromUrl(await urlOf('a'));
    await using b = transportFromUrl(await urlOf('b'));
    const arrived: unknown[] = [];
    await a.open({ id: 'a' }, () => {}, 'main');
    await b.open({ id: 'b' }, (_, sender) => arrived.push(sender), 'main');
    await until(
      () => arrived.length > 0,
      () => a.send([{ id: 'b' }], Uint8Array.of(1)),
    );
    senders.push(arrived[0]);
  }
  t.deepEqual(senders, ['a', undefined]);
});

test('open: refuses a directory whose socket path would be too long, and certificates that cannot be read', async (t) => {
  await using long = transportFromUrl(`tcp+unix:///${'x'.repeat(110)}`);
  await t.throwsAsync(
    long.open({ id: 'a' }, () => {}, 'main'),
    { message: /use a shorter one/ },
  );
  await using missing = transportFromUrl('tcp://127.0.0.1:0?tlsCa=/none&tlsCert=/none&tlsKey=/none');
  await t.throwsAsync(
    missing.open({ id: 'a' }, () => {}, 'main'),
    { code: 'PAXAKOS_TRANSPORT', message: /ENOENT/ },
  );
});

test('open: names a directory for sockets that does not exist', async (t) => {
  await using transport = transportFromUrl('tcp+unix:///no/such');
  const message = /the directory "\/no\/such" does not exist: create it$/;
  await t.throwsAsync(
    transport.open({ id: 'a' }, () => {}, 'main'),
    { code: 'PAXAKOS_TRANSPORT', message },
  );
});
