// Delegation: the number of appends that a node remembers for other nodes is limited. The checkers of the simulator find entries
// that are committed twice, lost, or wrongly cancelled.
import type { DecorationWatch, WatchedNode } from './decoration-watch.ts';

const rememberedMax = 16_384;

/** Checks the delegated appends of each node. */
export class DelegationWatch implements DecorationWatch {
  look({ node: { delegation }, context }: WatchedNode): void {
    const { inFlight, remembered, working } = delegation;
    if (inFlight > 0) context.count('an append is delegated');
    if (working > 0) context.count('a node handles an append for another node');
    if (remembered > rememberedMax)
      context.reportViolation(`delegation: ${context.id} remembers ${remembered} appends (limit: ${rememberedMax})`);
  }
}
