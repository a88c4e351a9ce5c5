// `overTransport` packs many messages into few frames, and each message arrives complete. Invalid frames are refused and counted,
// and never cause an exception.
import test from 'ava';
import * as fc from 'fast-check';
import { overTransport } from '../../src/communicator/over-transport.ts';
import type { Message } from '../../src/contracts/index.ts';
import { message } from './arbitraries.ts';
import { a, b, c, flushMicrotasks, lifeOf, longMessage, openPeer, senderOf, textOf } from './fixture.ts';
import { number, samples } from './samples.ts';
import { Wire } from './wire.ts';

const { prepare, progress, commit } = samples;
const origin = { name: 'test', cluster: undefined, sender: 'a', life: lifeOf(a), version: 1 };

test('messages that are sent to the same receivers in one synchronous step share a frame, in order', async (t) => {
  const peer = await openPeer(a);
  peer.communicator.send([b, c], prepare);
  peer.communicator.send([c, b], progress);
  peer.communicator.send([{ ...b }, { ...c }], commit);
  t.is(peer.wire.sent.length, 0);
  await flushMicrotasks();
  t.deepEqual(
    peer.wire.sent.map(({ receivers }) => receivers),
    [[b, c]],
  );
  const receiver = await openPeer(b);
  for (const frame of peer.wire.frames) receiver.wire.deliver(frame);
  t.deepEqual(receiver.received, [
    [senderOf(a), prepare],
    [senderOf(a), progress],
    [senderOf(a), commit],
  ]);
});

test('messages to different receivers are sent in separate frames', async (t) => {
  const peer = await openPeer(a);
  peer.communicator.send([b, c], prepare);
  peer.communicator.send([b], progress);
  peer.communicator.send([{ ...b, address: 'moved' }], progress);
  await flushMicrotasks();
  t.deepEqual(
    peer.wire.sent.map(({ receivers }) => receivers),
    [[b, c], [b], [{ id: 'b', address: 'moved' }]],
  );
  peer.communicator.send([b], progress);
  await flushMicrotasks();
  t.is(peer.wire.sent.length, 4);
});

test('send: never sends a message to the sender itself, and sends no frame if there is no other receiver', async (t) => {
  const peer = await openPeer(a);
  peer.communicator.send([a], prepare);
  peer.communicator.send([], prepare);
  peer.communicator.send([a, b], prepare);
  await flushMicrotasks();
  t.deepEqual(
    peer.wire.sent.map(({ receivers }) => receivers),
    [[b]],
  );
});

test('H62: changes to the arrays after send() do not affect the message', async (t) => {
  const peer = await openPeer(a);
  const receivers = [b];
  const bytes = Uint8Array.of(1, 2, 3);
  peer.communicator.send(receivers, { type: 'channel', channel: 'x', bytes });
  bytes.fill(0);
  receivers[0] = c;
  await flushMicrotasks();
  t.deepEqual(peer.wire.sent[0]?.receivers, [b]);
  const receiver = await openPeer(b);
  receiver.wire.deliver(peer.wire.frames[0] as Uint8Array);
  t.deepEqual(receiver.received, [[senderOf(a), { type: 'channel', channel: 'x', bytes: Uint8Array.of(1, 2, 3) }]]);
});

for (const [title, size] of [
  ['one frame', 100],
  ['chunks', 5_000],
] as const) {
  test(`H62: a message in ${title} stays intact even if the transport overwrites the delivered Buffer`, async (t) => {
    const sender = await openPeer(a, {}, 1_000);
    const receiver = await openPeer(b, {}, 1_000);
    for (const frame of await sender.framesOf(longMessage(size))) {
      const lent = Buffer.from(frame);
      receiver.wire.deliver(lent);
      lent.fill(0xa5);
    }
    t.deepEqual(receiver.received, [[senderOf(a), longMessage(size)]]);
  });
}

