import { readFileSync } from 'node:fs';

/**
 * Returns false if `ulimit -v` leaves this process less than `megabytes` of virtual address space. V8 aborts the whole process if it cannot
 * reserve the address space for a new thread. The synchronous reads of `/proc` wait neither for a disk nor for libuv's thread pool.
 */
export function hasAddressRoom(megabytes: number): boolean {
  try {
    const limit = /^Max address space +(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1];
    if (limit === undefined) return true;
    const usedKb = /^VmSize:\s*(\d+)/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1] ?? 0;
    return Number(limit) / 1_024 - Number(usedKb) >= megabytes * 1_024;
  } catch {
    // Only Linux has these files.
    return true;
  }
}
