import type { StorageTrouble } from '@paxakos/core/contracts';
import { escapeText } from '@paxakos/settings';
import { isFull, reasonOf } from './storage-errors.ts';

/** Background work whose failure loses no data, because the storage can retry it. */
export type BackgroundWork = 'prepare the next log file' | 'record the length of the log';

/** Reports the first failure in a row of each kind of background work, and reports a recovery once all kinds succeed again. */
export class BackgroundFailures {
  readonly #directory: string;
  readonly #report: (trouble: StorageTrouble) => void;
  readonly #failed = new Set<BackgroundWork>();

  constructor(directory: string, report: (trouble: StorageTrouble) => void) {
    this.#directory = directory;
    this.#report = report;
  }

  failed(work: BackgroundWork, cause: unknown): void {
    if (this.#failed.has(work)) return;
    this.#failed.add(work);
    const remedy = isFull(cause) ? 'the disk is full: free some space outside this directory' : 'check the disk';
    const reason = `${this.#directory}: could not ${work} (${reasonOf(cause)}), and will try again: ${remedy}`;
    this.#report({ type: isFull(cause) ? 'full' : 'failing', reason: escapeText(reason) });
  }

  succeeded(work: BackgroundWork): void {
    if (!this.#failed.delete(work) || this.#failed.size > 0) return;
    this.#report({ type: 'recovered', reason: escapeText(`${this.#directory}: the disk works again`) });
  }
}