test('messages that do not fit into one frame are split, and no frame exceeds the limit', async (t) => {
  const sender = await openPeer(a, {}, 1_000);
  const receiver = await openPeer(b, {}, 1_000);
  const sent = [
    prepare,
    longMessage(900),
    progress,
    longMessage(3_000),
    longMessage(400, 2),
    longMessage(400, 3),
    commit,
  ];
  const frames = await sender.framesOf(...sent);
  t.true(frames.every((frame) => frame.length <= 1_000));
  for (const frame of frames) receiver.wire.deliver(frame);
  t.deepEqual(
    receiver.received.map(([, message]) => message),
    sent,
  );
  t.deepEqual(sender.troubles, []);
  t.deepEqual(receiver.troubles, []);
});

test('no frame exceeds frameBytesMax, whatever the length of its messages', async (t) => {
  const sender = await openPeer(a, {}, 300);
  const receiver = await openPeer(b, {}, 300);
  for (let length = 150; length < 350; length++) {
    for (const frame of await sender.framesOf(progress, longMessage(length), progress)) {
      t.true(frame.length <= 300);
      receiver.wire.deliver(frame);
    }
  }
  t.is(receiver.received.length, 600);
});

test('messages arrive intact at any frame size, even if the frames arrive twice and in any order', async (t) => {
  const property = fc.property(
    fc.array(message, { minLength: 1, maxLength: 6 }),
    fc.integer({ min: 200, max: 700 }),
    fc.iterator(fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true }), { minLength: Infinity }),
    async (messages, frameBytesMax, random) => {
      const sender = await openPeer(a, {}, frameBytesMax);
      const receiver = await openPeer(b, {}, frameBytesMax);
      const frames = await sender.framesOf(...messages);
      const twice = [...frames, ...frames].map((frame) => ({ frame, order: random.next().value as number }));
      for (const { frame } of twice.sort((x, y) => x.order - y.order)) receiver.wire.deliver(frame);
      const got = new Set(receiver.received.map(([, message]) => textOf(message)));
      const wanted = new Set(messages.map((message) => textOf(message)));
      return got.size === wanted.size && [...got].every((text) => wanted.has(text)) && receiver.troubles.length === 0;
    },
  );
  await fc.assert(property, { numRuns: 100 });
  t.pass();
});

test('an invalid or oversized message is dropped with a trouble event, and the other messages are sent', async (t) => {
  const sender = await openPeer(a, { messageBytesMax: 2_000 });
  const receiver = await openPeer(b, { messageBytesMax: 2_000 });
  const bad: Message = { type: 'prepare', number, from: 0.5 };
  for (const frame of await sender.framesOf(prepare, bad, longMessage(2_000), commit)) receiver.wire.deliver(frame);
  t.deepEqual(
    receiver.received.map(([, message]) => message),
    [prepare, commit],
  );
  t.deepEqual(receiver.troubles, []);
  t.is(sender.troubles[0]?.type, 'dropped');
  t.regex(String(sender.troubles[0]?.reason), /could not be sent/);
});

test('H67: a message longer than messageBytesMax is refused, whether it arrives in one frame or in chunks', async (t) => {
  const sender = await openPeer(a, {}, 1_500);
  const receiver = await openPeer(b, { messageBytesMax: 1_024 }, 1_500);
  for (const frame of await sender.framesOf(longMessage(1_200), longMessage(3_000))) receiver.wire.deliver(frame);
  t.deepEqual(receiver.received, []);
  const reasons = new Set(receiver.troubles.map(({ reason }) => reason));
  t.deepEqual(
    [...reasons],
    ['a message was refused: it is too long', 'a frame was refused: the message of a chunk is too long'],
  );
  t.true(receiver.troubles.every(({ type, peer }) => type === 'refused' && peer === 'a'));
});

test('H66: a frame is refused if it comes from another cluster or the node itself, or has an unknown format version', async (t) => {
  const receiver = await openPeer(b);
  const foreign = await openPeer(a, { cluster: 'other' });
  const self = await openPeer(b);
  receiver.wire.deliver((await foreign.framesOf(prepare))[0] as Uint8Array);
  receiver.wire.deliver((await self.framesOf(prepare))[0] as Uint8Array);
  const newer = (await (await openPeer(a)).framesOf(prepare))[0] as Uint8Array;
  newer[1] = 2;
  receiver.wire.deliver(newer);
  t.deepEqual(receiver.received, []);
  t.deepEqual(
    receiver.troubles.map(({ reason }) => reason),
    [
      `the sender's cluster has a different name: it is "other", and not "test": give all nodes the same cluster option`,
      'the sender has the id of this node',
      'the format version is unknown: it has format version 2, but this release reads only version 1: upgrade paxakos in this process',
    ].map((why) => `a frame was refused: ${why}`),
  );
});

