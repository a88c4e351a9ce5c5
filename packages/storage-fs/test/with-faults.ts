import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { fileThreads } from '../src/files/file-threads.ts';

/** Runs `action` while the given functions replace those of `node:fs` and `node:fs/promises`. */
export async function withFaults(callbacks: object, promises: object, action: () => Promise<unknown>): Promise<void> {
  const originals = (from: object, names: object): object =>
    Object.fromEntries(Object.keys(names).map((name) => [name, Reflect.get(from, name)]));
  const before = [originals(fs, callbacks), originals(fs.promises, promises)];
  // A thread has its own `node:fs`.
  const { usesPool } = fileThreads;
  fileThreads.usesPool = true;
  Object.assign(fs, callbacks);
  Object.assign(fs.promises, promises);
  syncBuiltinESMExports();
  try {
    await action();
  } finally {
    fileThreads.usesPool = usesPool;
    Object.assign(fs, before[0]);
    Object.assign(fs.promises, before[1]);
    syncBuiltinESMExports();
  }
}
