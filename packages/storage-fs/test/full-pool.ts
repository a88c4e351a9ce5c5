import { execFileSync } from 'node:child_process';
import { closeSync, openSync, read, writeSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';

/** Opens a named pipe. A read waits until a byte is written. */
export function openPipe(directory: string): number {
  execFileSync('mkfifo', [join(directory, 'pipe')]);
  return openSync(join(directory, 'pipe'), 'r+');
}

/** Blocks every thread of libuv's pool. Returns a function that frees them. */
export function fillPool(directory: string): () => Promise<void> {
  const pipe = openPipe(directory);
  const reads = Array.from({ length: 1_024 }, () => promisify(read)(pipe, Buffer.alloc(1), 0, 1, null));
  return async () => {
    writeSync(pipe, Buffer.alloc(reads.length));
    await Promise.all(reads);
    closeSync(pipe);
  };
}
