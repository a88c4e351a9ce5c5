// A large block of bytes crosses a link only once, in parts that the receiver requests. Lost parts are sent again, and blocks
// that never arrive cannot fill the receiver's memory.
import test from 'ava';
import { blockKey } from '../../src/communicator/blocks/block-key.ts';
import { PartFlow } from '../../src/communicator/blocks/part-flow.ts';
import type { Message } from '../../src/contracts/index.ts';
import { VirtualClock } from '../memory/virtual-clock.ts';
import { a, b, c, flushMicrotasks, lifeOf, longMessage, openPeer, type Peer } from './fixture.ts';
import { samples } from './samples.ts';

const kibibyte = 1_024;

/** Two peers with the same clock. `sentBytes` counts the bytes from the sender to the receiver. */
interface Pair {
  readonly clock: VirtualClock;
  readonly sender: Peer;
  readonly receiver: Peer;
  /** Carries frames between the peers until no frame is left. Frames for which `isLost` returns true do not arrive. */
  readonly carry: (isLost?: (frame: Uint8Array) => boolean) => Promise<void>;
  sentBytes: number;
}

async function pair(frameBytesMax?: number): Promise<Pair> {
  const clock = new VirtualClock();
  const sender = await openPeer(a, { clock }, frameBytesMax);
  const receiver = await openPeer(b, { clock }, frameBytesMax);
  const link: Pair = {
    clock,
    sender,
    receiver,
    sentBytes: 0,
    async carry(isLost = () => false) {
      for (let count = -1; count !== 0;) {
        await flushMicrotasks();
        count = 0;
        for (const [from, to] of [
          [sender, receiver],
          [receiver, sender],
        ] as const) {
          for (const { frame } of from.wire.sent.splice(0)) {
            count += 1;
            if (from === sender) link.sentBytes += frame.length;
            if (!isLost(frame)) to.wire.deliver(frame);
          }
        }
      }
    },
  };
  return link;
}

/** Returns the same string for equal messages. */
function textOf(message: Message): string {
  return JSON.stringify(message, (_key, value: unknown) => {
    if (value instanceof Uint8Array) return `${value.length} ${blockKey(value)}`;
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
    return Object.fromEntries(Object.entries(value).sort(([x], [y]) => (x < y ? -1 : 1)));
  });
}

const textsOf = ({ received }: Peer): string[] => received.map(([, message]) => textOf(message));

test('a large block arrives in parts, and small messages overtake it', async (t) => {
  const { sender, receiver, carry } = await pair();
  const large = longMessage(300 * kibibyte);
  sender.communicator.send([b], large);
  sender.communicator.send([b], samples.commit);
  await carry();
  t.deepEqual(textsOf(receiver), [samples.commit, large].map(textOf));
  t.deepEqual(receiver.troubles, []);
});

for (const frameBytesMax of [300, 5_000, 40_000]) {
  test(`a large block arrives even if frames are limited to ${frameBytesMax} bytes`, async (t) => {
    const { sender, receiver, carry } = await pair(frameBytesMax);
    sender.communicator.send([b], longMessage(150 * kibibyte));
    await carry((frame) => frame.length > frameBytesMax);
    t.deepEqual(textsOf(receiver), [textOf(longMessage(150 * kibibyte))]);
  });
}

test('H83: an entry crosses a link only once, however many messages contain it', async (t) => {
  const link = await pair();
  const proposal = longMessage(1_024 * kibibyte) as Extract<Message, { type: 'propose' }>;
  const [entry] = proposal.entries as [(typeof proposal.entries)[0]];
  const reported = { round: 1, number: proposal.number, entry };
  const messages: Message[] = [
    { type: 'offer', entry },
    proposal,
    { type: 'entries', entries: [reported], committed: 1 },
    proposal,
  ];
  for (const message of messages) link.sender.communicator.send([b], message);
  await link.carry();
  for (const message of messages) {
    link.sender.communicator.send([b], message);
    await link.carry();
  }
  // If two equal messages wait for the same block, only one of them is delivered.
  t.deepEqual(textsOf(link.receiver), [...messages.slice(0, 3), ...messages].map(textOf));
  t.true(link.sentBytes < 1_040 * kibibyte, `${link.sentBytes}`);
});

