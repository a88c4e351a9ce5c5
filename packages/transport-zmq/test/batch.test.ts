import test from 'ava';
import * as fc from 'fast-check';
import { batchBytesMax, batchFramesMax, pack, unpack } from '../src/batch.ts';
import { SendQueue } from '../src/send-queue.ts';

const frame = (length: number, fill = 0) => new Uint8Array(length).fill(fill);

/** Returns what a receiver reads from a message. */
function received(parts: readonly Uint8Array[]): { count: number; frames: Uint8Array[] } {
  const frames: Uint8Array[] = [];
  const count = unpack(
    parts.map((part) => Buffer.from(part)),
    (each) => frames.push(Uint8Array.from(each)),
  );
  return { count, frames };
}

test('unpack: returns the frames that were packed', async (t) => {
  await fc.assert(
    fc.property(fc.array(fc.uint8Array({ maxLength: 300 }), { minLength: 1, maxLength: 40 }), (frames) => {
      const { count, frames: out } = received(pack([...frames]));
      t.is(count, frames.length);
      t.deepEqual(out, frames);
    }),
  );
});

test('H67 unpack: delivers nothing from a malformed message, and does not throw', (t) => {
  const lengths = (...values: number[]) => {
    const bytes = Buffer.alloc(4 * values.length);
    for (const [index, value] of values.entries()) bytes.writeUInt32LE(value, 4 * index);
    return bytes;
  };
  const foreign = [
    [],
    [frame(1), frame(1), frame(1)],
    [frame(3), frame(3)],
    [lengths(5), frame(4)],
    [lengths(4), frame(5)],
    [lengths(0xffffffff, 0xffffffff), frame(8)],
    [lengths(2, 0xffffffff), frame(1)],
  ];
  for (const parts of foreign) t.deepEqual(received(parts), { count: -1, frames: [] });
});

test('unpack: two random parts yield either nothing, or frames that add up to the whole second part', async (t) => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 24 }), fc.uint8Array({ maxLength: 64 }), (first, second) => {
      const { count, frames } = received([first, second]);
      if (count >= 0) t.deepEqual(Buffer.concat(frames), Buffer.from(second));
      else t.is(frames.length, 0);
    }),
  );
});

test('SendQueue: drops the oldest frames beyond its limits', (t) => {
  const queue = new SendQueue(10, 4);
  for (let value = 1; value <= 4; value += 1) t.is(queue.push(frame(2, value)), 0);
  t.is(queue.push(frame(2, 5)), 1);
  t.is(queue.push(frame(7, 6)), 3);
  t.deepEqual(queue.take(), [frame(2, 5), frame(7, 6)]);
  t.is(queue.length, 0);
  t.deepEqual(queue.take(), []);
});

test('SendQueue: stays within its limits, keeps the order of the frames, and counts what it drops', async (t) => {
  const step = fc.oneof(fc.integer({ min: 0, max: 40 }), fc.constant('take' as const));
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 300 }), (steps) => {
      const queue = new SendQueue(100, 8);
      const model: Uint8Array[] = [];
      for (const [index, size] of steps.entries()) {
        if (size === 'take') {
          t.deepEqual(queue.take(), model.splice(0));
          continue;
        }
        model.push(frame(size, index));
        const dropped = queue.push(frame(size, index));
        model.splice(0, dropped);
        t.true(model.length <= 8 && model.reduce((sum, { length }) => sum + length, 0) <= 100);
        t.is(queue.length, model.length);
      }
    }),
  );
});

test('SendQueue: take returns a bounded number of bytes and frames', (t) => {
  const queue = new SendQueue(2 ** 30, 2 ** 20);
  for (let index = 0; index < batchFramesMax + 1; index += 1) queue.push(frame(1));
  t.is(queue.take().length, batchFramesMax);
  queue.take();
  queue.push(frame(batchBytesMax * 2));
  queue.push(frame(batchBytesMax));
  queue.push(frame(1));
  t.deepEqual([queue.take().length, queue.take().length, queue.take().length], [1, 1, 1]);
});
