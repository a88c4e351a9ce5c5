import { type MemberChange, MemberChangeError, type NodeId, showText } from '../../contracts/index.ts';
import type { MemberWaits } from './member-waits.ts';
import type { Newcomers } from './newcomers.ts';
import type { NodeParts } from './node-parts.ts';

export type Removal = Extract<MemberChange, { type: 'remove' | 'replace' }>;

/** Resolves once this node has applied everything that was committed before the call. */
export type ReadLatest = (signal: AbortSignal | undefined) => Promise<void>;

/** A removal waits this many milliseconds for a needed voter that does not answer, and that may only be restarting. */
const silentMsMax = 60_000;

export const isRemoval = (change: MemberChange): change is Removal =>
  change.type === 'remove' || change.type === 'replace';

const idsOf = (change: MemberChange): readonly NodeId[] => [
  ...('node' in change ? [change.node] : []),
  ...('member' in change ? [change.member.id] : []),
];

/**
 * Holds a removal or a replacement back while it would leave the majority to an early voter. The log does not refuse that, because it counts such a
 * voter like any other. If the needed voters are lost, even a forced change is refused, because it would stop the log.
 *
 * A removal first reads the latest log, and may then wait for minutes. Later calls keep their order during the read. During the wait, only those
 * about the same nodes do, because the call that removes the awaited voter must get through.
 */
export class Removals {
  /** The changes that this node has appended, and has not applied yet. */
  readonly unapplied: Set<MemberChange> = new Set();
  readonly #held = new Set<{ readonly ids: readonly NodeId[]; isReading: boolean }>();
  readonly #parts: NodeParts;
  readonly #readLatest: ReadLatest;
  readonly #newcomers: Newcomers;
  readonly #waits: MemberWaits;
  readonly #canJoin: (node: NodeId) => boolean;

  constructor(
    parts: NodeParts,
    readLatest: ReadLatest,
    newcomers: Newcomers,
    waits: MemberWaits,
    canJoin: (node: NodeId) => boolean,
  ) {
    this.#parts = parts;
    this.#readLatest = readLatest;
    this.#newcomers = newcomers;
    this.#waits = waits;
    this.#canJoin = canJoin;
  }

  /** Calls `append` once the removal is safe. `hasWaited` is true if that took more than the read. */
  async onceSafe(
    removal: Removal,
    signal: AbortSignal | undefined,
    append: (hasWaited: boolean) => Promise<void>,
  ): Promise<void> {
    const { clock, view } = this.#parts;
    const [held, beganAt] = [{ ids: idsOf(removal), isReading: true }, clock.now()];
    this.#held.add(held);
    try {
      await this.#readLatest(signal);
      held.isReading = false;
      const needed = (): readonly NodeId[] =>
        view.isMember ? this.#newcomers.neededWithout(removal.node, [...this.unapplied], clock.now() - beganAt) : [];
      // Followers seldom hear from each other, so the members first get time to answer.
      const answersAt = clock.now() + view.settings.tuning.attemptMs;
      const isLost = (id: NodeId): boolean =>
        !this.#canJoin(id) && clock.now() >= (this.#newcomers.all.includes(id) ? answersAt : beganAt + silentMsMax);
      const isOver = (): boolean => needed().every(isLost);
      const mustWait = !isOver();
      const members = (): readonly NodeId[] => view.window.members.map(({ id }) => id);
      const goal = (): string => `an answer from ${showIds(needed())}, which the majority will need`;
      while (!isOver()) await this.#waits.probeUntil(members, isOver, signal, goal);
      if (needed().length > 0) throw stoppingChange(removal.node, needed());
      // Not awaited here, so that later calls go on as soon as this one has begun its append.
      return append(mustWait);
    } finally {
      this.#held.delete(held);
      this.#waits.refresh();
    }
  }

  /** Returns a promise if this change must wait for removals that were called before it. */
  turnOf(change: MemberChange, signal: AbortSignal | undefined): Promise<void> | undefined {
    const [earlier, ids] = [[...this.#held], idsOf(change)];
    const isFree = (): boolean =>
      !earlier.some((each) => this.#held.has(each) && (each.isReading || each.ids.some((id) => ids.includes(id))));
    return isRemoval(change) || isFree() ? undefined : this.#waits.until(isFree, signal, undefined, 'none');
  }
}

const showIds = (ids: readonly NodeId[]): string => ids.map((id) => showText(id)).join(', ');

/** The usual text of this refusal advises `force`, which does not help here. */
function stoppingChange(node: NodeId, needed: readonly NodeId[]): MemberChangeError {
  const error = new MemberChangeError(node, 'noMajority');
  const { message, stack = '' } = error;
  error.message = `the change to member ${showText(node)} is refused: the majority would need ${showIds(needed)}, which does not answer or cannot catch up: start or remove it first`;
  error.stack = stack.replace(message, () => error.message);
  return error;
}
