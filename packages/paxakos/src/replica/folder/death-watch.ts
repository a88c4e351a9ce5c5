// The host's part of `locks.freeOnDeath`.

import { join } from 'node:path';
import type { PaxakosNode } from '@paxakos/core';
import { pause, realTimers } from '@paxakos/core/plugin-kit';
import type { PortableLeases } from '@paxakos/leaser';
import { files, isLifeSocket, lifeStateOf, watchSocket } from '@paxakos/storage-fs/shared';
import { folderOf } from './replicas-folder.ts';

/** The time between two looks at a socket that has hung up, in milliseconds. */
const pollMs = 100;
/**
 * A socket that refuses is deleted after this many looks. Meanwhile, its process may finish dying, and its last claim may still reach the
 * table. Later, the claims expire like any others.
 */
const pollsMax = 30;

/** Ends the lease sessions of each process of this machine whose life socket proves its death. */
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
      // After an error, the next look begins again.
      const forget = (): void => void this.#watched.delete(name);
      this.#watch(name, this.#isFirstScan).then(forget, forget);
    }
    this.#isFirstScan = false;
  }

  /** `isOld`: the socket is older than this host. If its process is dead too, no claim is on its way, and a loop of crashes leaves no files. */
  async #watch(name: string, isOld: boolean): Promise<void> {
    const signal = this.#signal;
    for (let polls = 0, pollsLeft = isOld ? 1 : pollsMax; polls < pollsLeft; ) {
      const state = await lifeStateOf(this.#folder, name);
      if (state === 'dead') await this.#leases?.endAllOf?.(name, signal);
      else if (state !== 'void') pollsLeft = pollsMax;
      // The end of this connection only tells when to look again.
      if (state === 'running') await watchSocket(this.#folder, name, signal);
      else polls += 1;
      if (polls < pollsLeft) await pause(realTimers, pollMs, signal);
      if (signal.aborted) return;
      // A missing socket counts as running.
      await files.lstat(join(this.#folder, name));
    }
    await files.unlink(join(this.#folder, name));
  }
}