test('H62: changes to a large array after send() do not affect the message', async (t) => {
  const { sender, receiver, carry } = await pair();
  const bytes = new Uint8Array(150 * kibibyte).fill(1);
  sender.communicator.send([b], { type: 'channel', channel: 'x', bytes });
  bytes.fill(2);
  sender.communicator.send([b], { type: 'channel', channel: 'x', bytes });
  bytes.fill(3);
  await carry();
  const first = receiver.received.map(([, message]) => message.type === 'channel' && message.bytes[0]);
  t.deepEqual(first, [1, 2]);
});

test('H83: only the lost parts of a block are sent again', async (t) => {
  const link = await pair();
  const large = longMessage(1_024 * kibibyte);
  link.sender.communicator.send([b], large);
  let parts = 0;
  const isLost = ({ length }: Uint8Array): boolean => length > 1_000 && ++parts % 10 === 0;
  for (let turn = 0; turn < 100 && link.receiver.received.length === 0; turn += 1) {
    await link.carry(isLost);
    link.clock.advance(100);
  }
  t.deepEqual(textsOf(link.receiver), [textOf(large)]);
  t.true(link.sentBytes < 1_200 * kibibyte, `${link.sentBytes}`);
});

test('a receiver with no clock asks for the lost parts again once the sender has resent the message twice', async (t) => {
  const sender = await openPeer(a);
  const receiver = await openPeer(b);
  const large = longMessage(200 * kibibyte);
  for (let turn = 0; turn < 4; turn += 1) {
    for (const frame of await sender.framesOf(large)) receiver.wire.deliver(frame);
    for (const { frame } of receiver.wire.sent.splice(0)) sender.wire.deliver(frame);
    for (const { frame } of sender.wire.sent.splice(0)) if (turn === 3) receiver.wire.deliver(frame);
  }
  for (let turn = 0; turn < 10; turn += 1) {
    for (const { frame } of receiver.wire.sent.splice(0)) sender.wire.deliver(frame);
    for (const { frame } of sender.wire.sent.splice(0)) receiver.wire.deliver(frame);
  }
  t.deepEqual(textsOf(receiver), [textOf(large)]);
});

test('a receiver gets the missing parts of a block from another peer if the first peer is gone', async (t) => {
  const link = await pair();
  const large = longMessage(1_024 * kibibyte);
  link.sender.communicator.send([b], large);
  let parts = 0;
  await link.carry(({ length }) => length > 1_000 && ++parts > 16);
  link.clock.advance(1_500);
  const third = await openPeer(c, { clock: link.clock });
  third.communicator.send([b], large);
  let bytes = 0;
  for (let turn = 0; turn < 50; turn += 1) {
    await flushMicrotasks();
    for (const { frame } of third.wire.sent.splice(0)) {
      bytes += frame.length;
      link.receiver.wire.deliver(frame);
    }
    for (const { receivers, frame } of link.receiver.wire.sent.splice(0))
      if (receivers[0]?.id === 'c') third.wire.deliver(frame);
  }
  t.true(textsOf(link.receiver).includes(textOf(large)));
  t.true(bytes < 600 * kibibyte, `${bytes}`);
});