test('H67: a frame that is truncated or has a flipped bit is refused as a whole', async (t) => {
  const sender = await openPeer(a);
  const [frame = new Uint8Array()] = await sender.framesOf(prepare, commit);
  const receiver = await openPeer(b);
  for (let length = 0; length < frame.length; length++) receiver.wire.deliver(frame.slice(0, length));
  for (let bit = 0; bit < frame.length * 8; bit++) {
    const flipped = frame.slice();
    flipped[bit >> 3] = (flipped[bit >> 3] as number) ^ (1 << (bit & 7));
    receiver.wire.deliver(flipped);
  }
  t.deepEqual(receiver.received, []);
  receiver.wire.deliver(frame);
  t.is(receiver.received.length, 2);
});

test('H67: random frames, and random bodies with a valid checksum, cause no exception', async (t) => {
  const receiver = await openPeer(b, {}, 500);
  const { sealFrame, frameHead } = await import('../../src/communicator/frame.ts');
  const heads = [frameHead(origin, 'messages'), frameHead(origin, 'chunk')];
  const body = fc.tuple(fc.nat({ max: 1 }), fc.uint8Array({ maxLength: 300 }));
  const property = fc.property(body, ([head, bytes]) => {
    receiver.wire.deliver(bytes);
    receiver.wire.deliver(sealFrame(heads[head] as Uint8Array, bytes));
  });
  await t.notThrowsAsync(() => fc.assert(property, { numRuns: 3_000 }));
  t.notThrows(() => receiver.wire.deliver(undefined as never));
  t.notThrows(() => receiver.wire.deliver('text' as never));
});

test('H67: a malformed message is refused, and the other messages in its frame are delivered', async (t) => {
  const sender = await openPeer(a);
  const [frame = new Uint8Array()] = await sender.framesOf(prepare, commit, progress);
  const { sealFrame, frameHead } = await import('../../src/communicator/frame.ts');
  const head = frameHead(origin, 'messages');
  const body = frame.slice(head.length, -4);
  body[4 + (body[0] as number) + 4] = 99;
  const receiver = await openPeer(b);
  receiver.wire.deliver(sealFrame(head, body));
  t.deepEqual(
    receiver.received.map(([, message]) => message.type),
    ['prepare', 'progress'],
  );
  t.is(receiver.troubles.length, 1);
});

test('H67: a message is decoded only after the node has handled the previous one, so that a frame uses little memory', async (t) => {
  const sender = await openPeer(a);
  const [frame = new Uint8Array()] = await sender.framesOf(prepare, commit, progress);
  const { sealFrame, frameHead } = await import('../../src/communicator/frame.ts');
  const head = frameHead(origin, 'messages');
  const body = frame.slice(head.length, -4);
  body[4 + (body[0] as number) + 4] = 99;
  const wire = new Wire();
  const communicator = overTransport(wire, { cluster: 'test' });
  const order: string[] = [];
  communicator.onTrouble(({ type }) => order.push(type));
  await communicator.open(b, lifeOf(b), (_sender, { type }) => order.push(type));
  wire.deliver(sealFrame(head, body));
  t.deepEqual(order, ['prepare', 'refused', 'progress']);
});

test('H67: a frame with more than messagesMax messages is refused', async (t) => {
  const { messagesMax, sealFrame, frameHead } = await import('../../src/communicator/frame.ts');
  const sender = await openPeer(a);
  const [one = new Uint8Array()] = await sender.framesOf(progress);
  const head = frameHead(origin, 'messages');
  const body = one.slice(head.length, -4);
  const many = new Uint8Array(body.length * (messagesMax + 1));
  for (let at = 0; at < many.length; at += body.length) many.set(body, at);
  const receiver = await openPeer(b);
  receiver.wire.deliver(sealFrame(head, many));
  t.deepEqual(receiver.received, []);
  const frames = await sender.framesOf(...Array.from({ length: messagesMax + 1 }, () => progress));
  t.is(frames.length, 2);
});

