import type { AppendFunction, ApplyContext, Member, NodeId, RoundNum } from '../../contracts/index.ts';
import type { AnyState } from '../../formats/frozen-state.ts';
import { endWithin } from '../../plugin-kit/index.ts';
import type { NodeCore } from '../node-core.ts';
import { type EarlyState, initiallyNamed, type NamedCluster, namedBy } from './early-founders.ts';

const followers = new WeakMap<NodeCore, EarlyMembers>();

/** Returns the `EarlyMembers` of a node; `undefined` if the node has the `members` option. */
export function earlyMembersOf(core: NodeCore): EarlyMembers | undefined {
  return followers.get(core);
}

/**
 * Keeps the membership in step with a state of the early release, whose `cluster()` and `concurrency()` can change during an `apply`.
 *
 * Such a change has no effect by itself. The leader appends a membership entry for it, as `node.members` does. The two
 * methods may depend on constants that differ between nodes, or between a run and its replay. So nodes that took the members
 * directly from them could disagree on the voters (rule P9).
 */
export class EarlyMembers {
  readonly #core: NodeCore;
  /** The members that entries have changed; `undefined` for a removed one. The log must follow the state for these ids only. */
  readonly #wanted = new Map<NodeId, Member | undefined>();
  #concurrency: number | undefined;
  /** The state that was examined last, and its last valid results. */
  #state: AnyState | undefined;
  #named: NamedCluster | undefined;
  /** The last round in which the result of `cluster()` or `concurrency()` changed. */
  #changedIn: RoundNum = 0;
  #isBusy = false;
  #cancelPause = (): void => {};
  readonly #waiters = new Set<() => void>();

  /** Follows the state of this node from now on. */
  static install(core: NodeCore): void {
    followers.set(core, new EarlyMembers(core));
  }

  private constructor(core: NodeCore) {
    this.#core = core;
    // The initial state contains no earlier changes, so it need not be examined.
    if (core.applier.round === 0) this.#state = core.applier.state;
    core.applier.applyTo = (state, entry, context) => this.#apply(state, entry, context);
    for (const type of ['apply', 'statusChange', 'install'] as const) core.hub.on(type, () => this.#schedule());
    core.stopHooks.listeners.add(this.#end);
  }

  /** The members of the log, with the changes that it still lacks. Before the founding, the founders. */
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

  /** Wraps `append`. If an entry changes the members, its `applied()` waits for the log to follow, for at most `tuning.attemptMs`. */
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
    // Reads the results again before each entry. If they have changed between two entries, the cause is an edited constant, which must be ignored.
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

  /** Returns the results of the state. If they are invalid, returns the last valid ones. */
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
   * Finds the pending changes in a state from a snapshot, which may have been taken before the leader appended them. If a result differs from
   * both the founding and the initial state, an entry must have changed it.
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

  /** Returns the call that brings the log one step closer to the state; `undefined` if the log lacks nothing. */
  #nextChange(): (() => Promise<void>) | undefined {
    const { contacts, members, options, replica } = this.#core;
    const wanted = byId(this.members);
    const ids = differingIds(members.all, [...wanted.values()]);
    const rounds = this.#concurrency ?? replica.view.window.concurrency;
    if (rounds !== replica.view.window.concurrency) return () => members.setConcurrency(rounds);
    const member = ids.map((id) => wanted.get(id)).find((each) => each !== undefined);
    if (member !== undefined) return () => members.put(member);
    // Removes silent members first, so that a running majority remains after each step. Removes this node last, because it appends the changes.
    const silentMsOf = (id: NodeId): number => (id === options.id ? -1 : contacts.silentMsOf([id]));
    const [removed] = ids.toSorted((a, b) => silentMsOf(b) - silentMsOf(a));
    return removed === undefined ? undefined : () => members.remove(removed, { force: true });
  }

  #schedule(): void {
    const isQuiet =
      this.#wanted.size === 0 && this.#concurrency === undefined && this.#core.applier.state === this.#state;
    if (this.#isBusy || isQuiet) return;
    this.#isBusy = true;
    // Deferred, because the log's members follow only after a slice of entries has been applied.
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

  /** Tries again later, because a change has failed or lost to another one. */
  #pause(): void {
    const { options, stopHooks } = this.#core;
    // The node removes its stop listeners when it begins to stop.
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
