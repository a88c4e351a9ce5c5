import type { DecorationHost, RoundNum } from '@paxakos/core';

/** A snapshot follows once no entry has come between two looks, which are this many milliseconds apart. */
const pollMs = 250;
/** The least time between two such snapshots, in milliseconds. Each one costs as much as several appends. */
const gapMs = 10_000;

/**
 * Stores a snapshot soon after the last entry, so that other code has nothing to replay. Returns the function to call with the round of each
 * entry of the application.
 */
export function earlySnapshots(host: DecorationHost, isWanted: () => boolean): (round: RoundNum) => void {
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
    // The log keeps the entries, and the node itself reports a failing disk or `freeze`.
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
