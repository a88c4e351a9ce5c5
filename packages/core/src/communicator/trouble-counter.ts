import type { CommunicatorTrouble } from '../contracts/index.ts';

/** The maximum number of occurrences between two reports of the same problem. */
const reportEvery = 1_024;

interface Tally {
  count: number;
  nextAt: number;
  reported: number;
}

/**
 * Counts problems, and limits how often it reports them. For each reason, it reports the 1st, 2nd, 4th, 8th occurrence and so on, and later
 * every 1,024th. Each report contains the number of occurrences since the previous report. A flood of bad frames therefore does not cause a
 * flood of reports.
 */
export class TroubleCounter {
  readonly #report: (trouble: CommunicatorTrouble) => void;
  readonly #tallies = new Map<string, Tally>();

  constructor(report: (trouble: CommunicatorTrouble) => void) {
    this.#report = report;
  }

  /** Counts a problem. `reason` must be one of a fixed set of strings. `detail` describes this particular occurrence. */
  count(type: CommunicatorTrouble['type'], reason: string, peer?: string, detail?: string): void {
    const tally = this.#tallies.getOrInsertComputed(reason, () => ({ count: 0, nextAt: 1, reported: 0 }));
    tally.count++;
    if (tally.count < tally.nextAt) return;
    const count = tally.count - tally.reported;
    tally.reported = tally.count;
    tally.nextAt += Math.min(tally.count, reportEvery);
    const text = detail === undefined ? reason : `${reason}: ${detail}`;
    this.#report({ type, count, reason: text, ...(peer === undefined ? {} : { peer }) });
  }
}
