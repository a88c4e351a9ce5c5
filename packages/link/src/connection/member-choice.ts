import type { NodeId, NodeInfo, Random, RoundNum } from '@paxakos/core/contracts';
import type { MemberMessage } from '../wire/member-message.ts';

/** A member counts as gone if it has not answered a probe for this many ticks. */
const silentTicksMax = 3;
/** A member counts as stuck if it completes no call for this many ticks. The limit doubles after each move, until a call completes. */
const stuckLimitTicksMin = 4;
const stuckLimitTicksMax = 16;
/**
 * On a slow cluster, the two limits above grow. A member then counts as gone only after this many round trips, and as stuck
 * only after the time of this many calls.
 */
const paceFactor = 2;

/**
 * Chooses the member that a client uses. The client looks for another member if the current one is silent, completes no calls, no longer serves, or
 * lags behind the others. It then sends the others a `hello`, and moves to the first one that answers, serves clients, and does not lag.
 *
 * Time is counted in ticks, so a client whose process was paused does not mistake the pause for silence of its member. The choice only affects
 * timing, because every request is safe on every member.
 */
export class MemberChoice {
  #given: readonly NodeInfo[];
  readonly #random: Random;
  readonly #learns: boolean;
  /** The members from the options, and those from the latest list that a member has sent. */
  #members: readonly NodeInfo[];
  /** The latest list of members that a member has sent, and the round which that member had applied. */
  #listed: { readonly members: readonly NodeInfo[]; readonly round: RoundNum } | undefined;
  #witnessIndex = 0;
  /** The number of ticks since the first probe that has no answer; `undefined` if the member has answered. */
  #silentTicks: number | undefined;
  #stuckTicks = 0;
  #tripTicks = 0;
  #callTicks = 0;
  #stuckLimitTicks = stuckLimitTicksMin;
  /** A round that a member had applied some time ago. The current member should have reached it by now. */
  #expected: RoundNum = 0;
  /** The next value of `#expected`. On a slow cluster, it takes effect only after `#dueTicks` ticks, which is the time of one call. */
  #nextExpected: RoundNum = 0;
  #dueTicks = 0;
  #isUnfit = false;
  /** If true, the client also moves to a member that does not serve clients, provided that the node lists itself as a member. */
  acceptsUnfit = false;
  current: NodeInfo | undefined;
  /** The last timestamp that the current member has sent. Requests echo it, so that the member can refuse old copies of an append. */
  stamp = 0;
  /** The greatest round that any member has reported. */
  round: RoundNum = 0;

  constructor(members: readonly NodeInfo[], random: Random, learns = true) {
    this.#learns = learns;
    this.#given = members;
    this.#members = members;
    this.#random = random;
  }

  get members(): readonly NodeInfo[] {
    return this.#members;
  }

  get ids(): readonly NodeId[] {
    return this.#members.map(({ id }) => id);
  }

