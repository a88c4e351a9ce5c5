import { spawn } from 'node:child_process';
import { close, open } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { StorageError } from '@paxakos/core/contracts';
import { claimDirectory, currentHolder } from './claim-file.ts';
import type { DirectoryLock } from './file-system.ts';
import { describeProcess, livenessOf, thisProcess } from './process-identity.ts';

/** The options of `lockDirectory`. Only tests set them. */
export interface LockOptions {
  /** The `flock` program of util-linux. If undefined, only a claim file locks the directory. */
  readonly flock?: string | undefined;
}

/**
 * Locks a directory for this process. Two locks ensure that there is never more than one holder:
 *
 * - A kernel lock on an open file, if the `flock` program is available. The kernel releases this lock when the process ends.
 * - A claim, which is a file that identifies the process. It protects systems without `flock`, and shows who holds the directory.
 *
 * Rejects with a `StorageError` (`PAXAKOS_STORAGE_LOCKED`) if another holder is running, or may be running.
 */
export async function lockDirectory(
  directory: string,
  options: LockOptions = { flock: 'flock' },
): Promise<DirectoryLock> {
  // This is a plain descriptor, because Node.js closes a `FileHandle` that is garbage collected. A storage that is still running
  // could then lose its lock.
  const descriptor: number = await promisify(open)(join(directory, 'lock'), 'a+', 0o600);
  let isKept = false;
  try {
    const flockResult = options.flock === undefined ? 'unavailable' : await takeFlock(options.flock, descriptor);
    const self = await thisProcess(flockResult === 'taken');
    if (flockResult === 'busy') throw lockedBy(directory, describeProcess(await currentHolder(directory), self));
    const claim = await claimDirectory(directory, self, async (holder) => {
      const liveness = await livenessOf(holder, self);
      // If the holder's liveness is unknown, the kernel lock can settle it: a holder that had the lock must be gone if this process has it
      // now.
      return liveness === 'gone' || (liveness === 'unknown' && flockResult === 'taken' && holder.hasFlock);
    });
    if ('holder' in claim) throw lockedBy(directory, describeProcess(claim.holder, self), claim.path);
    isKept = true;
    return {
      async release() {
        try {
          await claim.release();
        } finally {
          await promisify(close)(descriptor);
        }
      },
    };
  } finally {
    if (!isKept) await promisify(close)(descriptor);
  }
}

function lockedBy(directory: string, who: string, path?: string): StorageError {
  const way = path === undefined ? '' : ` (if you are sure that this process is gone, delete ${path})`;
  const remedy = `stop the other node, or use a different directory${way}`;
  return new StorageError('PAXAKOS_STORAGE_LOCKED', `${directory} is in use by ${who}: ${remedy}`);
}

/**
 * Starts `flock`, which locks the open file that it shares with this process. The lock remains after `flock` exits, until this process
 * closes its descriptor.
 */
function takeFlock(program: string, descriptor: number): Promise<'taken' | 'busy' | 'unavailable'> {
  return new Promise((resolve) => {
    const child = spawn(program, ['-xn', '3'], { stdio: ['ignore', 'ignore', 'ignore', descriptor] });
    child.on('error', () => resolve('unavailable'));
    child.on('close', (code) => resolve(code === 0 ? 'taken' : code === 1 ? 'busy' : 'unavailable'));
  });
}
