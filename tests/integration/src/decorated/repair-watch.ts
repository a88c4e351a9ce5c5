// Repairs: a node without a state tries to get a snapshot. It receives at most as many bytes as the sender of the snapshot
// announced. A node that follows the log does not fetch a snapshot.
import type { DecorationWatch, WatchedNode } from './decoration-watch.ts';

/** The maximum time for which a node may break one of these rules, in milliseconds of its clock. */
const idleMsMax = 1_000;

/** Checks the nodes that need a snapshot, and the nodes that get one. */
export class RepairWatch implements DecorationWatch {
  readonly #lostSince = new WeakMap<WatchedNode, number>();
  readonly #idlingSince = new WeakMap<WatchedNode, number>();

  begin({ node, context: { count, id, reportViolation } }: WatchedNode): void {
    const { catchUp } = node;
    let whole: number | undefined;
    catchUp.onProgress((progress) => {
      if (progress === undefined) return;
      const { bytesReceived, bytesTotal, round } = progress;
      if (bytesReceived > bytesTotal) reportViolation(`repairs: ${id} got more bytes than announced`);
      whole = bytesReceived === bytesTotal ? round : undefined;
    });
    node.on('install', ({ round }) => {
      if (round === whole) count('catchUp installs a fetched snapshot');
      whole = undefined;
    });
  }

  look(watched: WatchedNode): void {
    const { node, context } = watched;
    const now = context.clock.now();
    const isIdle = node.status === 'disoriented' && !node.catchUp.isCatchingUp;
    if (lastsFor(this.#lostSince, watched, isIdle, now) > idleMsMax)
      context.reportViolation(`repairs: ${context.id} has no state, but fetches no snapshot`);
    // During the faults, a disk that hangs may delay the installation of a snapshot.
    const isIdling = context.isHealed() && node.status === 'following' && node.catchUp.progress !== undefined;
    if (lastsFor(this.#idlingSince, watched, isIdling, now) > idleMsMax)
      context.reportViolation(`repairs: ${context.id} follows, but still fetches a snapshot`);
  }
}

/** Returns how long `isSo` has been true. */
function lastsFor(since: WeakMap<WatchedNode, number>, watched: WatchedNode, isSo: boolean, now: number): number {
  if (!isSo) since.delete(watched);
  else if (!since.has(watched)) since.set(watched, now);
  return now - (since.get(watched) ?? now);
}
