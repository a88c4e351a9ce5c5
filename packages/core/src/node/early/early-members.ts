import type { AppendFunction, ApplyContext, Member, NodeId, RoundNum } from '../../contracts/index.ts';
import type { AnyState } from '../../formats/frozen-state.ts';
import { endWithin } from '../../plugin-kit/index.ts';
import type { NodeCore } from '../node-core.ts';
import { type EarlyState, initiallyNamed, type NamedCluster, namedBy } from './early-founders.ts';

/** A removal is planned again after this many milliseconds. It may be waiting for a new member that the state no longer wants. */
const removalMsMax = 60_000;

const followers = new WeakMap<NodeCore, EarlyMembers>();

/** Returns the `EarlyMembers` of a node; `undefined` if the node has the `members` option. */
export function earlyMembersOf(core: NodeCore): EarlyMembers | undefined {
  return followers.get(core);
}

/**
 * Supports a state that was written for the early release. Such a state defines the members and the window size through its methods `cluster()` and
 * `concurrency()`, whose results can change during an `apply`.
 *
 * A change of these results has no effect by itself. The leader appends a membership entry for it, as `node.members` does. The
 * two methods may depend on constants that differ between nodes, or between a run and its replay. So nodes that took the
 * members directly from them could disagree on the voters (rule P9).
 */
export class EarlyMembers {
  readonly #core: NodeCore;
  /**
   * The members that applied entries have added to or changed in `state.cluster()`; `undefined` for a removed one. The leader appends membership
   * entries for these ids only.
   */
  readonly #wanted = new Map<NodeId, Member | undefined>();
  #concurrency: number | undefined;
  /** The state that `#examine` has seen last, and the last valid results of its `cluster()` and `concurrency()`. */
  #state: AnyState | undefined;
  #named: NamedCluster | undefined;
  /** The last round in which the result of `cluster()` or `concurrency()` changed. */
  #changedIn: RoundNum = 0;
  #isBusy = false;
  #cancelPause = (): void => {};
  readonly #waiters = new Set<() => void>();

  /** Creates the instance for this node. From now on, it watches `cluster()` and `concurrency()` of the node's state. */
  static install(core: NodeCore): void {
    followers.set(core, new EarlyMembers(core));
  }

  private constructor(core: NodeCore) {
    this.#core = core;
    // No entry has changed the initial state, so `#examine` need not search it for changes of the members.
    if (core.applier.round === 0) this.#state = core.applier.state;
    core.applier.applyTo = (state, entry, context) => this.#apply(state, entry, context);
    for (const type of ['apply', 'statusChange', 'install'] as const) core.hub.on(type, () => this.#schedule());
    core.stopHooks.listeners.add(this.#end);
  }

  /**
   * The members that the log records, plus the changes of `state.cluster()` that no membership entry has recorded yet. Until the cluster is founded,
   * the founders take the place of the log's members.
   */
  get members(): readonly Member[] {
    this.#examine();
    const { members, options, replica } = this.#core;
    const all = byId(replica.view.founding === undefined ? options.members : members.all);
    for (const [typed, member] of this.#wanted) {
      const id = members.idOf(typed) || typed;
      if (member === undefined) all.delete(id);
      else all.set(id, { ...member, id });
    }
    return [...all.values()];
  }

  /**
   * Wraps `append`, so that `commit.applied()` also waits for a change of the members. If the entry changes what `state.cluster()` or
   * `state.concurrency()` returns, the leader records that change with further entries. `applied()` resolves once this node has applied those too,
   * but waits for them for at most `tuning.attemptMs`.
   */
  around(append: AppendFunction): AppendFunction {
    return async (entry, options) => {
      const commit = await append(entry, options);
      const applied = async (): Promise<unknown> => {
        const outcome = await commit.applied();
        if (this.#changedIn >= commit.round && this.#nextChange() !== undefined) await this.#followed();
        return outcome;
      };
      return { round: commit.round, applied };
    };
  }

  #followed(): Promise<boolean> {
    const { clock, tuning } = this.#core.options;
    return endWithin(clock, tuning.attemptMs, new Promise<void>((resolve) => this.#waiters.add(resolve)));
  }

  #release(): void {
    for (const resolve of this.#waiters) resolve();
    this.#waiters.clear();
  }

  #apply(state: AnyState, entry: never, context: ApplyContext<never>): unknown {
    this.#examine();
    // Calls `cluster()` and `concurrency()` both before and after the entry, so that only changes by the entry count. A change between two entries
    // comes from an edited constant, and must be ignored.
    const before = this.#read(state);
    const outcome = state.apply(entry, context);
    const after = this.#read(state, (error) => {
      this.#core.emit({ type: 'hookError', hook: 'state.cluster, state.concurrency', error });
    });
    if (before === undefined || after === undefined) return outcome;
    const ids = differingIds(before.members, after.members);
    const isResized = before.concurrency !== after.concurrency;
    if (ids.length > 0 || isResized) this.#changedIn = context.round;
    this.#want(after, ids, isResized);
    return outcome;
  }

  /** Returns what the state's `cluster()` and `concurrency()` report. If they throw or report something invalid, returns their last valid results. */
  #read(state: AnyState, onError?: (error: unknown) => void): NamedCluster | undefined {
    try {
      this.#named = namedBy(state as unknown as EarlyState);
    } catch (error) {
      onError?.(error);
    }
    return this.#named;
  }

