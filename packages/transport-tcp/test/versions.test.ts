// Goal: nodes of different releases connect, and use the newest version of the greeting that both read. Method: the test plays the other
// release, with the bytes of its version.
import { createHmac, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import test, { type ExecutionContext } from 'ava';
import { FrameSplitter } from '../src/frame-splitter.ts';
import { openPeer, reach, refusalOf, until } from './open-peer.ts';

/** As a secret file contains it. */
const key = `${'k'.repeat(32)}\n`;
const bytes = (...parts: readonly (Uint8Array | string)[]) =>
  Buffer.concat(parts.map((part) => (typeof part === 'string' ? Buffer.from(part, 'latin1') : part)));
const proof = (secret: string, ...parts: readonly (Uint8Array | string)[]) =>
  createHmac('sha256', secret)
    .update(bytes(...parts))
    .digest();
const names = '\x04main\x01a\x01b';

function framed(t: ExecutionContext, socket: Socket) {
  t.teardown(() => socket.destroy());
  const frames: Buffer[] = [];
  const splitter = new FrameSplitter(1_024, (frame) => frames.push(Buffer.from(frame)));
  socket.on('error', () => {}).on('data', (chunk: Buffer) => splitter.add(chunk));
  return {
    write: (frame: Uint8Array) => socket.write(bytes(Uint8Array.of(0, 0, 0, frame.length), frame)),
    read: () => until(() => frames.length > 0).then(() => frames.shift() as Buffer),
  };
}

/** Lets node a call a listener that sends this challenge. */
async function called(t: ExecutionContext, challenge: Uint8Array) {
  const server = createServer().listen(0, '127.0.0.1');
  t.teardown(() => void server.close());
  await once(server, 'listening');
  const a = await openPeer(t, 'a', { key, silenceMs: 600_000 });
  a.transport.send([{ id: 'b', address: `tcp://127.0.0.1:${(server.address() as AddressInfo).port}` }], bytes('data'));
  const wire = framed(t, ((await once(server, 'connection')) as [Socket])[0]);
  wire.write(challenge);
  return { a, wire };
}

const secret = key.trim();
/** Version 2, and a `silenceMs` of 600,000. */
const terms = '\x02\x00\x09\x27\xc0';

for (const [title, challenge] of [
  ['release 0.10.2', bytes('PXT\x01', Buffer.alloc(11), 'next\x02')],
  ['versions 2 to 9', bytes('PXT\x02', Buffer.alloc(11), 'next\x09')],
] as const) {
  test(`greeting: a caller writes what a listener of ${title} reads`, async (t) => {
    const { wire } = await called(t, challenge);
    const hello = await wire.read();
    t.deepEqual(hello.subarray(48), bytes(names, terms));
    t.deepEqual(hello.subarray(0, 32), proof(secret, 'caller', challenge, hello.subarray(32)));
    wire.write(bytes('\0', proof(secret, 'listener', challenge, hello.subarray(32)), '\0\0\x13\x88 more'));
    t.deepEqual(await wire.read(), bytes('data'));
  });
}

/** Calls node b with a hello that ends with these bytes. */
async function call(t: ExecutionContext, end: string) {
  const b = await openPeer(t, 'b', { key, silenceMs: 600_000 });
  const wire = framed(t, connect(b.port, '127.0.0.1'));
  const challenge = await wire.read();
  t.deepEqual(
    [challenge.length, challenge.subarray(0, 4), challenge.subarray(15)],
    [20, bytes('PXT\x02'), bytes('next\x02')],
  );
  const hello = bytes(randomBytes(16), names, end);
  wire.write(bytes(proof(secret, 'caller', challenge, hello), hello));
  return { b, wire, accepted: bytes('\0', proof(secret, 'listener', challenge, hello), terms.slice(1)) };
}

test('greeting: a listener ignores further bytes in a hello', async (t) => {
  const { b, wire, accepted } = await call(t, `${terms} more`);
  t.deepEqual(await wire.read(), accepted);
  wire.write(bytes('data'));
  await until(() => b.received[0]?.text === 'data');
});

test('greeting: an unknown version is reported with both numbers', async (t) => {
  const { a } = await called(t, bytes('PXT\x07'));
  t.regex(await refusalOf(a, 'b'), /reads versions 7 to 7, and this node reads version 2\): upgrade the older node/);
  const early = await called(t, bytes('PXT\x01', Buffer.alloc(16)));
  t.regex(await refusalOf(early.a, 'b'), /reads versions 1 to 1, and this node reads version 2/);
  const { b, wire } = await call(t, `\x07${terms.slice(1)}`);
  t.deepEqual(await wire.read(), bytes('\x052'));
  t.regex(await refusalOf(b, 'a'), /writes version 7, and the listener reads version 2/);
});

test('greeting: a key with a line end or quotes is the same key', async (t) => {
  const [a, b] = [await openPeer(t, 'a', { key: `"${key.trim()}"\r` }), await openPeer(t, 'b', { key })];
  await reach(a, b, 'there');
  await reach(b, a, 'back');
  t.deepEqual(a.troubles, []);
});
