/// <reference lib="esnext.disposable" preserve="true" />
import type { Storage } from '@paxakos/core/contracts';

/**
 * Optional capabilities of a storage or its fixture. Cases that need an undeclared capability are left out.
 *
 * - `durable`: the next storage that opens the location returns everything that was appended earlier.
 * - `exclusive`: while one storage has the location open, no other storage can open it.
 * - `crash`: the fixture has `crash()`.
 * - `damage`: the fixture has `damage()`.
 * - `resources`: the fixture has `resources()`.
 */
export type StorageCapability = 'durable' | 'exclusive' | 'crash' | 'damage' | 'resources';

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
  /** Returns the names of all resources that are keeping the process alive, as `process.getActiveResourcesInfo()` does. */
  resources?(): readonly string[];
}
