// Goal: frames survive any division of the stream into chunks.
import test from 'ava';
import * as fc from 'fast-check';
import { FrameQueue } from '../src/frame-queue.ts';
import { FrameSplitter } from '../src/frame-splitter.ts';

test('FrameSplitter: returns the frames of a queue in order, however the bytes are divided, and skips empty ones', async (t) => {
  const sizes = fc.array(fc.constantFrom(0, 1, 3, 255, 256, 16_383, 16_384, 70_000), { maxLength: 6 });
  const cuts = fc.array(fc.constantFrom(1, 2, 3, 5, 259, 65_536), { maxLength: 30 });
  const property = fc.property(sizes, cuts, (lengths, steps) => {
    const frames = lengths.map((length, index) => Buffer.alloc(length, `${index}ab`));
    const queue = new FrameQueue();
    for (const frame of frames) queue.add(frame, Number.POSITIVE_INFINITY);
    let stream = Buffer.concat(queue.takeEncoded());
    const seen: Uint8Array[] = [];
    const splitter = new FrameSplitter(70_000, (frame) => seen.push(frame.slice()));
    for (const step of [...steps, stream.length]) {
      splitter.add(stream.subarray(0, step));
      stream = stream.subarray(step);
    }
    const expected = frames.filter(({ length }) => length > 0);
    return seen.length === expected.length && expected.every((frame, index) => frame.equals(seen[index] as Uint8Array));
  });
  await t.notThrowsAsync(() => fc.assert(property));
});

test('FrameSplitter: refuses a frame that is too long before its bytes arrive', (t) => {
  t.false(new FrameSplitter(1_024, () => {}).add(Uint8Array.of(0, 0, 4, 1)));
});

test('FrameSplitter: keeps the long frames of two connections apart, although it reuses their memory', (t) => {
  const seen: Buffer[] = [];
  const splitters = [0, 1].map(() => new FrameSplitter(70_000, (frame) => seen.push(Buffer.from(frame))));
  for (const length of [70_000, 20_000, 30_000]) {
    const frames = splitters.map((_, at) => Buffer.alloc(length, `${at}-${length}`));
    const head = Buffer.alloc(4);
    head.writeUInt32BE(length);
    for (const [at, frame] of frames.entries()) splitters[at]?.add(Buffer.concat([head, frame.subarray(0, 100)]));
    for (const [at, frame] of frames.entries()) splitters[at]?.add(frame.subarray(100));
    t.deepEqual(seen.splice(0), frames);
  }
});
