// Goal: if an attacker on the bus has no key, a node delivers only frames that a running process sent to it, and each of them
// only once. Method: a bus that records all frames, and injects frames that the test builds from them.
import ava from 'ava';
import * as fc from 'fast-check';
import { met, otherKey, type Sent, say, settled, test, Wire, type WireNode } from './wire.ts';

const none = { forged: 0, replayed: 0, foreign: 0, unverified: 0 };

/** Injects frames. Returns the rejections, and the frames that were delivered in the meantime. */
async function attack(victim: WireNode, frames: readonly Uint8Array[]) {
  const before = victim.transport.rejected;
  const heldBefore = victim.frames.length;
  for (const frame of frames) victim.inject(frame);
  await settled();
  const after = victim.transport.rejected;
  const rejected = { ...none };
  for (const cause of ['forged', 'replayed', 'foreign', 'unverified'] as const) {
    rejected[cause] = after[cause] - before[cause];
  }
  return { rejected, delivered: victim.frames.slice(heldBefore) };
}

/** Returns a frame of data from a to b that b has not received. */
async function withheld(wire: Wire, a: WireNode, b: WireNode, text = 'secret'): Promise<Uint8Array> {
  const count = wire.sent.length;
  wire.passes = () => false;
  say(a, text, b);
  wire.passes = () => true;
  const [sent] = wire.since(count, 'data');
  await settled();
  return (sent as Sent).bytes;
}

test('frames on the bus reveal neither their content nor the ids of the nodes', async (t, wire) => {
  const [a, b] = [await wire.open('sender'), await wire.open('receiver')];
  say(a, 'a secret', b);
  await settled();
  t.deepEqual(b.frames, ['a secret']);
  for (const { bytes } of wire.sent) t.notRegex(Buffer.from(bytes).toString('latin1'), /secret|sender|receiver/);
});

test('a frame with a flipped bit is counted as rejected, and not delivered', async (t, wire) => {
  const [a, b] = await met(wire);
  const frame = await withheld(wire, a, b);
  const altered = [...frame.keys()].flatMap((at) =>
    [1, 128].map((bit) => {
      const copy = Uint8Array.from(frame);
      copy[at] = (copy[at] ?? 0) ^ bit;
      return copy;
    }),
  );
  const { rejected, delivered } = await attack(b, altered);
  t.deepEqual(delivered, []);
  // Eight changes hit the id of the key, and one hits the version.
  t.deepEqual(rejected, { ...none, foreign: 9, forged: altered.length - 9 });
  t.deepEqual((await attack(b, [frame])).delivered, ['secret'], 'the original frame is delivered');
});

test('a handshake with a flipped bit is counted as rejected, and not answered', async (t, wire) => {
  const [a, b] = [await wire.open('a'), await wire.open('b')];
  wire.passes = () => false;
  say(a, 'x', b);
  wire.passes = () => true;
  const [{ bytes }] = wire.sent as [Sent];
  const altered = [...bytes.keys()].map((at) => bytes.with(at, (bytes[at] ?? 0) ^ 4));
  const count = wire.sent.length;
  const { rejected } = await attack(b, altered);
  t.is(rejected.forged + rejected.foreign, altered.length);
  t.is(wire.sent.length, count, 'nothing is answered');
});

test('a truncated or extended frame is not delivered', async (t, wire) => {
  const [a, b] = await met(wire);
  const frame = await withheld(wire, a, b);
  const cut = [...frame.keys()].flatMap((length) => [frame.subarray(0, length), frame.subarray(frame.length - length)]);
  const longer = Uint8Array.from([...frame, 0]);
  const { rejected, delivered } = await attack(b, [...cut, longer]);
  t.deepEqual(delivered, []);
  t.is(rejected.forged + rejected.foreign, cut.length + 1);
});

test('random bytes are not delivered, and nothing throws', async (t, wire) => {
  const [a, b] = await met(wire);
  const head = (await withheld(wire, a, b)).subarray(0, 27);
  const junk = fc.uint8Array({ maxLength: 200 });
  const property = fc.assert(
    fc.property(junk, fc.integer({ min: 0, max: 27 }), async (bytes, kept) => {
      const frame = Uint8Array.from([...head.subarray(0, kept), ...bytes]);
      const { rejected, delivered } = await attack(b, [frame]);
      return delivered.length === 0 && rejected.forged + rejected.foreign === 1;
    }),
    { numRuns: 500 },
  );
  await t.notThrowsAsync(property);
});

test('a repeated frame is delivered once', async (t, wire) => {
  const [a, b] = await met(wire);
  const frame = await withheld(wire, a, b);
  const { rejected, delivered } = await attack(b, [frame, frame, frame]);
  t.deepEqual(delivered, ['secret']);
  t.deepEqual(rejected, { ...none, replayed: 2 });
});

