import { closeSync, openSync } from 'node:fs';
import { devNull } from 'node:os';

/** Holds all file descriptors but `free` while `work` runs. */
export async function whileShort(free: number, work: () => Promise<unknown>): Promise<void> {
  const hoarded: number[] = [];
  try {
    for (;;) hoarded.push(openSync(devNull, 'r'));
  } catch {
    // The limit is reached.
  }
  for (const descriptor of hoarded.splice(0, free)) closeSync(descriptor);
  await work();
  for (const descriptor of hoarded) closeSync(descriptor);
}
