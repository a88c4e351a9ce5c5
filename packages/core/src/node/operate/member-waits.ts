import type { AppendEffect, AppendError, NodeId } from '../../contracts/index.ts';
import { AbortedError, DisorientedError, OutdatedError } from '../../contracts/index.ts';
import { unlessAborted } from '../../plugin-kit/index.ts';
import type { NodeParts } from './node-parts.ts';

/** Describes why these nodes make no progress, if that is known. */
type DescribeWait = (nodes: readonly NodeId[]) => string | undefined;

/** A call warns once it has waited for a member for this many milliseconds. */
const warnMs = 5_000;

/** The conditions for which the calls of `node.members` are waiting. */
export class MemberWaits {
  readonly #parts: NodeParts;
  readonly #describeWait: DescribeWait;
  readonly #waiters = new Map<{ isMet(): boolean }, { resolve(): void; reject(error: unknown): void }>();
  #refusal: AppendError | undefined;

  constructor(parts: NodeParts, describeWait: DescribeWait) {
    this.#parts = parts;
    this.#describeWait = describeWait;
  }

  /** Repeatedly asks the nodes for their progress until the condition is met. A wait before the append has a `goal`, which describes it. */
  async probeUntil(
    nodes: () => readonly NodeId[],
    isMet: () => boolean,
    signal: AbortSignal | undefined,
    goal?: () => string,
  ): Promise<void> {
    const { clock, view } = this.#parts;
    const describe = (): string | undefined => this.#describeWait(nodes()) ?? goal?.();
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
    try {
      await this.until(isMet, signal, describe, goal === undefined ? 'unknown' : 'none');
    } finally {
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
    if (this.#refusal !== undefined) throw this.#refusal;
    const condition = { isMet };
    const met = new Promise<void>((resolve, reject) => this.#waiters.set(condition, { resolve, reject }));
    this.refresh();
    // A wait with a signal ends one microtask later. So each wait gets one, and calls resume in the order in which they began to wait.
    const given = signal ?? new AbortController().signal;
    try {
      await unlessAborted(met, given, (reason) => new AbortedError(effect, reason, undefined, describe?.()));
    } finally {
      this.#waiters.delete(condition);
    }
  }

  /** Called when the node has processed inputs, because the condition of a waiting call may now be met. */
  refresh(): void {
    for (const [condition, waiter] of this.#waiters) if (condition.isMet()) waiter.resolve();
    const { outdated } = this.#parts.view;
    // Rejects the waiting calls if this node's code cannot apply the next entry, because the node then applies no further change of the members.
    if (outdated !== undefined && this.#waiters.size > 0)
      this.fail(new OutdatedError('unknown', outdated.round, outdated.entryType));
  }

  /** Rejects every call that waits now or later, because the node has stopped or failed. */
  shut(refusal: AppendError): void {
    this.#refusal = refusal;
    this.fail(refusal);
  }

  /** Rejects every waiting call, because the node applies no further entries. */
  fail(error: unknown = new DisorientedError('unknown')): void {
    for (const waiter of this.#waiters.values()) waiter.reject(error);
  }
}
