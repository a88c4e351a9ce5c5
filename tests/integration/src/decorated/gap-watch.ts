// Gaps: after the faults, every gap is soon filled if a node can fill it. In the end, there are no gaps.

import type { DecorationWatch, WatchedNode } from './decoration-watch.ts';
import { hasLiveMajority } from './has-live-majority.ts';

/** The maximum time until a gap is filled, in ms. It is 64 times the delay of autofill, plus 4 s for the messages. */
const gapMsMax = 60 * 64 + 4_000;

interface Gap {
  /** The first round of the first gap; `undefined` if there is no gap. */
  from: number | undefined;
  since: number;
  filled: number;
}

/** Checks the gaps of each node. */
export class GapWatch implements DecorationWatch {
  readonly #gaps = new WeakMap<WatchedNode, Gap>();

  begin(watched: WatchedNode): void {
    const { node, context } = watched;
    const gap: Gap = { from: undefined, since: 0, filled: 0 };
    this.#gaps.set(watched, gap);
    node.on('gaps', ({ gaps: [first] }) => {
      if (gap.from === first?.from) return;
      gap.from = first?.from;
      gap.since = context.clock.now();
    });
  }

  look(watched: WatchedNode, all: readonly WatchedNode[]): void {
    const { node, context } = watched;
    const gap = this.#gaps.get(watched);
    if (gap === undefined) return;
    const now = context.clock.now();
    if (node.autofill.filled > gap.filled) context.count('a gap is filled', node.autofill.filled - gap.filled);
    gap.filled = node.autofill.filled;
    const isActive = node.participation.type === 'active' && node.status !== 'disoriented';
    const isMember = node.members.all.some(({ id }) => id === context.id);
    // Without a majority of the voters, no node can fill a gap.
    if (!context.isHealed() || !isActive || !isMember || !hasLiveMajority(all)) gap.since = now;
    if (gap.from !== undefined && now - gap.since > gapMsMax)
      context.reportViolation(`gaps: ${context.id} has had a gap at round ${gap.from} for ${now - gap.since} ms`);
  }

  unmetCondition(_: WatchedNode, members: readonly WatchedNode[]): string | undefined {
    const open = members.find((watched) => this.#gaps.get(watched)?.from !== undefined);
    return open && `${open.context.id} has a gap at round ${this.#gaps.get(open)?.from}`;
  }
}