for (const turn of ['before', 'after'])
  test(`a block arrives once although other processes with the id of its sender deny it ${turn} each answer`, async (t) => {
    const { clock, sender, receiver } = await pair();
    const twins = await Promise.all(['e', 'f'].map((digit) => openPeer(a, { clock }, undefined, digit.repeat(32))));
    const all = turn === 'before' ? [...twins, sender] : [sender, ...twins];
    const large = longMessage(4_096 * kibibyte);
    sender.communicator.send([b], large);
    await flushMicrotasks();
    let bytes = 0;
    while (all.some(({ wire }) => wire.sent.length > 0)) {
      for (const { frame } of all.flatMap(({ wire }) => wire.sent.splice(0))) {
        bytes += frame.length;
        receiver.wire.deliver(frame);
      }
      for (const { frame } of receiver.wire.sent.splice(0)) for (const { wire } of all) wire.deliver(frame);
    }
    t.deepEqual(textsOf(receiver), [textOf(large)]);
    t.true(bytes < 4_300 * kibibyte, `${bytes}`);
  });

test('the blocks of a dead process do not hold up those of its successor, even without a clock', async (t) => {
  const [dead, receiver] = [await openPeer(a), await openPeer(b)];
  const successor = await openPeer(a, {}, undefined, 'f'.repeat(32));
  const carry = (from: Peer, ...to: Peer[]): void => {
    for (const { frame } of from.wire.sent.splice(0)) for (const { wire } of to) wire.deliver(frame);
  };
  const announce = async (peer: Peer, message: Message): Promise<void> => {
    peer.communicator.send([b], message);
    await flushMicrotasks();
    carry(peer, receiver);
  };
  const converse = (): void => {
    while (receiver.wire.sent.length > 0) {
      carry(receiver, successor);
      carry(successor, receiver);
    }
  };
  await announce(dead, longMessage(1_024 * kibibyte));
  carry(receiver, dead, successor);
  // The last parts of the dead process arrive after the denial of its successor.
  carry(successor, receiver);
  carry(dead, receiver);
  converse();
  const next = longMessage(200 * kibibyte, 2);
  await announce(successor, next);
  converse();
  t.deepEqual(textsOf(receiver), [textOf(next)]);
});

test('H81: a receiver discards messages whose blocks never arrive, and still receives later messages', async (t) => {
  const { clock, sender, receiver, carry } = await pair();
  const announce = async (count: number): Promise<void> => {
    for (let index = 0; index < count; index += 1) sender.communicator.send([b], longMessage(150 * kibibyte, index));
    await flushMicrotasks();
  };
  await announce(200);
  for (const { frame } of sender.wire.sent.splice(0)) receiver.wire.deliver(frame);
  receiver.wire.sent.length = 0;
  const givenUp = (): number => receiver.troubles.reduce((sum, { count = 0 }) => sum + count, 0);
  t.true(givenUp() > 100);
  clock.advance(40_000);
  receiver.wire.sent.length = 0;
  sender.communicator.send([b], longMessage(140 * kibibyte));
  await carry();
  t.deepEqual(textsOf(receiver), [textOf(longMessage(140 * kibibyte))]);
});

test("H81: a receiver accepts a block's parts only from the peer it requested them from", async (t) => {
  const { sender, receiver, carry } = await pair();
  const { sealFrame, frameHead } = await import('../../src/communicator/frame.ts');
  const head = frameHead({ name: 'test', cluster: undefined, sender: 'c', life: lifeOf(c), version: 1 }, 'part');
  const large = longMessage(150 * kibibyte);
  sender.communicator.send([b], large);
  await flushMicrotasks();
  for (const { frame } of sender.wire.sent.splice(0)) {
    receiver.wire.deliver(frame);
    // The last 4 bytes of the frame are a checksum. The key of the block comes directly before them.
    const key = frame.slice(-20, -4);
    receiver.wire.deliver(sealFrame(head, Uint8Array.of(...key, 0, 1, 2, 3)));
  }
  await carry();
  t.deepEqual(textsOf(receiver), [textOf(large)]);
});

