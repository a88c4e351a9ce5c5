// A backup comes from a file, a pipe, or standard input.
import { createReadStream } from 'node:fs';
import { isPaxakosError } from '@paxakos/core';
import { CommandError, exitCodes, UsageError } from '../command-error.ts';
import { sizeOf } from '../terminal/output.ts';
import { withProgress } from '../terminal/progress.ts';
import { type CheckedSnapshot, checkSnapshot } from './check-snapshot.ts';

export const chunkBytes = 1_048_576;

export const sourceNameOf = (path: string): string => (path === '-' ? 'standard input' : path);

/** Opens a backup that is read only once. */
export function streamOf(path: string): AsyncIterable<Uint8Array> {
  if (path !== '-') return createReadStream(path, { highWaterMark: chunkBytes });
  if (process.stdin.isTTY) throw new UsageError('a backup is binary: redirect standard input, or name a file');
  return process.stdin;
}

/** Reads a whole backup, and passes each chunk to `copy`. Rejects with a `CommandError` if it is truncated, damaged, or no backup. */
export async function checkBackup(
  name: string,
  source: AsyncIterable<Uint8Array>,
  copy?: (chunk: Uint8Array) => void | Promise<void>,
): Promise<CheckedSnapshot & { readonly bytes: number }> {
  let bytes = 0;
  const chunks = async function* (): AsyncGenerator<Uint8Array> {
    for await (const chunk of source) {
      await copy?.(chunk);
      bytes += chunk.length;
      // Yield a plain `Uint8Array`. The decoder relies on `slice` making a copy, which `Buffer.slice` does not.
      yield new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length);
    }
  };
  try {
    return { ...(await withProgress(() => `checked ${sizeOf(bytes)}`, checkSnapshot(chunks()))), bytes };
  } catch (cause) {
    if (!isPaxakosError(cause, 'PAXAKOS_SNAPSHOT')) throw cause;
    const message = `${name} is no usable backup, because ${bytes === 0 ? 'it is empty' : cause.message}; use another copy`;
    throw new CommandError(message, { cause, code: cause.code, exitCode: exitCodes.damaged });
  }
}
