// Implements the option `locks.freeOnDeath` in the process that hosts the member.

import { join } from 'node:path';
import type { PaxakosNode } from '@paxakos/core';
import { pause, realTimers } from '@paxakos/core/plugin-kit';
import type { PortableLeases } from '@paxakos/leaser/internal';
import { files, isLifeSocket, lifeStateOf, watchSocket } from '@paxakos/storage-fs/internal';
import { folderOf } from './replicas-folder.ts';

/** The interval at which a disconnected socket is polled, in milliseconds. */
const pollMs = 100;
/**
 * The socket file of a process that refuses connections is deleted after this many polls. Until then, the process may still be exiting, and its last
 * request for a lock may still be committed. A lock that is granted even later is freed when its lease expires.
 */
const pollsMax = 30;

/**
 * Releases the locks of a dead process on this machine, without waiting for its leases to expire. Each process with `freeOnDeath` listens
 * on a "life socket" in the folder. If that socket proves that the process is dead, this class ends the process's lease sessions.
 */
export class DeathWatch {
  readonly #folder: string;
  readonly #leases: PortableLeases | undefined;
  readonly #signal: AbortSignal;
  readonly #watched = new Set<string>();
  #isFirstScan = true;

  constructor(directory: string, node: PaxakosNode & { readonly locks?: object }, signal: AbortSignal) {
    this.#folder = folderOf(directory);
    this.#leases = node.locks && Reflect.get(node.locks, Symbol.for('paxakos.portable'));
    this.#signal = signal;
  }

  /** Begins to watch the life sockets among the files of the folder. */
  scan(names: readonly string[]): void {
    for (const name of names) {
      if (!isLifeSocket(name) || this.#watched.has(name)) continue;
      this.#watched.add(name);
      // If the watch fails, the next scan starts it again.
      const forget = (): void => void this.#watched.delete(name);
      this.#watch(name, this.#isFirstScan).then(forget, forget);
    }
    this.#isFirstScan = false;
  }

  /**
   * Watches one socket until its process ends, and then deletes it. `isOld` means that the socket existed before this host started. If
   * its process is already dead, no claim is in flight. The socket is then deleted at once, so that a crash loop leaves no files behind.
   */
  async #watch(name: string, isOld: boolean): Promise<void> {
    const signal = this.#signal;
    for (let polls = 0, pollsLeft = isOld ? 1 : pollsMax; polls < pollsLeft;) {
      const state = await lifeStateOf(this.#folder, name);
      if (state === 'dead') await this.#leases?.endAllOf?.(name, signal);
      else if (state !== 'void') pollsLeft = pollsMax;
      // While the process runs, wait until the connection to its socket closes. A closed connection does not prove a
      // death, so it only triggers the next poll.
      if (state === 'running') await watchSocket(this.#folder, name, signal);
      else polls += 1;
      if (polls < pollsLeft) await pause(realTimers, pollMs, signal);
      if (signal.aborted) return;
      // Throws if the socket file is gone, which ends the watch. `lifeStateOf` would report a missing socket as running.
      await files.lstat(join(this.#folder, name));
    }
    await files.unlink(join(this.#folder, name));
  }
}
