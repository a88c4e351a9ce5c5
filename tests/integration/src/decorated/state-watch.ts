// States: all states are correct here, so no node may report that its state has diverged. After the faults, a majority confirms
// the state of each member.
import type { DecorationWatch, WatchedNode } from './decoration-watch.ts';

/** Checks the results of comparing states. */
export class StateWatch implements DecorationWatch {
  /** The greatest round that any node had applied when the faults ended. */
  #from: number | undefined;

  begin({ node, context: { count, id, reportViolation } }: WatchedNode): void {
    node.verify.onCheck(({ type, round }) => {
      if (type === 'equal') count('states are compared');
      else reportViolation(`states: ${id} reports its correct state of round ${round} as ${type}`);
    });
  }

  look({ context }: WatchedNode, all: readonly WatchedNode[]): void {
    if (context.isHealed()) this.#from ??= Math.max(...all.map(({ node }) => node.round));
  }

  unmetCondition(_: WatchedNode, members: readonly WatchedNode[]): string | undefined {
    const from = this.#from ?? 0;
    const unconfirmed = members.find(({ node }) => (node.verify.lastConfirmed ?? 0) <= from);
    return unconfirmed && `no majority has confirmed the state of ${unconfirmed.context.id} since the faults`;
  }
}
