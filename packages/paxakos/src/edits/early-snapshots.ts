import type { DecorationHost, RoundNum } from '@paxakos/core';

/** A snapshot follows once no entry has come between two looks, which are this many milliseconds apart. */
const lookMs = 250;
/** The least time between two such snapshots, in milliseconds. Each one costs as much as several appends. */
const gapMs = 10_000;

/**
 * Stores a snapshot soon after the last entry, so that other code has nothing to replay. Returns the function to call with the round of each
 * entry of the application.
 */
export function earlySnapshots(host: DecorationHost, isWanted: () => boolean): (round: RoundNum) => void {
  let last = 0;
  let seen = 0;
  let lookAt = Number.POSITIVE_INFINITY;
  let allowedAt = 0;
  const look = (): void => {
    const isQuiet = seen === last;
    seen = last;
    lookAt = isQuiet ? Number.POSITIVE_INFINITY : host.clock.now() + lookMs;
    if (!isQuiet || !isWanted()) return;
    allowedAt = host.clock.now() + gapMs;
    // The log keeps the entries, and the node itself reports a failing disk or `freeze`.
    host
      .openSnapshot(last)
      .then((snapshot) => snapshot.close())
      .catch(() => {});
  };
  const timer = host.dueTimer(() => lookAt, look);
  return (round) => {
    last = round;
    if (lookAt !== Number.POSITIVE_INFINITY) return;
    lookAt = Math.max(host.clock.now() + lookMs, allowedAt);
    timer.arm();
  };
}