test('PartFlow: limits how many parts it requests at once, so that other messages wait at most about 100 ms', (t) => {
  for (const [bytesPerMs, delayMs] of [
    [64, 5],
    [1_000, 5],
    [1_000, 100],
    [10_000, 50],
  ] as const) {
    const partMs = (32 * kibibyte) / bytesPerMs;
    const flow = new PartFlow<{ readonly at: number; readonly isRepeated: false }>();
    const answers: { readonly request: { readonly at: number; readonly isRepeated: false }; readonly at: number }[] =
      [];
    let now = 0;
    let carriedAt = 0;
    let waitMs = 0;
    for (let count = 0; count < 1_000; count += 1) {
      for (; flow.hasCapacity;) {
        const request = { at: now, isRepeated: false } as const;
        flow.add(request);
        carriedAt = Math.max(carriedAt, now) + partMs;
        answers.push({ request, at: carriedAt + delayMs });
      }
      const next = answers.shift();
      if (next === undefined) break;
      now = next.at;
      flow.answered(next.request, now);
      if (count > 200) waitMs = Math.max(waitMs, carriedAt - now);
    }
    t.true(waitMs < 150 + partMs, `${bytesPerMs} bytes/ms: ${waitMs} ms`);
    t.true(
      (1_000 * 32 * kibibyte) / now > bytesPerMs * 0.8,
      `${bytesPerMs} bytes/ms: ${(1_000 * 32 * kibibyte) / now}`,
    );
  }
});

test('blockKey: returns different keys for blocks that differ in one bit, in length or in byte order', (t) => {
  const bytes = Uint8Array.from({ length: 1_000 }, (_, index) => index * 7);
  const keys = new Set([blockKey(bytes), blockKey(bytes.subarray(0, 999)), blockKey(bytes.toReversed())]);
  for (let bit = 0; bit < 8_000; bit += 1) {
    const changed = bytes.slice();
    changed[bit >> 3] = (changed[bit >> 3] as number) ^ (1 << (bit & 7));
    keys.add(blockKey(changed));
  }
  t.is(keys.size, 8_003);
  t.true([...keys].every((key) => /^[0-9a-f]{32}$/.test(key)));
  t.is(blockKey(new Uint8Array([0, ...bytes]).subarray(1)), blockKey(bytes));
});

test('H123: afterTransfers waits for the blocks that are arriving from a peer until they are delivered or lost, but for no later one', async (t) => {
  const { carry, clock, receiver, sender } = await pair();
  const seen: string[] = [];
  const wait = (name: string, peer = a.id): void =>
    receiver.communicator.afterTransfers?.(peer, () => seen.push(`${name} ${receiver.received.length}`));
  const announce = async (kibibytes: number): Promise<void> => {
    sender.communicator.send([b], longMessage(kibibytes * kibibyte));
    await flushMicrotasks();
    for (const { frame } of sender.wire.sent.splice(0)) receiver.wire.deliver(frame);
  };
  wait('idle');
  await announce(200);
  wait('first');
  wait('other peer', c.id);
  await announce(2_000);
  wait('second');
  await carry();
  t.deepEqual(seen.splice(0), ['idle 0', 'other peer 0', 'first 1', 'second 2']);
  await announce(300);
  wait('lost');
  clock.advance(29_000);
  t.deepEqual(seen, []);
  clock.advance(2_000);
  t.deepEqual(seen, ['lost 2']);
});

test('blocks: the bytes of an inline message arrive with it, and without a request', async (t) => {
  const bytes = new Uint8Array(300 * kibibyte).map((_, at) => at >>> 4);
  const message = { type: 'channel', channel: 'c', bytes } as const;
  for (const frameBytesMax of [64 * kibibyte, 1_024 * kibibyte]) {
    const { sender, receiver } = await pair(frameBytesMax);
    for (const frame of await sender.framesOf({ ...message, isInline: true })) receiver.wire.deliver(frame);
    await flushMicrotasks();
    t.deepEqual(
      receiver.received.map(([, each]) => textOf(each)),
      [textOf(message)],
    );
    t.is(receiver.wire.sent.length, 0);
  }
});