test('a late frame is delivered, unless at least 8,192 newer ones overtook it', async (t, wire) => {
  const [a, b] = await met(wire);
  const [early, late] = [await withheld(wire, a, b, 'early'), await withheld(wire, a, b, 'late')];
  for (let number = 0; number < 4_096; number += 1) say(a, 'x', b);
  await settled();
  t.deepEqual((await attack(b, [late])).delivered, ['late']);
  for (let number = 0; number < 4_097; number += 1) say(a, 'x', b);
  await settled();
  const { rejected, delivered } = await attack(b, [early]);
  t.deepEqual(delivered, []);
  t.is(rejected.replayed, 1);
});

test('H7: replaying all recorded frames delivers nothing', async (t, wire) => {
  const [a, b] = await met(wire);
  for (const text of ['1', '2', '3']) say(a, text, b);
  await settled();
  const recorded = wire.sent.map(({ bytes }) => bytes);
  for (const victim of [b, a]) {
    const { delivered } = await attack(victim, [...recorded, ...recorded]);
    t.deepEqual(delivered, []);
  }
});

test('a restarted receiver refuses replayed frames from a sender that is gone', async (t, wire) => {
  const [a, b] = await met(wire);
  say(a, 'old', b);
  await settled();
  const recorded = wire.sent.map(({ bytes }) => bytes);
  await Promise.all([a.transport.close(), b.transport.close()]);
  const again = await wire.open('b');
  for (let times = 0; times < 3; times += 1, wire.now += 1_000) {
    t.deepEqual((await attack(again, recorded)).delivered, []);
  }
  t.true(again.transport.rejected.unverified > 0);
});

test('a restarted receiver refuses the frames that a live sender sent before the restart', async (t, wire) => {
  const [a, b] = await met(wire);
  for (const text of ['1', '2', '3']) say(a, text, b);
  await settled();
  const missed = await withheld(wire, a, b, 'missed');
  const recorded = [...wire.sent.map(({ bytes }) => bytes), missed];
  await b.transport.close();
  const again = await wire.open('b');
  say(again, 'hello', a);
  await settled();
  say(a, 'new', again);
  await settled();
  t.deepEqual(again.frames, ['new']);
  t.deepEqual((await attack(again, recorded)).delivered, []);
});

test("frames from before a sender's restart are refused once the receiver learns of the restart", async (t, wire) => {
  const [a, b] = await met(wire);
  const missed = await withheld(wire, a, b, 'missed');
  const recorded = [...wire.sent.map(({ bytes }) => bytes), missed];
  await a.transport.close();
  const again = await wire.open('a');
  say(again, 'new', b);
  await settled();
  t.deepEqual(b.frames, ['new']);
  t.deepEqual((await attack(b, recorded)).delivered, []);
  say(again, 'newer', b);
  await settled();
  t.deepEqual(b.frames, ['new', 'newer'], 'frames from the new life still arrive');
});

test('a delayed response cannot restore a replaced session', async (t, wire) => {
  const [a, b] = [await wire.open('a'), await wire.open('b')];
  // b has received a challenge. Its answer and a frame of data are on the bus, but do not reach a.
  wire.passes = ({ from }) => from === 'a';
  say(a, 'x', b);
  await settled();
  const answer = wire.since(0, 'handshake').find(({ from }) => from === 'b') as Sent;
  say(b, 'old', a);
  await settled();
  const old = wire.since(0, 'data').find(({ from }) => from === 'b');
  await b.transport.close();
  wire.passes = () => true;
  const again = await wire.open('b');
  say(again, 'new', a);
  await settled();
  t.deepEqual(a.frames, ['new']);
  const { delivered } = await attack(a, [answer.bytes, ...(old ? [old.bytes] : []), answer.bytes]);
  t.deepEqual(delivered, []);
  say(again, 'newer', a);
  await settled();
  t.deepEqual(a.frames, ['new', 'newer'], 'the new session remains valid');
});

ava('a response to a challenge is accepted for 10 s', async (t) => {
  for (const [afterMs, isTaken] of [[9_999, true] as const, [10_001, false] as const]) {
    await using wire = new Wire();
    const [a, b] = [await wire.open('a'), await wire.open('b')];
    wire.passes = ({ from }) => from === 'a';
    say(a, 'x', b);
    await settled();
    const answer = wire.since(0, 'handshake').find(({ from }) => from === 'b') as Sent;
    wire.now = afterMs;
    say(b, 'old', a);
    await settled();
    wire.passes = () => false;
    a.inject(answer.bytes);
    const data = wire.since(0, 'data').filter(({ from }) => from === 'b');
    t.is(data.length > 0, true);
    const { delivered } = await attack(
      a,
      data.map(({ bytes }) => bytes),
    );
    t.is(delivered.length > 0, isTaken, `${afterMs}`);
  }
});

