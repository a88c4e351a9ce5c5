// Tokens: in the order of the log, each new holder of a lease has a greater fencing token than all holders before. This is also true
// after crashes, snapshots and restarts of all nodes.
import { tablesOf } from './decorated-state.ts';
import type { DecorationWatch, WatchedNode } from './decoration-watch.ts';

/** For each entry about a lease, checks the lease table of the first node that applies the entry. */
export class TokenWatch implements DecorationWatch {
  /** The last round that was checked. */
  #round = 0;
  /** The greatest token so far. */
  #greatest = 0;

  begin({ node, context: { reportViolation } }: WatchedNode): void {
    node.on('apply', ({ round, entry }) => {
      if (round <= this.#round) return;
      this.#round = round;
      if (entry?.type.startsWith('lease/') !== true) return;
      // A stale read calls the function synchronously, so it sees the table directly after this entry.
      const checking = node.read(
        (state) => {
          const { leases } = tablesOf(state);
          for (const { claim } of leases.changed) {
            const { token, revocation } = leases.find(claim) ?? {};
            // A revocation changes a claim that has its token already.
            if (token === undefined || revocation !== undefined) continue;
            if (token <= this.#greatest)
              reportViolation(`tokens: in round ${round} ${claim} gets token ${token} after token ${this.#greatest}`);
            this.#greatest = Math.max(this.#greatest, token);
          }
        },
        { consistency: 'stale' },
      );
      checking.catch(() => {});
    });
  }
}
