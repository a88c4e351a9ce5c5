import type { RoundNum } from '@paxakos/core';
import type { InternalHost } from '@paxakos/core/internal';

/** The polling interval, in milliseconds. A snapshot is taken once no entry has arrived for a whole interval. */
const pollMs = 250;
/** The minimum time between two idle snapshots, in milliseconds. Each one costs as much as several appends. */
const gapMs = 10_000;

/**
 * Stores a snapshot as soon as the log goes quiet, so that a restart with edited code has no entries to replay. Call the returned
 * function with the round of each application entry.
 */
export function idleSnapshots(host: InternalHost, isWanted: () => boolean): (round: RoundNum) => void {
  let last = 0;
  let seen = 0;
  let pollAt = Number.POSITIVE_INFINITY;
  let allowedAt = 0;
  const poll = (): void => {
    const isQuiet = seen === last;
    seen = last;
    pollAt = isQuiet ? Number.POSITIVE_INFINITY : host.clock.now() + pollMs;
    if (!isQuiet || !isWanted()) return;
    allowedAt = host.clock.now() + gapMs;
    // Ignore errors: the entries are still in the log, and the node itself reports a failure of the disk or of `freeze`.
    host
      .openSnapshot(last)
      .then((snapshot) => snapshot.close())
      .catch(() => {});
  };
  const timer = host.dueTimer(() => pollAt, poll);
  return (round) => {
    last = round;
    if (pollAt !== Number.POSITIVE_INFINITY) return;
    pollAt = Math.max(host.clock.now() + pollMs, allowedAt);
    timer.arm();
  };
}
