import type { AppendEffect, AppendError, NodeId } from '../../contracts/index.ts';
import { AbortedError, OutdatedError } from '../../contracts/index.ts';
import { unlessAborted } from '../../plugin-kit/index.ts';
import type { NodeParts } from '../runtime/node-parts.ts';

/** Describes why these nodes make no progress, if that is known. */
type DescribeWait = (nodes: readonly NodeId[]) => string | undefined;

type ErrorOf = (effect: AppendEffect) => AppendError;

/** A wait for members before a change is made. A call that ends during such a wait has no effect. */
export interface Hold {
  awaited(): readonly NodeId[];
  /** Describes the wait, if nothing more is known about the awaited members. */
  goal(): string;
  /** What the caller can do instead of waiting. */
  wayOut(): string;
}

interface Waiter {
  readonly effect: AppendEffect;
  isMet(): boolean;
  resolve(): void;
  reject(error: unknown): void;
}

/** A call warns once it has waited for a member for this many milliseconds. */
const warnMs = 5_000;

/** The conditions for which the calls of `node.members` are waiting. */
export class MemberWaits {
  readonly #parts: NodeParts;
  readonly #describeWait: DescribeWait;
  readonly #waiters = new Set<Waiter>();
  readonly #holds = new Set<Hold>();
  #refusalOf: ErrorOf | undefined;

  constructor(parts: NodeParts, describeWait: DescribeWait) {
    this.#parts = parts;
    this.#describeWait = describeWait;
  }

  /** The members for which changes wait that have not been made yet. */
  get awaited(): readonly NodeId[] {
    return [...new Set([...this.#holds].flatMap((hold) => hold.awaited()))];
  }

  /** Repeatedly asks the nodes for their progress until the condition is met. A wait before the change is made has a `hold`. */
  async probeUntil(
    nodes: () => readonly NodeId[],
    isMet: () => boolean,
    signal: AbortSignal | undefined,
    hold?: Hold,
  ): Promise<void> {
    const { clock, view } = this.#parts;
    const describe = (): string | undefined =>
      hold === undefined
        ? this.#describeWait(nodes())
        : `${this.#describeWait(hold.awaited()) ?? hold.goal()}; ${hold.wayOut()}`;
    let cancel = (): void => {};
    let warnAt = clock.now() + warnMs;
    const probe = (): void => {
      const awaited = clock.now() >= warnAt ? describe() : undefined;
      if (awaited !== undefined) {
        warnAt = Number.POSITIVE_INFINITY;
        this.#parts.onTrouble({ type: 'warning', reason: `a change of the members waits for ${awaited}` });
      }
      for (const node of nodes()) this.#parts.feed({ type: 'probe', node });
      cancel = clock.after(view.settings.tuning.retransmitMs, probe);
    };
    if (!isMet()) probe();
    if (hold !== undefined) this.#holds.add(hold);
    try {
      await this.until(isMet, signal, describe, hold === undefined ? 'unknown' : 'none');
    } finally {
      if (hold !== undefined) this.#holds.delete(hold);
      cancel();
    }
  }

  async until(
    isMet: () => boolean,
    signal: AbortSignal | undefined,
    describe?: () => string | undefined,
    effect: AppendEffect = 'unknown',
  ): Promise<void> {
    if (isMet()) return;
    if (this.#refusalOf !== undefined) throw this.#refusalOf(effect);
    const { promise: met, resolve, reject } = Promise.withResolvers<void>();
    const waiter: Waiter = { effect, isMet, resolve, reject };
    this.#waiters.add(waiter);
    this.refresh();
    // A wait with a signal ends one microtask later. So each wait gets one, and calls resume in the order in which they began to wait.
    const given = signal ?? new AbortController().signal;
    try {
      await unlessAborted(met, given, (reason) => new AbortedError(effect, reason, undefined, describe?.()));
    } finally {
      this.#waiters.delete(waiter);
    }
  }

  /** Called when the node has processed inputs, because the condition of a waiting call may now be met. */
  refresh(): void {
    for (const waiter of this.#waiters) if (waiter.isMet()) waiter.resolve();
    const { outdated } = this.#parts.view;
    // Rejects the waiting calls if this node's code cannot apply the next entry, because the node then applies no further change of the members.
    if (outdated !== undefined) this.fail((effect) => new OutdatedError(effect, outdated.round, outdated.entryType));
  }

  /** Rejects every call that waits now or later, because the node has stopped or failed. */
  shut(refusalOf: ErrorOf): void {
    this.#refusalOf = refusalOf;
    this.fail(refusalOf);
  }

  /** Rejects every waiting call, because the node applies no further entries. */
  fail(errorOf: ErrorOf): void {
    for (const waiter of this.#waiters) waiter.reject(errorOf(waiter.effect));
  }
}
