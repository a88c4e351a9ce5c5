// Tracks whether the node answers and has a majority, so that an error does not outlive the outage that has caused it.
import type { Failure } from './failure.ts';

let isDown = false;
let endedAt = Number.NEGATIVE_INFINITY;

export function noteOutage(): void {
  isDown = true;
}

/** Notes that the cluster works. Returns true if that ends an outage. */
export function endOutage(): boolean {
  if (!isDown) return false;
  isDown = false;
  endedAt = performance.now();
  return true;
}

/** Returns true if an outage explains the failure, and has ended since the request was sent. */
export const isOver = ({ isUnavailable, sentAt }: Failure): boolean =>
  isUnavailable === true && sentAt !== undefined && sentAt < endedAt;
