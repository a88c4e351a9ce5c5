import type { Fence } from '../log/fence.ts';
import type { SnapshotStore } from '../snapshots/snapshot-store.ts';
import { type DirectoryVersion, latestVersion } from './directory-version.ts';

/**
 * Converts a directory to another format version. The fence is the version in segment 1, which makes earlier releases refuse the directory. An
 * upgrade sets the fence before it renames the snapshots, and a downgrade removes the fence afterwards. So an earlier release never starts while it
 * cannot see the snapshot.
 *
 * Set `wanted`, and call `run`, one call at a time. If a call fails, the next one completes that conversion before it begins another one.
 */
export class Conversion {
  wanted: DirectoryVersion;
  readonly #fence: Fence;
  readonly #snapshots: SnapshotStore;
  #unfinished: DirectoryVersion | undefined;

  constructor(fence: Fence, snapshots: SnapshotStore) {
    this.#fence = fence;
    this.#snapshots = snapshots;
    this.wanted = snapshots.version;
  }

  get isDue(): boolean {
    return this.#unfinished !== undefined || this.wanted !== this.#snapshots.version;
  }

  async run(): Promise<void> {
    if (this.#unfinished !== undefined) await this.#convert(this.#unfinished);
    if (this.isDue) await this.#convert(this.wanted);
  }

  async #convert(version: DirectoryVersion): Promise<void> {
    const [fence, snapshots] = [this.#fence, this.#snapshots];
    this.#unfinished = version;
    if (version === latestVersion) await fence.set(version);
    await snapshots.rename(version);
    await fence.set(version);
    this.#unfinished = undefined;
  }
}