test('a frame is delivered only to its receivers', async (t, wire) => {
  const [a, b] = await met(wire);
  const c = await wire.open('c');
  say(a, 'hello', c);
  say(c, 'hello', a);
  await settled();
  const frame = await withheld(wire, a, b);
  const { rejected, delivered } = await attack(c, [frame]);
  t.deepEqual(delivered, []);
  t.deepEqual(rejected, { ...none, foreign: 1 });
});

test('a node refuses its own frames if they are reflected back to it', async (t, wire) => {
  const [a, b] = await met(wire);
  say(a, 'x', b);
  await settled();
  const own = wire.sent.filter(({ from }) => from === 'a').map(({ bytes }) => bytes);
  const count = wire.sent.length;
  const { rejected, delivered } = await attack(a, own);
  t.deepEqual(delivered, []);
  t.deepEqual(rejected, { ...none, foreign: own.length });
  t.is(wire.sent.length, count, 'nothing is answered');
});

test('a handshake for another node counts as foreign, and is not answered', async (t, wire) => {
  const [a, b] = [await wire.open('a'), await wire.open('b')];
  const c = await wire.open('c');
  wire.passes = () => false;
  say(a, 'x', b);
  await settled();
  const [{ bytes }] = wire.sent as [Sent];
  const count = wire.sent.length;
  const { rejected } = await attack(c, [bytes]);
  t.deepEqual(rejected, { ...none, foreign: 1 });
  t.is(wire.sent.length, count);
});

ava('frames from a cluster with a different name but the same key count as foreign', async (t) => {
  await using wire = new Wire();
  const other = new Wire();
  const [, b] = await met(wire);
  const [x, y] = [await other.open('a', { cluster: 'other' }), await other.open('b', { cluster: 'other' })];
  say(x, 'x', y);
  await settled();
  const frames = other.sent.map(({ bytes }) => bytes);
  const { rejected, delivered } = await attack(b, frames);
  t.deepEqual(delivered, []);
  t.deepEqual(rejected, { ...none, foreign: frames.length });
  await other[Symbol.asyncDispose]();
});

ava('nodes with different keys receive nothing from each other, and count the frames as foreign', async (t) => {
  await using wire = new Wire();
  const a = await wire.open('a');
  const b = await wire.open('b', { keys: [otherKey] });
  say(a, 'x', b);
  say(b, 'x', a);
  await settled();
  t.deepEqual([a.frames, b.frames], [[], []]);
  t.deepEqual(a.transport.rejected, { ...none, foreign: 1 });
});

test('answers to repeated handshakes are limited to a burst of 8, and then to 40 a second', async (t, wire) => {
  const [a, b] = [await wire.open('a'), await wire.open('b')];
  wire.passes = () => false;
  say(a, 'x', b);
  const [{ bytes }] = wire.sent as [Sent];
  await attack(
    b,
    Array.from({ length: 100 }, () => bytes),
  );
  t.is(wire.sent.length - 1, 8);
  wire.now = 100;
  await attack(
    b,
    Array.from({ length: 100 }, () => bytes),
  );
  t.is(wire.sent.length - 1, 12);
});

test('a repeated handshake from a live session counts as replayed, and is not answered', async (t, wire) => {
  const [a, b] = await met(wire);
  wire.now += 1_000;
  wire.passes = ({ from }) => from === 'a';
  const count = wire.sent.length;
  say(a, 'x', b);
  await settled();
  const [asked] = wire.since(count, 'handshake') as [Sent];
  const sent = wire.sent.length;
  const { rejected } = await attack(b, [asked.bytes, asked.bytes]);
  t.deepEqual(rejected, { ...none, replayed: 2 });
  t.is(wire.sent.length, sent);
});

ava('junk is not answered, and if there are too many peers, the least recently used one is forgotten', async (t) => {
  await using wire = new Wire();
  const [a, b] = await met(wire);
  const count = wire.sent.length;
  await attack(
    b,
    Array.from({ length: 1_000 }, () => crypto.getRandomValues(new Uint8Array(100))),
  );
  t.is(wire.sent.length, count);
  for (let number = 0; number < 8_200; number += 1) {
    wire.now += 1;
    a.transport.send([{ id: `peer ${number}` }], new Uint8Array(10));
  }
  wire.now += 100;
  const known = wire.sent.length;
  say(a, '1', b);
  await settled();
  t.true(wire.since(known, 'handshake').length > 0, 'b was replaced, so it needs a new handshake');
  t.deepEqual(b.frames, ['1'], 'the frame arrives after this handshake');
  t.like(
    a.troubles.find(({ peer }) => peer === 'peer 0'),
    { type: 'dropped', count: 1 },
    'frames that waited for replaced peers are reported',
  );
  const recorded = wire.sent.map(({ bytes }) => bytes);
  t.deepEqual((await attack(b, recorded)).delivered, []);
  t.deepEqual((await attack(a, recorded)).delivered, []);
});
