import type {
  AppendError,
  ChangeRefusal,
  Commit,
  Entry,
  ForcibleChangeOptions,
  Member,
  MemberChange,
  MemberChangeOptions,
  Members,
  NodeId,
  NodeInfo,
  RoundNum,
} from '../../contracts/index.ts';
import {
  AbortedError,
  cleanSetting,
  DisorientedError,
  ExiledError,
  InvalidError,
  MemberChangeError,
  OutdatedError,
  showText,
} from '../../contracts/index.ts';
import { memberChangeEntry } from '../../formats/system-entries.ts';
import { checkFields, cleanName, literalRemedy, lookAlikeOf, memberOf } from '../../plugin-kit/clean-names.ts';
import { checkNames, randomId, unlessAborted } from '../../plugin-kit/index.ts';
import { hasAnswers } from '../../protocol/index.ts';
import { CatchUpPasses } from '../../protocol/terms/catch-up-passes.ts';
import { outcomeOf } from '../append/append-once.ts';
import { checkedConcurrency, checkedMember, isNodeId } from '../base/checked-members.ts';
import { cleanAddress, knownIdOf } from '../base/node-names.ts';
import { addressHolder } from './address-holder.ts';
import type { Newcomers } from './newcomers.ts';
import type { NodeParts } from './node-parts.ts';

type DescribeWait = (nodes: readonly NodeId[]) => string | undefined;
type Append = (entry: Entry, options: MemberChangeOptions) => Promise<Commit<unknown>>;

/** A call warns once it has waited for a member for this many milliseconds. */
const warnMs = 5_000;

/** Changes the cluster's members and window size by appending log entries. */
export class ClusterMembers implements Members {
  readonly #parts: NodeParts;
  readonly #append: Append;
  readonly #newcomers: Newcomers;
  readonly #describeWait: DescribeWait;
  readonly #canJoin: (node: NodeId) => boolean;
  /** For each round in which a change of the members was applied during a call: the reason why it was refused, or `undefined` if it succeeded. */
  readonly #results = new Map<RoundNum, ChangeRefusal | undefined>();
  readonly #waiters = new Map<{ isMet(): boolean }, { resolve(): void; reject(error: unknown): void }>();
  /** The removals and replacements of this node that are under way. */
  readonly #removals = new Set<{ readonly node: NodeId }>();
  #calls = 0;
  #refusal: AppendError | undefined;

  /**
   * `describeWait` describes why these nodes make no progress, if that is known. `canJoin` returns true if a node is running,
   * and is able to get the state.
   */
  constructor(
    parts: NodeParts,
    append: Append,
    newcomers: Newcomers,
    describeWait: DescribeWait,
    canJoin: (node: NodeId) => boolean,
  ) {
    this.#newcomers = newcomers;
    this.#canJoin = canJoin;
    this.#describeWait = describeWait;
    this.#append = append;
    this.#parts = parts;
  }

  get all(): readonly Member[] {
    return this.#parts.view.window.members;
  }

