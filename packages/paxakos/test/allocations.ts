// Counts the bytes that a thread allocates. As a member module, it lets a query read the count of the member's thread.
import { GCProfiler, getHeapStatistics } from 'node:v8';
import { isMainThread } from 'node:worker_threads';
import { defineMember } from '../src/index.ts';

export interface Allocated {
  readonly onHeap: number;
  readonly offHeap: number;
}

const collected = { onHeap: 0, offHeap: 0 };
let profiler: GCProfiler | undefined;

/** Returns counts that grow with each allocation. `offHeap` needs the flag `--no-concurrent-array-buffer-sweeping`. */
export function allocated(): Allocated {
  const next = new GCProfiler();
  for (const { beforeGC, afterGC } of profiler?.stop().statistics ?? []) {
    collected.onHeap += beforeGC.heapStatistics.usedHeapSize - afterGC.heapStatistics.usedHeapSize;
    collected.offHeap += beforeGC.heapStatistics.externalMemory - afterGC.heapStatistics.externalMemory;
  }
  profiler = next;
  profiler.start();
  const { used_heap_size, external_memory } = getHeapStatistics();
  return { onHeap: collected.onHeap + used_heap_size, offHeap: collected.offHeap + external_memory };
}

const empty = () => ({ entryTypes: [], apply() {}, freeze: () => null });

export const member = defineMember({
  state: { create: empty, thaw: empty },
  maps: { data: true },
  queries: { ofOwnThread: (): Allocated => (isMainThread ? { onHeap: 0, offHeap: 0 } : allocated()) },
});
