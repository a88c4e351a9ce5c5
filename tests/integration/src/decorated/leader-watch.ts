// Leaders: after the faults, if a majority of the voters can lead or follow, a node soon leads, even if no client appends
// anything. From then on, all members see this leader in their strict views. Their lax views show this leader, or a candidate
// with a greater number.
import type { CoordNum } from '@paxakos/core';
import type { DecorationWatch, WatchedNode } from './decoration-watch.ts';
import { hasLiveMajority } from './has-live-majority.ts';

/** The maximum time without a leader, in simulated milliseconds. It is the duration of a master lease, plus a few intervals. */
const leaderlessMsMax = 4_000;
/** An attempt of `ensureLeadership` counts as successful if its node leads within this time, in ms. */
const attemptMs = 1_000;

/** Checks the leader, and the views of the other nodes. */
export class LeaderWatch implements DecorationWatch {
  #leaderlessSince: number | undefined;
  readonly #attempts = new WeakMap<WatchedNode, { readonly count: number; readonly at: number }>();

  begin(watched: WatchedNode): void {
    const { node, context } = watched;
    node.on('statusChange', ({ to }) => {
      // `look` can miss a node that leads only for a moment, for example until its own entry removes it from the cluster.
      if (to === 'leading') this.#leaderlessSince = undefined;
      const { at = Number.NEGATIVE_INFINITY } = this.#attempts.get(watched) ?? {};
      if (to === 'leading' && context.clock.now() < at + attemptMs)
        context.count('ensureLeadership makes a node the leader');
    });
  }

  look(watched: WatchedNode, all: readonly WatchedNode[]): void {
    const { node, context } = watched;
    const { attempts } = node.ensureLeadership;
    if (attempts !== (this.#attempts.get(watched)?.count ?? 0))
      this.#attempts.set(watched, { count: attempts, at: context.clock.now() });
    const now = context.worldMs();
    const leads = all.some((other) => other.node.status === 'leading');
    if (leads || !context.isHealed() || !hasLiveMajority(all)) this.#leaderlessSince = undefined;
    else this.#leaderlessSince ??= now;
    const forMs = now - (this.#leaderlessSince ?? now);
    if (forMs > leaderlessMsMax) context.reportViolation(`leaders: no node has led for ${forMs} ms`);
  }

  unmetCondition({ context: { id } }: WatchedNode, members: readonly WatchedNode[]): string | undefined {
    for (const { node, context } of members) {
      const { lax, strict } = node.trackLeadership;
      if (strict.leader !== id) return `${context.id} sees ${strict.leader} as the leader, not ${id}`;
      // A candidate has the greatest number even if the other nodes refused it because they still supported the leader.
      if (lax.leader !== id && !isGreater(lax.ranges.at(-1)?.number, strict.ranges.at(-1)?.number))
        return `${context.id} sees ${lax.leader} in its lax view, but ${id} leads`;
    }
    return undefined;
  }
}

function isGreater(asked: CoordNum | undefined, led: CoordNum | undefined): boolean {
  if (asked === undefined || led === undefined) return false;
  return asked.counter === led.counter ? asked.node > led.node : asked.counter > led.counter;
}
