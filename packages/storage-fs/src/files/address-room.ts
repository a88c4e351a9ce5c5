import { readFileSync } from 'node:fs';

/**
 * The virtual address space that must be free before a thread starts, in MB. A thread reserves about 400 MB, but only a moment after its start. So the
 * rest is for the threads that other threads start in that moment, and for the heaps.
 */
export const threadAddressMb = 2_048;

/**
 * Returns false if `ulimit -v` leaves this process too little virtual address space for this many threads. V8 aborts the whole process if it cannot
 * reserve the address space for a new thread. The synchronous reads of `/proc` wait neither for a disk nor for libuv's thread pool.
 */
export function hasAddressRoom(threadCount: number): boolean {
  try {
    const limit = /^Max address space +(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1];
    if (limit === undefined) return true;
    const usedKb = /^VmSize:\s*(\d+)/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1] ?? 0;
    return Number(limit) / 1_024 - Number(usedKb) >= threadCount * threadAddressMb * 1_024;
  } catch {
    // Only Linux has these files.
    return true;
  }
}
