import { MemberChangeError, type NodeId, showText } from '../../contracts/index.ts';
import type { MemberChange } from '../../contracts/member-change.ts';
import type { Contacts } from '../runtime/contacts.ts';
import type { NodeParts } from '../runtime/node-parts.ts';
import type { Hold, MemberWaits } from './member-waits.ts';
import { NeededVoters } from './needed-voters.ts';
import type { Newcomers } from './newcomers.ts';

/** Resolves once this node has applied everything that was committed before the call. */
export type ReadLatest = (signal: AbortSignal | undefined) => Promise<void>;

/** A removal waits this many milliseconds for a needed voter that does not answer, and that may only be restarting. */
const silentMsMax = 60_000;

/** A call that has not begun its append. `isHeld` is true while it waits for a voter. */
interface Call {
  readonly ids: readonly NodeId[];
  isHeld: boolean;
}

const idsOf = (change: MemberChange): readonly NodeId[] => [
  ...('node' in change ? [change.node] : []),
  ...('member' in change ? [change.member.id] : []),
];

/**
 * Appends the changes of this node in the order of their calls, and holds a removal or a replacement back while it would leave the majority to an
 * advance voter. The log does not refuse that, because it counts such a voter like any other. If the needed voters are lost, even a forced change is
 * refused, because it would stop the log.
 *
 * A removal may be held for minutes. Calls about other nodes pass it meanwhile, because the removal of the awaited voter must get through.
 */
export class ChangeQueue {
  /** The changes that this node has appended, and has not applied yet. */
  readonly unapplied: Set<MemberChange> = new Set();
  readonly #calls = new Set<Call>();
  readonly #parts: NodeParts;
  readonly #readLatest: ReadLatest;
  readonly #newcomers: Newcomers;
  readonly #needed: NeededVoters;
  readonly #waits: MemberWaits;
  readonly #canJoin: (node: NodeId) => boolean;

  constructor(
    parts: NodeParts,
    readLatest: ReadLatest,
    contacts: Contacts,
    newcomers: Newcomers,
    waits: MemberWaits,
    canJoin: (node: NodeId) => boolean,
  ) {
    this.#parts = parts;
    this.#readLatest = readLatest;
    this.#newcomers = newcomers;
    this.#needed = new NeededVoters(parts.view, contacts, newcomers, this.unapplied);
    this.#waits = waits;
    this.#canJoin = canJoin;
  }

  /** Calls `append` once it is the turn of this change, and the change is safe. `wasHeld` is true if it has waited for a voter. */
  async inTurn(
    change: MemberChange,
    signal: AbortSignal | undefined,
    append: (wasHeld: boolean) => Promise<void>,
  ): Promise<void> {
    const { clock, view } = this.#parts;
    const [call, beganAt] = [{ ids: idsOf(change), isHeld: false }, clock.now()];
    const leaving = change.type === 'remove' || change.type === 'replace' ? change.node : undefined;
    this.#calls.add(call);
    try {
      if (leaving !== undefined) await this.#readLatest(signal);
      if (!this.#isNext(call)) await this.#waits.until(() => this.#isNext(call), signal, undefined, 'none');
      // The appends are not awaited here, so that the next call goes on as soon as this append has begun.
      if (leaving === undefined) return append(false);
      const needed = (): readonly NodeId[] =>
        view.isMember ? this.#needed.without(leaving, clock.now() - beganAt) : [];
      // Followers seldom hear from each other, so the members first get time to answer.
      const answersAt = clock.now() + view.settings.tuning.attemptMs;
      const isLost = (id: NodeId): boolean =>
        !this.#canJoin(id) && clock.now() >= (this.#newcomers.all.includes(id) ? answersAt : beganAt + silentMsMax);
      const isOver = (): boolean => needed().every(isLost);
      const members = (): readonly NodeId[] => view.window.members.map(({ id }) => id);
      call.isHeld = !isOver();
      while (!isOver()) await this.#waits.probeUntil(members, isOver, signal, holdFor(needed));
      if (needed().length > 0) throw stoppingChange(leaving, needed());
      return append(call.isHeld);
    } finally {
      this.#calls.delete(call);
      this.#waits.refresh();
    }
  }

  /** Returns true if each earlier call is held or waits behind a held one, and is about other nodes. */
  #isNext(call: Call): boolean {
    const heldIds = new Set<NodeId>();
    for (const each of this.#calls) {
      const isBehind = each.ids.some((id) => heldIds.has(id));
      if (each === call) return !isBehind;
      if (!each.isHeld && !isBehind) return false;
      for (const id of each.ids) heldIds.add(id);
    }
    return true;
  }
}

const showIds = (ids: readonly NodeId[]): string => ids.map((id) => showText(id)).join(', ');

/** Returns the wait of a change whose resulting majority needs these voters. */
export const holdFor = (awaited: () => readonly NodeId[]): Hold => ({
  awaited,
  goal: () => `an answer from ${showIds(awaited())}, which the majority will need`,
  wayOut: () => `to go on without ${showIds(awaited())}, remove it first`,
});

/** The usual text of this refusal advises `force`, which does not help here. */
function stoppingChange(node: NodeId, needed: readonly NodeId[]): MemberChangeError {
  const error = new MemberChangeError(node, 'noMajority');
  const { message, stack = '' } = error;
  error.message = `the change to member ${showText(node)} is refused: the majority would need ${showIds(needed)}, which does not answer or cannot catch up: start or remove it first`;
  error.stack = stack.replace(message, () => error.message);
  return error;
}
