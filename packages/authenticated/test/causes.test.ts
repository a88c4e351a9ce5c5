// Goal: a wrong key or an unknown version is reported with its cause, and a node of a newer release is understood.

import type { Transport, TransportTrouble } from '@paxakos/core/contracts';
import { memoryNetwork } from '@paxakos/core/memory';
import test from 'ava';
import { readOptions } from '../src/authenticated-options.ts';
import { decodeHandshake, encodeHandshake } from '../src/handshake.ts';
import { authenticated } from '../src/index.ts';
import { OwnSession } from '../src/own-session.ts';
import type { SharedKey } from '../src/shared-key.ts';
import { key, met, otherKey, say, settled, Wire, type WireNode } from './wire.ts';

const refusalsOf = ({ troubles }: WireNode) =>
  troubles.filter(({ type, isRefusal }) => type === 'disconnected' && isRefusal);

test('trouble: both nodes name the other one if their keys differ, and report the end', async (t) => {
  await using wire = new Wire();
  const [a, b] = [await wire.open('a'), await wire.open('b', { keys: [otherKey] })];
  for (; wire.now <= 2_500; wire.now += 500) {
    say(a, 'x', b);
    say(b, 'x', a);
    await settled();
  }
  t.deepEqual(
    [a, b].map((node) => refusalsOf(node).map(({ peer }) => peer)),
    [['b'], ['a']],
  );
  t.regex(refusalsOf(a)[0]?.reason ?? '', /^"b" does not answer.*a key that this node does not know: give all nodes/);
  await b.transport.close();
  say(a, 'x', await wire.open('b', { keys: [`"${key}"\r\n`] }));
  await settled();
  t.true(a.troubles.some(({ type, peer }) => type === 'reconnected' && peer === 'b'));
});

test('trouble: a peer that is merely down is not a refusal', async (t) => {
  await using wire = new Wire();
  const [a, b] = await met(wire);
  await b.transport.close();
  for (; wire.now <= 10_000; wire.now += 500) say(a, 'x', b);
  t.deepEqual(refusalsOf(a), []);
});

test('trouble: an unknown version has both numbers and is not called forged, and an unsealed frame has its remedy', async (t) => {
  await using wire = new Wire();
  const a = await wire.open('a');
  a.inject(Buffer.alloc(100, 0x31), 'b');
  const reason = 'foreign: a sealed frame has version 3, and this node reads up to version 1: upgrade this node';
  t.deepEqual(refusalsOf(a), [{ type: 'disconnected', peer: 'b', reason, isRefusal: true }]);
  t.like(a.transport.rejected, { forged: 0, foreign: 1 });
  a.inject(Uint8Array.of(0x50, 1));
  t.regex(a.troubles.at(-1)?.reason ?? '', /not sealed: give every node the key/);
});

test('handshake: a peer that announces a newer version gets its answer in version 1', async (t) => {
  await using wire = new Wire();
  const a = await wire.open('a');
  const handshake = encodeHandshake({ from: { id: 'b' }, to: 'a', challenge: new Uint8Array(16), newestVersion: 3 });
  t.deepEqual([handshake[0], decodeHandshake(handshake)?.newestVersion], [0x21, 3]);
  const shared = readOptions({ key })('b', 'main').sealingKey('a') as SharedKey;
  a.inject(new OwnSession(shared, (length) => new Uint8Array(length), 9).seal(handshake));
  t.deepEqual(
    wire.sent.map(({ to, bytes }) => [to, bytes[0]]),
    [[['b'], 0x12]],
  );
});

test('a member reaches 400 clients without a second handshake', async (t) => {
  await using wire = new Wire();
  const a = await wire.open('a');
  const clients = await Promise.all(Array.from({ length: 400 }, (_, number) => wire.open(`client ${number}`)));
  for (const client of clients) say(client, 'watch', a);
  await settled();
  const count = wire.sent.length;
  for (const client of clients) say(a, 'change', client);
  await settled();
  t.true(clients.every(({ frames }) => frames.join() === 'change'));
  t.is(wire.since(count, 'handshake').length, 0);
});

test('the frames that wait for all peers together take at most 64 MiB', async (t) => {
  await using wire = new Wire();
  const a = await wire.open('a');
  const frame = new Uint8Array(256 * 1024);
  for (let number = 0; number < 258; number += 1) a.transport.send([{ id: `${number}` }], frame);
  t.deepEqual(
    a.troubles.map(({ peer }) => peer),
    ['0', '1'],
  );
});

test('authenticated: checks addresses with the inner transport, and passes its trouble on', (t) => {
  const troubles: TransportTrouble[] = [];
  let report: (trouble: TransportTrouble) => void = () => {};
  const inner: Transport = Object.assign(memoryNetwork().transport('a'), {
    checkedAddress: () => 'clean',
    onTrouble(listener: typeof report) {
      report = listener;
    },
  });
  const outer = authenticated(inner, { key });
  outer.onTrouble?.((trouble) => troubles.push(trouble));
  report({ type: 'reconnected', peer: 'b' });
  t.deepEqual(troubles, [{ type: 'reconnected', peer: 'b' }]);
  t.is(outer.checkedAddress?.({ id: 'b', address: ' clean' }), 'clean');
});
