// Reads: a read under a master lease sees every round that any node knew to be committed when the read began. After the faults,
// the leader can read in this way.
import { isPaxakosError } from '@paxakos/core';
import type { DecorationWatch, WatchedNode } from './decoration-watch.ts';

/** Reads on each node that considers itself to be the leader. */
export class ReadWatch implements DecorationWatch {
  #committed = 0;

  look({ node, context }: WatchedNode, all: readonly WatchedNode[]): void {
    for (const { node: other } of all) this.#committed = Math.max(this.#committed, other.committed);
    const floor = this.#committed;
    if (node.status !== 'leading') return;
    for (const consistency of ['lease', 'laxLease'] as const)
      node
        .read((_, round) => round, { consistency })
        .then(
          (round) => {
            context.count('a lease read is served');
            if (round < floor)
              context.reportViolation(
                `reads: ${consistency} at ${context.id} saw round ${round}, but round ${floor} was committed`,
              );
          },
          (error: unknown) => {
            if (isPaxakosError(error) && error.code === ('PAXAKOS_NO_LEASE' as never))
              context.count('a lease read is refused');
          },
        );
  }

  unmetCondition({ node, context }: WatchedNode): string | undefined {
    return node.masterLeases.strictForMs > 0 ? undefined : `${context.id} leads, but lacks master leases`;
  }
}