  #want({ members, concurrency }: NamedCluster, ids: readonly NodeId[], isResized: boolean): void {
    for (const id of ids) this.#wanted.set(id, byId(members).get(id));
    if (isResized) this.#concurrency = concurrency;
  }

  /**
   * Examines a state that comes from a snapshot. An entry may have changed `cluster()` or `concurrency()` before the snapshot was taken, and the
   * leader may not have appended that change yet. If a value differs from both the cluster's founding configuration and a new initial state, an entry
   * must have changed it, so it is recorded as wanted.
   */
  #examine(): void {
    const { applier, options, replica } = this.#core;
    const { founding } = replica.view;
    if (applier.state === this.#state || applier.state === undefined || founding === undefined) return;
    this.#state = applier.state;
    const named = this.#read(applier.state);
    if (named === undefined) return;
    this.#want(named, [...this.#wanted.keys()], this.#concurrency !== undefined);
    const ids = differingIds(founding.members, named.members);
    const isResized = named.concurrency !== undefined && named.concurrency !== founding.concurrency;
    const initial = ids.length > 0 || isResized ? initiallyNamed(options.state) : undefined;
    if (initial === undefined) return;
    const changed = differingIds(initial.members, named.members).filter((id) => ids.includes(id));
    this.#want(named, changed, isResized && initial.concurrency !== named.concurrency);
  }

  /**
   * Returns a function that appends the next change of the members or the window size that the state wants; `undefined` if the log has all of them.
   */
  #nextChange(): (() => Promise<void>) | undefined {
    const { contacts, members, newcomers, options, replica } = this.#core;
    const wanted = byId(this.members);
    const ids = differingIds(members.all, [...wanted.values()]);
    const rounds = this.#concurrency ?? replica.view.window.concurrency;
    if (rounds !== replica.view.window.concurrency) return () => members.setConcurrency(rounds);
    const member = ids.map((id) => wanted.get(id)).find((each) => each !== undefined);
    if (member !== undefined) return () => members.put(member);
    // Removes new and silent members first, so that a running majority remains after each step. Removes this node last, because it appends the
    // changes.
    const silentMsOf = (id: NodeId): number => (id === options.id ? -1 : contacts.silentMsOf([id]));
    const sorted = ids.toSorted((a, b) => silentMsOf(b) - silentMsOf(a));
    const removed = sorted.find((id) => newcomers.isAdvanceVoter(id)) ?? sorted[0];
    return removed === undefined ? undefined : () => this.#remove(removed);
  }

  #remove(id: NodeId): Promise<void> {
    const aborting = new AbortController();
    const cancel = this.#core.options.clock.after(removalMsMax, () => aborting.abort());
    return this.#core.members.remove(id, { force: true, signal: aborting.signal }).finally(cancel);
  }

  #schedule(): void {
    const isQuiet =
      this.#wanted.size === 0 && this.#concurrency === undefined && this.#core.applier.state === this.#state;
    if (this.#isBusy || isQuiet) return;
    this.#isBusy = true;
    // Deferred, because this may run in the middle of a slice of entries, and the replica updates its members only after the whole slice.
    Promise.resolve()
      .then(() => this.#follow())
      .catch(() => this.#pause());
  }

  async #follow(): Promise<void> {
    const core = this.#core;
    let change = this.#nextChange();
    for (; change !== undefined && core.status === 'leading'; change = this.#nextChange()) await change();
    this.#isBusy = false;
    if (change === undefined) this.#release();
  }

  /** Tries again later, because a change of the members has failed, for example because another change came first. */
  #pause(): void {
    const { options, stopHooks } = this.#core;
    // Sets no timer if the node is stopping. The node removes its stop listeners when it begins to stop, so a missing `#end` shows that.
    if (!stopHooks.listeners.has(this.#end)) return;
    this.#cancelPause = options.clock.after(options.tuning.retransmitMsMax, () => {
      this.#isBusy = false;
      this.#schedule();
    });
  }

  readonly #end = (): void => {
    this.#cancelPause();
    this.#release();
  };
}

function byId(members: readonly Member[]): Map<NodeId, Member> {
  return new Map(members.map((member) => [member.id, member]));
}

/** Returns the ids that only one list has, or that have different addresses. */
function differingIds(a: readonly Member[], b: readonly Member[]): readonly NodeId[] {
  const rest = byId(a);
  const ids: NodeId[] = [];
  for (const { id, address } of b) {
    if (!rest.has(id) || rest.get(id)?.address !== address) ids.push(id);
    rest.delete(id);
  }
  return [...ids, ...rest.keys()];
}
