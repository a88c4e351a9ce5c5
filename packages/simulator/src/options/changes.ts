import type { AnyLogEntry } from '@paxakos/core/contracts';

/** Creates entries that let an application change its own cluster. `id` is the id of the entry. */
export interface Changes {
  admit(id: string, node: string): AnyLogEntry;
  dismiss(id: string, node: string): AnyLogEntry;
  window(id: string, concurrency: number): AnyLogEntry;
}
