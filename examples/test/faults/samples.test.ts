// Goal: the samples in the READMEs do what the READMEs say. Method: run each sample as a separate program.

import { fileURLToPath } from 'node:url';
import { natsServer, redisServer } from '@paxakos/servers';
import { execute } from '@paxakos/testing';
import test from 'ava';
import { transportFromUrl } from '../../src/udp-transport.ts';
import { fewAtOnce } from './few-at-once.ts';

fewAtOnce(2);

const run = async (name: string, env: Readonly<Record<string, string>> = {}): Promise<string[]> => {
  const path = fileURLToPath(new URL(`../../src/${name}.js`, import.meta.url));
  const { stdout } = await execute(process.execPath, [path], { env: { ...process.env, ...env } });
  return stdout.trim().split('\n');
};

test('in-memory sample: appends, reads, and prints the effect of a failed append', async (t) => {
  const lines = await run('in-memory');
  t.deepEqual([...lines].sort(), [
    'b applied 1 add 2',
    'committed in round 1; the sum is 2',
    'following, and reads 2',
    'may it still be committed? unknown',
    'no majority; unreachable: 2',
  ]);
});

test('ready-made sample: a node holds a lock, and another node reads a shared value', async (t) => {
  t.deepEqual(await run('ready-made'), ['a writes the report', 'c uses the limit 10']);
});

test('start-node sample: any node accepts appends, and knows the leader', async (t) => {
  t.regex((await run('start-node'))[0] ?? '', /^the sum is 7; [abc] leads$/);
});

test('codec sample: appends bytes through CBOR', async (t) => {
  t.deepEqual(await run('cbor-codec'), ['images: 1']);
});

test('import-accounts: brings old data into a state', async (t) => {
  t.deepEqual(await run('import-accounts'), ['accounts: 2500']);
});

test('state-map sample: keeps its items in a map, and takes a snapshot', async (t) => {
  t.deepEqual(await run('state-map'), ['taken: true', 'left: 1', 'a snapshot of round 2']);
});

test('define-decoration sample: installs a custom decoration, which a flag can disable', async (t) => {
  t.deepEqual(await run('define-decoration'), ['1']);
  await t.throwsAsync(run('define-decoration', { PAXAKOS_FLAGS: 'appendStats=off' }), {
    message: /PAXAKOS_DECORATION_DISABLED/,
  });
});

test('tcp-tls sample: creates a transport that reads no file before it is opened', async (t) => {
  const { transport } = (await import('../../src/tcp-tls.js')) as { transport: { frameBytesMax: number } };
  t.is(transport.frameBytesMax, 1024 * 1024);
});

test('zmq-curve sample: creates a transport with new keys', async (t) => {
  const { transport } = (await import('../../src/zmq-curve.js')) as { transport: { frameBytesMax: number } };
  t.is(transport.frameBytesMax, 16 * 1024 * 1024);
});

test('authenticated sample: wraps transports with a key pair and with several shared keys', async (t) => {
  const { transport, changing } = (await import('../../src/authenticated.js')) as Record<
    string,
    { frameBytesMax: number }
  >;
  t.is(transport?.frameBytesMax, 1024 * 1024 - 108);
  t.is(changing?.frameBytesMax, 1024 * 1024 - 108);
});

test('nats sample: creates a transport', async (t) => {
  const { transport } = (await import('../../src/nats.js')) as { transport: { frameBytesMax: number } };
  t.is(transport.frameBytesMax, 1_048_576 - 1_024);
});

test('redis sample: creates a transport', async (t) => {
  const { transport } = (await import('../../src/redis.js')) as { transport: { frameBytesMax: number } };
  t.is(transport.frameBytesMax, 64 * 1024);
});

test('ready-made sample: runs over memory, NATS or Redis, depending on the address in PAXAKOS_BUS', async (t) => {
  await using nats = await natsServer();
  await using redis = await redisServer();
  for (const bus of ['memory:', nats.url, redis.url]) {
    t.deepEqual(await run('ready-made', { PAXAKOS_BUS: bus }), ['a writes the report', 'c uses the limit 10'], bus);
  }
});

test('udp-transport sample: accepts only the address udp:, without a host, a port or a password', (t) => {
  t.is(transportFromUrl('udp:').frameBytesMax, 1_400);
  t.throws(() => transportFromUrl('udp://user:secret@127.0.0.1:7000'), {
    code: 'PAXAKOS_INVALID',
    message: /^(?!.*secret)address has too many parts: write only udp:/,
  });
});

test('queue sample: a client takes the job that a member has pushed', async (t) => {
  t.deepEqual(await run('use-queues'), ['Hello']);
});
