import { pause } from './expect.ts';
import type { TransportFixture } from './transport-fixture.ts';
import type { RecordingNode, TransportHarness } from './transport-harness.ts';

const mebibyte = 1024 * 1024;

/**
 * The memory that may remain in use after `measureMemoryGrowth` has sent 200 MiB, in bytes. The limit is not close to 0, because allocators
 * differ in how much memory they hold on to.
 */
export const keptBytesMax: number = 96 * mebibyte;

/**
 * Returns the memory in use, in bytes. The result is the lowest of several measurements, because another thread frees collected
 * memory a little later.
 */
export async function memoryInUse(fixture: TransportFixture): Promise<number> {
  let least = Number.POSITIVE_INFINITY;
  for (let looks = 0; looks < 4; looks += 1) {
    await pause(40);
    least = Math.min(least, (await fixture.memoryBytes?.()) ?? 0);
  }
  return least;
}

/**
 * Sends 200 MiB to the receivers, in frames of up to 1 MiB. Calls `after` every 8 MiB. Returns how much memory use has grown, in bytes.
 *
 * The function first warms up by sending enough frames to fill any bounded queues. The allocator holds on to the memory for these frames,
 * so without the warm-up that memory would count as growth.
 */
export async function measureMemoryGrowth(
  harness: TransportHarness,
  from: RecordingNode,
  to: readonly Pick<RecordingNode, 'info'>[],
  after: (times: number) => Promise<void> = () => pause(2),
): Promise<number> {
  const receivers = to.map(({ info }) => info);
  const { frameBytesMax } = from.transport;
  const size = Math.min(mebibyte, frameBytesMax);
  const rest = Math.ceil((8 * mebibyte) / size);
  let sent = 0;
  const usedAfter = async (bytes: number): Promise<number> => {
    for (; (sent + 1) * size <= bytes; sent += 1) {
      from.transport.send(receivers, new Uint8Array(size).fill(sent));
      if (sent % rest === 0) await after(sent / rest + 1);
    }
    return memoryInUse(harness.fixture);
  };
  const before = await usedAfter(96 * mebibyte);
  return (await usedAfter(296 * mebibyte)) - before;
}
