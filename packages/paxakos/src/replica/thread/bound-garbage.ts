// V8 sizes a heap by the memory of the machine, and lets 64 MiB of dead buffers pile up. A limit on the old generation would change that, but would
// also limit the data. So the member's thread asks for its full collections itself.
import { constants, type PerformanceEntry, PerformanceObserver } from 'node:perf_hooks';
import { getHeapStatistics } from 'node:v8';

/** A collection is due after this much growth, or after half of the size of the heap if that is more, because a large heap is slow to collect. */
const growthBytesMin = 16 * 1_024 * 1_024;

/**
 * A new buffer of this size makes V8 begin an incremental collection. Nobody touches that buffer, so it takes only address space. The APIs that ask
 * for a collection need a flag of the whole process, or stop the thread for the whole collection.
 */
const pressureBytes = 64 * 1_024 * 1_024;

const isFull = (entry: PerformanceEntry): boolean =>
  Reflect.get(entry, 'detail').kind === constants.NODE_PERFORMANCE_GC_MAJOR;

/** Bounds the garbage of this thread from now on. It checks after each collection, so an idle thread does no work. */
export function boundGarbage(): void {
  /** The least size since the last full collection, and `undefined` while the next one is under way. */
  let leastBytes: number | undefined = Number.POSITIVE_INFINITY;
  const observer = new PerformanceObserver((list) => {
    if (list.getEntries().some(isFull)) leastBytes = Number.POSITIVE_INFINITY;
    if (leastBytes === undefined) return;
    const { used_heap_size: heapBytes, external_memory: bufferBytes } = getHeapStatistics();
    leastBytes = Math.min(leastBytes, heapBytes + bufferBytes);
    if (heapBytes + bufferBytes - leastBytes < Math.max(growthBytesMin, heapBytes / 2)) return;
    leastBytes = undefined;
    try {
      new ArrayBuffer(pressureBytes);
    } catch {
      // The address space is nearly full, and V8 has collected all that it could before it gave up.
    }
  });
  observer.observe({ entryTypes: ['gc'] });
}
