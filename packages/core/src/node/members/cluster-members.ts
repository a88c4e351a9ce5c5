import type {
  ChangeRefusal,
  Commit,
  ForcibleChangeOptions,
  Member,
  MemberChangeOptions,
  Members,
  NodeId,
  NodeInfo,
  RoundNum,
} from '../../contracts/index.ts';
import { cleanSetting, ExiledError, InvalidError, MemberChangeError, showText } from '../../contracts/index.ts';
import type { MemberChange } from '../../contracts/member-change.ts';
import type { Entry } from '../../contracts/message.ts';
import { memberChangeEntry } from '../../formats/system-entries.ts';
import { checkFields, cleanName, literalRemedy, lookAlikeOf, memberOf } from '../../internal/clean-names.ts';
import { checkNames, randomId } from '../../plugin-kit/index.ts';
import { CatchUpPasses } from '../../protocol/terms/catch-up-passes.ts';
import { hasAnswers } from '../../protocol/terms/quorum.ts';
import { outcomeOf } from '../append/append-once.ts';
import { checkedConcurrency, checkedMember, isNodeId } from '../runtime/checked-members.ts';
import type { Contacts } from '../runtime/contacts.ts';
import { cleanAddress, knownIdOf } from '../runtime/node-names.ts';
import type { NodeParts } from '../runtime/node-parts.ts';
import { addressHolder } from './address-holder.ts';
import { ChangeQueue, holdFor, type ReadLatest } from './change-queue.ts';
import type { MemberWaits } from './member-waits.ts';
import type { Newcomers } from './newcomers.ts';

type Append = (entry: Entry, options: MemberChangeOptions) => Promise<Commit<unknown>>;

/** Changes the cluster's members and window size by appending log entries. */
export class ClusterMembers implements Members {
  readonly #parts: NodeParts;
  readonly #append: Append;
  readonly #queue: ChangeQueue;
  readonly #newcomers: Newcomers;
  readonly #waits: MemberWaits;
  readonly #canJoin: (node: NodeId) => boolean;
  /** For each round in which a change of the members was applied during a call: the reason why it was refused, or `undefined` if it succeeded. */
  readonly #results = new Map<RoundNum, ChangeRefusal | undefined>();
  #calls = 0;

  /** `canJoin` returns true if a node is running, and is able to get the state. */
  constructor(
    parts: NodeParts,
    append: Append,
    readLatest: ReadLatest,
    contacts: Contacts,
    newcomers: Newcomers,
    waits: MemberWaits,
    canJoin: (node: NodeId) => boolean,
  ) {
    this.#queue = new ChangeQueue(parts, readLatest, contacts, newcomers, waits, canJoin);
    this.#newcomers = newcomers;
    this.#canJoin = canJoin;
    this.#waits = waits;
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
   * Makes a change that the log refuses unless a majority of the resulting voters has an incarnation in the log. A new member without an advance vote
   * gets its incarnation recorded only once it has caught up. So if the change is refused while such members are catching up, this method waits for
   * them, and tries again. A member with an advance vote satisfies the log, so `ChangeQueue` waits for that one.
   */
  async #changeAfterJoins(change: () => MemberChange, options: MemberChangeOptions): Promise<void> {
    const { window } = this.#parts.view;
    const unjoined = (): readonly NodeId[] => this.#ids.filter((id) => window.incarnationOf(id) === undefined);
    const joining = (): readonly NodeId[] => unjoined().filter(this.#canJoin);
    for (;;) {
      const before = unjoined().length;
      try {
        return await this.#change(change(), options, change);
      } catch (error) {
        if (!(error instanceof MemberChangeError && error.refusal === 'noMajority')) throw error;
        await this.#waits.probeUntil(
          joining,
          () => unjoined().length < before || joining().length === 0,
          options.signal,
          holdFor(joining),
        );
        if (unjoined().length >= before) throw error;
      }
    }
  }

  /** `renewed` returns the change with the log's current record of its node, which may differ after a long wait. */
  #change(change: MemberChange, { signal }: MemberChangeOptions, renewed = () => change): Promise<void> {
    return this.#queue.inTurn(change, signal, (wasHeld) => this.#commit(wasHeld ? renewed() : change, signal));
  }

  async #commit(change: MemberChange, signal: AbortSignal | undefined): Promise<void> {
    const { clock, view } = this.#parts;
    this.#calls += 1;
    this.#queue.unapplied.add(change);
    try {
      const entry = memberChangeEntry(change, randomId(this.#parts.options.random));
      const commit = await this.#append(entry, signal === undefined ? {} : { signal });
      await outcomeOf(commit, signal);
      await this.#waits.until(() => this.#results.has(commit.round), signal);
      this.#queue.unapplied.delete(change);
      const refusal = this.#results.get(commit.round);
      if (refusal !== undefined) throw new MemberChangeError('node' in change ? change.node : undefined, refusal);
      // Waits until the change has taken effect. Polls the members meanwhile, because a node that does not lead may miss the
      // last commits before that. An advance vote is part of the change, but the wait for it is limited, because the new member may
      // stop before it asks for one.
      const voteEnd = clock.now() + view.settings.tuning.attemptMs;
      const isVoteDue = (): boolean =>
        clock.now() < voteEnd && 'member' in change && this.#newcomers.isDue(change.member.id);
      await this.#waits.probeUntil(
        () => this.all.map(({ id }) => id),
        () => this.#governs && !isVoteDue(),
        signal,
      );
      await this.#waitUntilKnown(signal);
    } finally {
      this.#queue.unapplied.delete(change);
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
    const awaited = (): readonly NodeId[] => [node];
    await this.#waits.probeUntil(awaited, hasCaughtUp, signal, {
      awaited,
      goal: () => `the learner ${showText(node)} to catch up: it ${this.#newcomers.conditionOf(node)}`,
      wayOut: () => 'its own health() says what it needs',
    });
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
    await this.#waits.probeUntil(() => voters().map(({ id }) => id), isKnown, signal);
  }

  /** Called when a `members` entry has been applied. */
  applied(round: RoundNum, refusal: ChangeRefusal | undefined): void {
    if (this.#calls > 0) this.#results.set(round, refusal);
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
