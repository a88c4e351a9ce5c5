/// <reference lib="esnext.disposable" preserve="true" />
import type { Storage } from '@paxakos/core/contracts';

/**
 * Optional capabilities of a storage or its fixture. Cases that need an undeclared capability are left out.
 *
 * - `durable`: the next storage that opens the location returns everything that was appended earlier.
 * - `exclusive`: while one storage has the location open, no other storage can open it.
 * - `crash`: the fixture has `crash()`.
 * - `damage`: the fixture has `damage()`.
 * - `failsWrites`: the fixture has `failWrites()`.
 * - `trims`: the storage retains at most 1,000 rounds before its snapshot, so that the cases see it drop records.
 * - `resources`: the fixture has `resources()`.
 */
export type StorageCapability = 'durable' | 'exclusive' | 'crash' | 'damage' | 'failsWrites' | 'trims' | 'resources';

/** The location where one test case's storages keep their data. Disposing of the fixture deletes the location and its contents. */
export interface StorageFixture extends AsyncDisposable {
  /**
   * Creates a storage that is not open yet. All storages of a fixture use the same location, so calling this method again simulates a node
   * restart.
   */
  storage(): Storage | Promise<Storage>;
  /** Kills all storages at the location immediately, as a power cut would. Nothing they do afterwards has any effect. */
  crash?(): void | Promise<void>;
  /** Changes a byte of the oldest record at the location. Only called while all storages are closed. */
  damage?(): void | Promise<void>;
  /** From now on, makes each write or sync at the location fail as on a broken disk. With `false`, makes them work again. */
  failWrites?(isFailing: boolean): void | Promise<void>;
  /** Returns the names of all resources that are keeping the process alive, as `process.getActiveResourcesInfo()` does. */
  resources?(): readonly string[];
}