  /** The ids of the current members. Unlike `ids`, this omits members from the options that have left the cluster. */
  get memberIds(): readonly NodeId[] {
    return (this.#listed?.members ?? this.#members).map(({ id }) => id);
  }

  /** True if the current member has not answered for a while. */
  get isGone(): boolean {
    return (this.#silentTicks ?? 0) >= Math.max(silentTicksMax, this.#tripTicks * paceFactor);
  }

  get #isStuck(): boolean {
    return this.#stuckTicks >= Math.max(this.#stuckLimitTicks, this.#callTicks * paceFactor);
  }

  memberOf(id: NodeId): NodeInfo | undefined {
    return this.#members.find((member) => member.id === id);
  }

  /**
   * Returns true if the client may leave a working member for the member `id`. If the option `members` lists only some members, the client does not
   * leave a listed member for an unlisted one.
   */
  mayPrefer(id: NodeId): boolean {
    const isGiven = (wanted: NodeId | undefined): boolean => this.#given.some((member) => member.id === wanted);
    return id !== this.current?.id && this.memberOf(id) !== undefined && (isGiven(id) || !isGiven(this.current?.id));
  }

  /** Moves from a working member to the member `id`, which has just sent `stamp`. */
  prefer(id: NodeId, stamp: number): void {
    this.current = this.memberOf(id);
    this.stamp = stamp;
    this.#silentTicks = undefined;
  }

  /** Replaces the members from the options by the same members with another spelling of their ids. Called only before any member has answered. */
  respell(members: readonly NodeInfo[]): void {
    this.#given = members;
    this.#members = members;
  }

  /** Forgets the rounds of a cluster that has been replaced. */
  reset(): void {
    this.current = undefined;
    this.round = 0;
    this.#expected = 0;
    this.#nextExpected = 0;
    this.#listed = undefined;
  }

  /** True if the client should look for another member. */
  get isSearching(): boolean {
    return this.current === undefined || this.#isUnfit || this.isGone || this.#isStuck;
  }

  get isAwaitingAnswer(): boolean {
    return this.#silentTicks !== undefined;
  }

  /** Returns the other members. The first one is random, so that clients spread over the members. */
  others(): readonly NodeInfo[] {
    const others = this.#members.filter(({ id }) => id !== this.current?.id);
    const first = Math.floor(this.#random() * others.length);
    return [...others.slice(first), ...others.slice(0, first)];
  }

  /** Returns the next member to ask for its round, in round-robin order. If the current member stays behind that round, it is probably cut off. */
  nextWitness(): NodeInfo | undefined {
    const others = this.#members.filter(({ id }) => id !== this.current?.id);
    const isFast = this.#callTicks < 1;
    if (isFast || this.#dueTicks <= 0) {
      this.#expected = isFast ? this.round : this.#nextExpected;
      this.#nextExpected = this.round;
      this.#dueTicks = this.#callTicks;
    }
    this.#witnessIndex += 1;
    // If there is no other member, the current one is asked, because its answer lists new members.
    return others[this.#witnessIndex % others.length] ?? this.current;
  }

  /**
   * Advances the counters that detect a silent or stuck member. `hasCalls` is true if a request other than a watch is open. `tripTicks` and
   * `callTicks` are the usual durations of a round trip and of a call, in ticks.
   */
  onTick(hasCalls: boolean, tripTicks: number, callTicks: number): void {
    this.#tripTicks = tripTicks;
    this.#callTicks = callTicks;
    this.#dueTicks -= 1;
    if (this.#silentTicks !== undefined) this.#silentTicks += 1;
    this.#stuckTicks = hasCalls ? this.#stuckTicks + 1 : 0;
  }

  onProbe(): void {
    this.#silentTicks ??= 0;
  }

  /** Records progress of a large transfer. The member counts as neither stuck nor gone meanwhile, because a move would restart the transfer. */
  onTransfer(member: NodeId): void {
    if (member !== this.current?.id) return;
    this.#stuckTicks = 0;
    this.#silentTicks &&= 0;
  }

  onCompleted(): void {
    this.#stuckTicks = 0;
    this.#stuckLimitTicks = stuckLimitTicksMin;
  }

  /** Called if the current member has failed a request that another member might complete. */
  onUnable(): void {
    this.#isUnfit = true;
  }

  /** Returns true if the sender of a message serves clients, and is not behind. */
  isFit(message: MemberMessage): boolean {
    return message.isServing && message.applied >= this.#expected;
  }

  /** Records a message. Returns true if its sender has become the current member. */
  hear(sender: NodeId, message: MemberMessage): boolean {
    this.round = Math.max(this.round, message.applied);
    // Learns the list even from a member that does not serve: a removed member still knows who has replaced it.
    if (message.type === 'welcome') this.#learn(message.members, message.applied);
    const isFit = this.isFit(message);
    const member = this.memberOf(sender);
    const isAcceptable =
      message.type === 'welcome' && (isFit || (this.acceptsUnfit && message.members.some(({ id }) => id === sender)));
    const isMove = isAcceptable && this.isSearching && member !== undefined && sender !== this.current?.id;
    if (isMove) {
      if (this.#isStuck) this.#stuckLimitTicks = Math.min(this.#stuckLimitTicks * 2, stuckLimitTicksMax);
      this.current = member;
      this.#stuckTicks = 0;
    }
    if (sender === this.current?.id) {
      this.stamp = message.stamp;
      this.#silentTicks = undefined;
      this.#isUnfit = !isFit;
    }
    return isMove;
  }

  #learn(members: readonly NodeInfo[], round: RoundNum): void {
    if (!this.#learns || members.length === 0 || round < (this.#listed?.round ?? 0)) return;
    const isSame = JSON.stringify(members) === JSON.stringify(this.#listed?.members);
    this.#listed = { members, round };
    if (isSame) return;
    const listed = new Map(members.map((member) => [member.id, member]));
    // An address from the options takes precedence, because the client may reach the member by another route than the members do.
    const given = this.#given.map((member) =>
      member.address === undefined ? (listed.get(member.id) ?? member) : member,
    );
    this.#members = [...given, ...members.filter(({ id }) => !given.some((member) => member.id === id))];
    this.current &&= this.memberOf(this.current.id) ?? this.current;
  }
}