  async add(member: Member | NodeId, options: ForcibleChangeOptions = {}): Promise<void> {
    const added = this.#newMember(member);
    checkedOptions('members.add', options);
    if (!this.#ids.includes(added.id)) this.#checkAddress(added, options);
    await this.#change({ type: 'add', member: added }, options);
  }

  async remove(node: NodeId, options: ForcibleChangeOptions = {}): Promise<void> {
    const change = (): MemberChange => ({ type: 'remove', ...this.#named(node, options) });
    await this.#changeAfterJoins(change, checkedOptions('members.remove', options));
  }

  async replace(node: NodeId, member: Member | NodeId, options: ForcibleChangeOptions = {}): Promise<void> {
    const added = this.#newMember(member, node);
    if (this.all.some(({ id }) => id === added.id)) {
      const remedy = 'pass a node that is not a member; a member that lost its disk rejoins by itself when it starts';
      throw new InvalidError('member.id', added.id, remedy);
    }
    const change = () => ({ type: 'replace', member: added, ...this.#named(node, options) }) as const;
    this.#checkAddress(added, checkedOptions('members.replace', options), change().node);
    await this.#changeAfterJoins(change, options);
  }

  async setAddress(node: NodeId, address: string | undefined, options: ForcibleChangeOptions = {}): Promise<void> {
    const { node: id } = this.#named(node, {});
    const { address: clean } = this.#withCleanAddress(checkedMember('member', { id, address }));
    checkedOptions('members.setAddress', options);
    if (clean !== undefined) this.#checkAddress({ id, address: clean }, options);
    await this.#change({ type: 'setAddress', node: id, address: clean }, options);
  }

  async promote(node: NodeId, options: ForcibleChangeOptions = {}): Promise<void> {
    const { signal } = checkedOptions('members.promote', options);
    const { node: id, force } = this.#named(node, options);
    if (!force) await this.#waitUntilCaughtUp(id, signal);
    // Calls `#named` again, because the log's record of the learner may have changed during the wait, for example if the learner has lost its disk.
    await this.#changeAfterJoins(() => ({ type: 'promote', ...this.#named(id, options) }), options);
  }

  async setConcurrency(rounds: number, options: MemberChangeOptions = {}): Promise<void> {
    const concurrency = checkedConcurrency('rounds', rounds);
    await this.#change({ type: 'setConcurrency', concurrency }, checkedOptions('setConcurrency', options));
  }

  /** Returns the id that the user means by `typed`: the id of a member as the log spells it, or else `typed` after cleaning. */
  idOf(typed: NodeId): NodeId {
    return this.#parts.options.literalNames ? typed : (knownIdOf(typed, this.#ids) ?? cleanSetting(typed));
  }

  /** Adds a member, or changes its address, without the checks for typing errors. */
  put(member: Member): Promise<void> {
    const { id: node, address } = member;
    return this.#change(this.#ids.includes(node) ? { type: 'setAddress', node, address } : { type: 'add', member }, {});
  }

  get #ids(): readonly NodeId[] {
    return this.all.map(({ id }) => id);
  }

  #newMember(given: Member | NodeId, replaced?: NodeId): Member {
    const member = checkedMember('member', memberOf(given));
    checkFields('member', given);
    if (this.#parts.options.literalNames || this.#ids.includes(member.id)) return this.#withCleanAddress(member);
    const id = cleanName('member.id', member.id);
    const staying = this.#ids.filter((each) => !isNodeId(replaced) || each !== this.idOf(replaced));
    const other = this.#ids.includes(id) ? undefined : lookAlikeOf(id, staying);
    if (other === undefined) return this.#withCleanAddress({ ...member, id });
    const problem = `is ${showText(member.id)}, but ${showText(other)} is already a member`;
    throw new InvalidError('member.id', id, `choose an id that differs more; ${literalRemedy}`, problem);
  }

  #checkAddress(node: NodeInfo, { force }: ForcibleChangeOptions, leaving?: NodeId): void {
    const holder = force ? undefined : addressHolder(this.#parts, node, leaving);
    if (holder !== undefined) throw new MemberChangeError(node.id, 'addressTaken', undefined, holder);
  }

  #withCleanAddress(member: Member): Member {
    const { id, address } = member;
    return address === undefined
      ? member
      : { ...member, address: cleanAddress(this.#parts.options.transport, id, address) };
  }

  #named(typed: NodeId, { force = false }: ForcibleChangeOptions): { node: NodeId; since: RoundNum; force: boolean } {
    if (!isNodeId(typed)) throw new InvalidError('node', typed, 'pass the id of a member');
    const node = this.idOf(typed);
    const fact = this.#parts.view.window.factOf(node);
    if (fact === undefined || !this.#ids.includes(node))
      throw new MemberChangeError(typed, 'notMember', lookAlikeOf(node, this.#ids));
    return { node, since: fact.since, force };
  }

  /**
   * Makes a change that the log refuses unless a majority of the resulting voters can vote. A new member counts only once it has caught up. So if the
   * change is refused while new members are still catching up, this method waits for them, and tries again.
   */
  async #changeAfterJoins(change: () => MemberChange, options: MemberChangeOptions): Promise<void> {
    const { window } = this.#parts.view;
    const unjoined = (): readonly NodeId[] => this.#ids.filter((id) => window.incarnationOf(id) === undefined);
    const joining = (): readonly NodeId[] => unjoined().filter(this.#canJoin);
    for (;;) {
      const before = unjoined().length;
      try {
        return await this.#changeWithMajority(change, options);
      } catch (error) {
        if (!(error instanceof MemberChangeError && error.refusal === 'noMajority')) throw error;
        await this.#probeUntil(joining, () => unjoined().length < before || joining().length === 0, options.signal);
        if (unjoined().length >= before) throw error;
      }
    }
  }

  /**
   * Makes a change once it cannot leave the majority to an early voter. The log does not refuse that, because it counts such a voter like any
   * other. If the needed voters cannot catch up, the change is refused. A forced one takes their votes back instead.
   */
  async #changeWithMajority(changeOf: () => MemberChange, options: ForcibleChangeOptions): Promise<void> {
    const { clock, view } = this.#parts;
    const change = changeOf();
    if (change.type !== 'remove' && change.type !== 'replace') return await this.#change(change, options);
    const [beganAt, hasWaited] = [clock.now(), this.#attemptTimer()];
    const needed = (): readonly NodeId[] => {
      if (!view.isMember) return this.#newcomers.isJoining ? [view.self.id] : [];
      return this.#newcomers.neededWithout(
        [change, ...this.#removals].map(({ node }) => node),
        clock.now() - beganAt,
      );
    };
    // Followers seldom hear from each other, so the members first get time to answer.
    const isOver = (): boolean => needed().length === 0 || (hasWaited() && !needed().some(this.#canJoin));
    while (!isOver()) await this.#probeUntil(() => this.#ids, isOver, options.signal);
    // In an outage, silence says nothing about single members, and the append reports the right error.
    const lost = this.#newcomers.hearsMajority ? this.all.filter(({ id }) => needed().includes(id)) : [];
    // A node that removes itself could not add the lost members again.
    if (lost.length > 0 && (!change.force || change.node === view.self.id))
      throw new MemberChangeError(change.node, 'noMajority');
    this.#removals.add(change);
    try {
      // A member that is removed and added again is a new one, without a vote.
      for (const { id } of lost) await this.#change({ type: 'remove', ...this.#named(id, options) }, options);
      await this.#change(changeOf(), options);
    } finally {
      this.#removals.delete(change);
      for (const member of lost) await this.#change({ type: 'add', member }, options);
    }
  }

  /** Returns a function that tells whether the time of one attempt has passed since this call. */
  #attemptTimer(): () => boolean {
    const { clock, view } = this.#parts;
    const end = clock.now() + view.settings.tuning.attemptMs;
    return () => clock.now() >= end;
  }

  async #change(change: MemberChange, { signal }: MemberChangeOptions): Promise<void> {
    this.#calls += 1;
    try {
      const entry = memberChangeEntry(change, randomId(this.#parts.options.random));
      const commit = await this.#append(entry, signal === undefined ? {} : { signal });
      await outcomeOf(commit, signal);
      await this.#waitUntil(() => this.#results.has(commit.round), signal);
      const refusal = this.#results.get(commit.round);
      if (refusal !== undefined) throw new MemberChangeError('node' in change ? change.node : undefined, refusal);
      // Waits until the change has taken effect. Polls the members meanwhile, because a node that does not lead may miss the
      // last commits before that. An early vote is part of the change, but the wait for it is limited, because an older release neither asks
      // for one nor grants one.
      const hasWaited = this.#attemptTimer();
      const isVoteDue = (): boolean => !hasWaited() && 'member' in change && this.#newcomers.isDue(change.member.id);
      await this.#probeUntil(
        () => this.all.map(({ id }) => id),
        () => this.#governs && !isVoteDue(),
        signal,
      );
      await this.#waitUntilKnown(signal);
    } finally {
      this.#calls -= 1;
      if (this.#calls === 0) this.#results.clear();
    }
  }

  /** True if the latest set of voters already decides the next round, and no further change of the voters is pending. */
  get #governs(): boolean {
    const { learner, window } = this.#parts.view;
    return !window.isChanging && (window.latest?.from ?? 0) <= learner.committed + 1;
  }

  /**
   * Waits until a node is nearly level and at most one window behind, or is no longer a member. The node must answer under the incarnation that is in
   * the log. A learner that has lost its disk cannot vote yet. If such a learner became a voter now, its vote might be needed to commit its
   * own `rejoin` entry.
   */
  async #waitUntilCaughtUp(node: NodeId, signal: AbortSignal | undefined): Promise<void> {
    const { clock, view } = this.#parts;
    const startedAt = clock.now();
    const isMember = (id: NodeId): boolean => this.all.some((member) => member.id === id);
    // A pass seems longer here than on the learner, because its end shows only in the answer to the next probe.
    const passes = new CatchUpPasses(4);
    const hasCaughtUp = (): boolean => {
      // Stops waiting if either node is no longer a member. For a removed learner, the caller gets the error when it tries the promotion.
      if (node === view.self.id || !isMember(node) || !isMember(view.self.id)) return true;
      const { committed = 0, proven } = view.peers.get(node) ?? {};
      const isProven = proven !== undefined && proven.incarnation === view.window.incarnationOf(node);
      const behind = view.learner.committed - committed;
      if (!isProven || proven.at < startedAt || behind > view.window.concurrency) return false;
      return passes.isOver(committed, view.learner.committed, clock.now(), view.settings.tuning);
    };
    await this.#probeUntil(() => [node], hasCaughtUp, signal, `the learner ${showText(node)} to catch up`);
    // Throws if this node was removed, because the wait has then ended without checking the learner. The node may still vote in open rounds, so its
    // append of the promotion could otherwise succeed.
    if (!isMember(view.self.id)) throw new ExiledError('none');
  }

  /**
   * Waits until a majority of the current voters has stored every entry before the first round that these voters decide. From then on, the cluster
   * does not need a removed node, even after a crash.
   */
  async #waitUntilKnown(signal: AbortSignal | undefined): Promise<void> {
    const { view } = this.#parts;
    const { peers, self, window } = view;
    // Always reads the current voters, because another change may remove voters while this call is waiting.
    const voters = (): readonly NodeInfo[] => window.latest?.members ?? [];
    const isKnown = (): boolean => {
      const last = (window.latest?.from ?? 1) - 1;
      return hasAnswers(voters(), (id) => (id === self.id ? view.stored : (peers.get(id)?.stored ?? 0)) >= last);
    };
    await this.#probeUntil(() => voters().map(({ id }) => id), isKnown, signal);
  }

  /** Repeatedly asks the nodes for their progress until the condition is met. `goal` describes the wait if no better cause is known. */
  async #probeUntil(
    nodes: () => readonly NodeId[],
    isMet: () => boolean,
    signal: AbortSignal | undefined,
    goal?: string,
  ): Promise<void> {
    const { clock, view } = this.#parts;
    const describe = (): string | undefined => this.#describeWait(nodes()) ?? goal;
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
      await this.#waitUntil(isMet, signal, describe);
    } finally {
      cancel();
    }
  }

  async #waitUntil(
    isMet: () => boolean,
    signal: AbortSignal | undefined,
    describe?: () => string | undefined,
  ): Promise<void> {
    if (isMet()) return;
    if (this.#refusal !== undefined) throw this.#refusal;
    const condition = { isMet };
    const met = new Promise<void>((resolve, reject) => this.#waiters.set(condition, { resolve, reject }));
    this.refresh();
    try {
      await unlessAborted(met, signal, (reason) => new AbortedError('unknown', reason, undefined, describe?.()));
    } finally {
      this.#waiters.delete(condition);
    }
  }

  /** Called when a `members` entry has been applied. */
  applied(round: RoundNum, refusal: ChangeRefusal | undefined): void {
    if (this.#calls > 0) this.#results.set(round, refusal);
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

function checkedOptions<Options extends ForcibleChangeOptions>(where: string, options: Options): Options {
  checkNames(where, options, ['signal', 'force']);
  const { force, signal } = options;
  if (force !== undefined && typeof force !== 'boolean') throw new InvalidError('force', force, 'pass true or false');
  if (signal !== undefined && !(signal instanceof AbortSignal))
    throw new InvalidError('signal', signal, 'pass an AbortSignal');
  return options;
}