test('H67: a flood of invalid frames is counted and reported at a bounded rate', async (t) => {
  const receiver = await openPeer(b);
  for (let index = 0; index < 100_000; index++) receiver.wire.deliver(Uint8Array.of(index, 1, 2, 3, 4, 5, 6, 7));
  t.true(receiver.troubles.length < 150);
  const counted = receiver.troubles.reduce((sum, { count = 0 }) => sum + count, 0);
  t.true(counted > 97_000 && counted <= 100_000);
});

test("an exception in the node's handler does not reach the transport, and the next message is still delivered", async (t) => {
  const wire = new Wire();
  const communicator = overTransport(wire, { cluster: 'test' });
  const seen: Message[] = [];
  communicator.onTrouble(() => {
    throw new Error('a bug in the trouble listener');
  });
  await communicator.open(b, lifeOf(b), (_sender, message) => {
    seen.push(message);
    throw new Error("a bug in the node's handler");
  });
  const frames = await (await openPeer(a)).framesOf(prepare, commit);
  t.notThrows(() => wire.deliver(frames[0] as Uint8Array));
  t.deepEqual(seen, [prepare, commit]);
});

test("P13: a frame identifies its sender's life, and also its cluster once the sender belongs to one", async (t) => {
  const cluster = 'cd'.repeat(16);
  const peer = await openPeer(a);
  peer.communicator.send([b], prepare);
  peer.communicator.setCluster(cluster);
  peer.communicator.send([b], commit);
  await flushMicrotasks();
  const receiver = await openPeer(b);
  for (const frame of peer.wire.frames) receiver.wire.deliver(frame);
  t.deepEqual(receiver.received, [
    [senderOf(a), prepare],
    [{ ...senderOf(a), cluster }, commit],
  ]);
});

test('a frame is refused if it was signed with the key of a node other than its sender', async (t) => {
  const [frame = new Uint8Array()] = await (await openPeer(b)).framesOf(prepare);
  const receiver = await openPeer(c);
  receiver.wire.deliver(frame, 'a');
  t.deepEqual(receiver.received, []);
  t.regex(receiver.troubles[0]?.reason ?? '', /the sender is not the owner of the key/);
  receiver.wire.deliver(frame, 'b');
  t.deepEqual(receiver.received, [[{ ...senderOf(b), isProven: true }, prepare]]);
});

test("onTrouble: listeners also receive the transport's trouble events", async (t) => {
  const peer = await openPeer(a);
  peer.wire.trouble({ type: 'disconnected', peer: 'b' });
  t.deepEqual(peer.troubles, [{ type: 'disconnected', peer: 'b' }]);
});

test('close: sends pending messages once, and then neither sends nor receives', async (t) => {
  const peer = await openPeer(a);
  const frames = await (await openPeer(b)).framesOf(prepare);
  peer.communicator.send([b], prepare);
  await Promise.all([peer.communicator.close(), peer.communicator.close()]);
  peer.communicator.send([b], prepare);
  await flushMicrotasks();
  peer.wire.deliver(frames[0] as Uint8Array);
  t.is(peer.wire.sent.length, 1);
  t.is(peer.wire.closedTimes, 1);
  t.deepEqual(peer.received, []);
});

test('overTransport: refuses invalid options, a transport whose frames are too small, and a second open()', async (t) => {
  const wire = new Wire();
  for (const options of [
    { cluster: '' },
    { cluster: 'x'.repeat(256) },
    { cluster: 'x\ud800' },
    { cluster: 'x', messageBytesMax: 0 },
    { cluster: 'x', reassemblyBytesMax: 1_000 },
  ]) {
    t.throws(() => overTransport(wire, options), { code: 'PAXAKOS_INVALID' });
  }
  await t.throwsAsync(
    overTransport(new Wire(50), { cluster: 'x' }).open(a, lifeOf(a), () => {}),
    { code: 'PAXAKOS_INVALID' },
  );
  const peer = await openPeer(a);
  await t.throwsAsync(
    peer.communicator.open(a, lifeOf(a), () => {}),
    { code: 'PAXAKOS_INVALID' },
  );
});
