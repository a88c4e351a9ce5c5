import type { NodeId, NodeInfo, RoundNum } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { DivergedError } from '@paxakos/errors';
import { CheckpointInitiator } from './checkpoint-initiator.ts';
import { CheckpointSchedule } from './checkpoint-schedule.ts';
import { copiesProblem, Differences } from './differences.ts';
import type { Digest } from './digest.ts';
import { DigestVotes } from './digest-votes.ts';
import { Digester } from './digester.ts';
import { decodeVerifyMessage, encodeVerifyMessage, messageVersion, type VerifyMessage } from './verify-message.ts';
import type { CheckedVerifyOptions } from './verify-options.ts';

/** The maximum number of times that this node asks the other nodes for their digests of one checkpoint. */
const asksMax = 5;
/** The maximum number of checkpoints without a verdict that this node keeps asking about. */
const openMax = 4;
/** The maximum number of attempts that `confirms` and `mayServe` make. */
const triesMax = 5;
/**
 * While this node's state is an unconfirmed copy, or differs from a voter's state, the node repeats the comparison after this many times `answerMs`.
 */
const recheckFactor = 5;
/** The maximum fraction of its time that this node spends on digests. */
const workShareMax = 0.02;

/** The result of a checkpoint on this node. */
export type Check =
  /**
   * A majority has the same state as this node. A state that was copied from a snapshot, and not confirmed since, counts only if all voters have
   * answered, and none differs.
   */
  | { readonly type: 'equal'; readonly round: RoundNum }
  /** A majority has a different state. This node has ejected its own state. */
  | { readonly type: 'diverged'; readonly round: RoundNum; readonly error: DivergedError }
  /**
   * The states differ, and none of them has a majority. The nodes cannot tell which one is wrong, so every node keeps its state.
   */
  | { readonly type: 'undecided'; readonly round: RoundNum }
  /**
   * The last digest took `workMs` milliseconds to compute. That is too long, so this node compares its state less often from now on. Pass a
   * cheaper `digest` to avoid this.
   */
  | { readonly type: 'slowed'; readonly round: RoundNum; readonly workMs: number };

/** The settings that can change while the node runs. */
export interface VerifierSettings {
  readonly everyRounds: () => number;
  readonly answerMs: () => number;
}

/** The round of a digest, and the time at which this node has sent it. */
interface Comparison {
  readonly round: RoundNum;
  readonly at: number;
}

/**
 * Compares this node's state with the other nodes' states at checkpoints, and ejects it if it has diverged.
 *
 * At a checkpoint, `Digester` hashes the state, and this class sends the digest to the other members. `DigestVotes` evaluates each digest that
 * arrives, and silent voters are asked again. A state that was installed from a snapshot is a *copy*: it would repeat an error of its source, so it
 * is no independent vote until it is confirmed. Invariant: a state is ejected only if a majority of the voters, not counting copies, has one other
 * digest for the same round.
 */
export class Verifier {
  readonly #host: InternalHost;
  readonly #options: CheckedVerifyOptions;
  readonly #settings: VerifierSettings;
  readonly #channel: ReturnType<InternalHost['channel']>;
  readonly #origin: { isCopy: boolean };
  readonly #digestVotes: DigestVotes;
  readonly #differences = new Differences();
  readonly #digester: Digester;
  readonly #schedule: CheckpointSchedule;
  readonly #initiator: CheckpointInitiator;
  /**
   * The checkpoints without a verdict. The value is the number of times that this node has asked the other nodes for their
   * digests.
   */
  readonly #open = new Map<RoundNum, number>();
  readonly #waiters = new Set<() => void>();
  #cancelAsking: (() => void) | undefined;
  /**
   * The factor by which this node extends `everyRounds` if its digests take too much time. The factor is a power of two, so that
   * nodes with different factors have checkpoints in common.
   */
  #slowdown = 1;
  /** Increases when the state of this node is replaced or ejected. */
  #era = 0;
  lastConfirmed: RoundNum | undefined;
  /**
   * The last round in which this node's state was confirmed: a majority agreed, not counting unconfirmed copies from snapshots, or all voters
   * answered and none disagreed.
   */
  #lastProven: RoundNum | undefined;
  /**
   * The last round in which a majority agreed with this node, counting unconfirmed copies from snapshots too. Until the state changes, further
   * checkpoints would show nothing new.
   */
  #lastAgreed: RoundNum = 0;
  /** The last round in which a voter's state differed, or in which a majority agreed only thanks to unconfirmed copies from snapshots. */
  #lastDoubted: RoundNum = 0;
  #lastUndecided: RoundNum = 0;
  /** The number of fetched states in a row that were ejected without ever having been confirmed. */
  #wrongCopies = 0;
  /** The round of the state at the last call of `recheck`, and the time of that call. */
  #rechecked: Comparison;
  #comparison: Comparison | undefined;
  #hasRefusedAlone = false;
  /** The time at which a peer without a state last sent `connected`, to say that it reaches a majority. */
  #peerConnectedAt = Number.NEGATIVE_INFINITY;
  /** The peers to which this node will send `connected` if its running health check shows that it reaches a majority. */
  readonly #awaitingHealth = new Set<NodeId>();
  /** The round of the last `stranded` event: this node lacked the entry of that round, and no peer retained it. */
  #stranded: RoundNum = 0;
  /** The time of the last checkpoint. */
  checkedAt: number;
  /** The last round in which the state may have changed. */
  #changedIn: RoundNum;
  refused = 0;
  onCheck: (check: Check) => void = () => {};

  constructor(host: InternalHost, options: CheckedVerifyOptions, settings: VerifierSettings) {
    this.#host = host;
    this.#options = options;
    this.#settings = settings;
    this.#channel = host.channel('digests');
    this.#digestVotes = new DigestVotes(host.node.id);
    this.#digester = new Digester(host, options.digest);
    host.compareFirstState((parts) => this.#digester.firstDigest(parts));
    this.#schedule = new CheckpointSchedule(() => settings.everyRounds() * this.#slowdown);
    this.checkedAt = host.clock.now();
    this.#changedIn = host.node.round;
    this.#rechecked = { round: host.node.round, at: this.checkedAt };
    host.problems.add(() => this.#differences.problem(host.clock.now()));
    host.problems.add(() => copiesProblem(this.#wrongCopies));
    this.#initiator = new CheckpointInitiator({
      host,
      announce: (round) => this.#announce(round),
      entry: () => options.entry?.(this.#digestVotes.last?.digest ?? '', this.#digestVotes.last?.round ?? 0),
    });
    this.#schedule.skip(host.node.round);
    host.onEvent('apply', ({ entry, round }) => {
      // System entries never reach the state.
      if (entry !== undefined) this.#changedIn = round;
      if (round >= this.#schedule.due && this.#schedule.reach(round)) this.#look(round);
    });
    host.onEvent('install', ({ round }) => this.#changed(round));
    host.onEvent('eject', ({ round }) => this.#changed(round));
    host.onEvent('stranded', ({ round }) => {
      this.#stranded = round;
    });
    this.#origin = host.stateOrigin;
    const format = host.format('verify', messageVersion);
    this.#channel.onMessage((sender, bytes) => {
      if (format.accepts(sender.id, bytes[0])) this.#receive(sender, bytes);
      else this.refused += 1;
    });
    host.signal.addEventListener('abort', () => this.#stop(), { once: true });
  }

  /** Recalculates the round of the next checkpoint, because `everyRounds` may depend on the state. */
  refresh(): void {
    if (typeof this.#options.everyRounds === 'function') this.#schedule.skip(this.#host.node.round);
  }

  /**
   * Repeats the comparison while this node's state is an unconfirmed copy, or a voter's state differs. An idle cluster has no checkpoints. Without
   * the repetition, a member that returns or restarts would never learn of a difference, and this node would never learn of a repair. This writes
   * nothing to the log.
   */
  recheck(): void {
    const { clock, node } = this.#host;
    const { round, status } = node;
    const isInDoubt = this.#origin.isCopy || this.#lastDoubted > (this.#lastProven ?? 0);
    if (!isInDoubt || status === 'disoriented' || round === 0) return;
    if (clock.now() < this.#rechecked.at + Math.max(recheckFactor * this.#answerMs(), this.intervalMsMin)) return;
    const isIdle = round === this.#rechecked.round;
    this.#rechecked = { round, at: clock.now() };
    const digest = this.#digestVotes.ownDigest(round);
    if (digest !== undefined) this.#sendDigest(this.#others(), round, digest, true);
    else if (isIdle && !this.#digester.isBusy) this.#lookNow(() => {});
  }

  /** Makes a checkpoint soon. A node that does not lead asks the leader to make it, unless `insists` is true. */
  request(insists: boolean): void {
    const { status } = this.#host.node;
    // The checkpoint whose digest is being computed also serves this request.
    if (this.#digester.isBusy) return;
    if (status === 'leading') void this.#initiator.initiate('require');
    else if (insists && status !== 'disoriented') void this.#initiator.initiate('acquire');
    else this.#send({ type: 'wanted' });
  }

  /**
   * Resolves to true if a majority has the same state as this node as of `round` or a later round. If most voters have no state at all,
   * every voter must have answered, and those with a state must agree.
   */
  confirms(round: RoundNum): Promise<boolean> {
    const votes = this.#digestVotes;
    return this.#compareUntil(
      round,
      (seen) => (this.#lastProven ?? -1) >= round || (seen !== undefined && votes.isProven(seen)),
    );
  }

  /**
   * Resolves to true if a peer may get the snapshot of `round`. The state must be compared after the snapshot was taken, because it could
   * have been damaged just before. Silent voters delay the result, but do not prevent it: the majority may need this snapshot to commit.
   */
  async mayServe(round: RoundNum): Promise<boolean> {
    const votes = this.#digestVotes;
    const earlier = this.#comparison;
    let first: Comparison | undefined;
    let isAlone = false;
    const mayServe = await this.#compareUntil(round + 1, (seen) => {
      if ((this.#lastProven ?? -1) > round || (seen !== undefined && votes.isProven(seen))) return true;
      if (this.#comparison !== earlier && (this.#comparison?.round ?? -1) >= round) first ??= this.#comparison;
      if (first === undefined || votes.opponents(first.round).length > 0) return false;
      if (this.#host.clock.now() < first.at + this.#answerMs() + this.#settings.answerMs()) return false;
      isAlone = !votes.isAnswered(first.round);
      // If this node reaches no majority, it serves the snapshot only if a peer without a state has reported that it reaches one. Even then, this
      // node refuses once, so that the peer first tries the other nodes.
      return !isAlone || (this.#hasRefusedAlone && this.#peerConnectedAt >= first.at);
    });
    this.#hasRefusedAlone = isAlone && !mayServe;
    return mayServe;
  }

  /**
   * Compares the states as of `round` or a later round, until `isEnough` returns true. Resolves to false if that does not happen in a few tries. If
   * the log does not advance, the nodes compare their current states instead, and `isEnough` receives the round of that comparison.
   */
  async #compareUntil(round: RoundNum, isEnough: (seen: RoundNum | undefined) => boolean): Promise<boolean> {
    const { clock, node, signal } = this.#host;
    const era = this.#era;
    let seen: RoundNum | undefined;
    let before: RoundNum | undefined;
    const isOver = (): boolean => era !== this.#era || signal.aborted || node.status === 'disoriented';
    for (let tries = 0; tries < triesMax && !isEnough(seen) && !isOver(); tries += 1) {
      this.request(tries >= 2);
      // If no node can append, there will be no later round. In that case, the nodes compare their current states.
      if (node.round === before && node.round >= round - 1)
        this.#lookNow((at) => {
          seen = at;
        });
      before = node.round;
      const until = clock.now() + this.#answerMs();
      while (!isEnough(seen) && !isOver() && clock.now() < until) {
        await this.#pause(Math.min(until - clock.now(), this.#settings.answerMs()));
        // If the first request has produced no checkpoint, retry now. The rest of the wait would only give the nodes time to hash a large state.
        if (tries === 0 && node.round === before && !this.#digester.isBusy) break;
      }
    }
    return isEnough(seen) && !isOver();
  }

  /**
   * Compares the current state without waiting for a checkpoint, and passes its round to `done`. Passes `undefined` if no digest could be computed,
   * or if the digest differs from an earlier one for the same round.
   */
  #lookNow(done: (round: RoundNum | undefined) => void): void {
    const { round } = this.#host.node;
    this.#digester.begin(round, (digest) => {
      if (digest === undefined || !this.#note(round, digest)) return done(undefined);
      done(round);
      this.#compare(round, digest, true);
    });
  }

  #compare(round: RoundNum, digest: Digest, asks: boolean): void {
    this.#comparison = { round, at: this.#host.clock.now() };
    // First check whether the digests received so far confirm this node's state. If they do, the state no longer counts as a copy, and `#sendDigest`
    // sends its digest as an independent vote.
    this.#noteProof(round);
    this.#sendDigest(this.#others(), round, digest, asks);
    this.#judge(round);
    this.#wakeAll();
  }

  /**
   * Returns the time to wait for the other nodes' digests. The time is longer for a large state, because the nodes compute its
   * digests one after the other.
   */
  #answerMs(): number {
    return this.#settings.answerMs() + this.#digester.workMs * 4 * this.#host.node.members.all.length;
  }

  /** Stores this node's digest. Returns false if it differs from an earlier digest for the same round. */
  #note(round: RoundNum, digest: string): boolean {
    const before = this.#digestVotes.ownDigest(round);
    if (before !== undefined) return before === digest;
    this.#digestVotes.own(round, digest, this.#votersIn(round), this.#origin.isCopy);
    return true;
  }

  /** Returns the voters that govern a round. If the round is no longer open, returns those of the first open round. */
  #votersIn(round: RoundNum): readonly NodeId[] {
    const { clusters } = this.#host.openRounds();
    const cluster = clusters.findLast(({ from }) => from <= round) ?? clusters[0];
    return cluster?.members.map(({ id }) => id) ?? [];
  }

  #look(round: RoundNum): void {
    const { clock, node } = this.#host;
    const sinceMs = clock.now() - this.checkedAt;
    this.checkedAt = clock.now();
    const compare = (digest: Digest | undefined): void => {
      if (digest === undefined) return;
      this.#note(round, digest);
      this.#open.set(round, 0);
      if (this.#open.size > openMax) this.#open.delete(Math.min(...this.#open.keys()));
      this.#compare(round, digest, this.#waiters.size > 0);
      this.#askLater();
      this.#adaptPace(round, sinceMs);
    };
    // Skip the digest of a large state while this node catches up. The state then changes so fast that its frozen copy would soon need as much memory
    // as the state itself.
    this.#digester.begin(round, compare, node.status === 'lagging');
  }

  /** Compares the states less often if the digests take too much time, and more often again if they do not. */
  #adaptPace(round: RoundNum, sinceMs: number): void {
    const { workMs } = this.#digester;
    if (workMs > sinceMs * workShareMax) {
      this.#slowdown *= 2;
      this.onCheck({ type: 'slowed', round, workMs });
    } else if (workMs * 4 < sinceMs * workShareMax) this.#slowdown = Math.max(1, this.#slowdown / 2);
  }

  /** True until a majority confirms the last state change. After that, `intervalMs` triggers no checkpoint until the next change. */
  get isDue(): boolean {
    return this.#changedIn > Math.max(this.lastConfirmed ?? 0, this.#lastAgreed);
  }

  /** The minimum time between checkpoints triggered by `intervalMs`. It limits the time spent on digests. */
  get intervalMsMin(): number {
    return this.#digester.workMs / workShareMax;
  }

  #noteProof(round: RoundNum): void {
    if (!this.#digestVotes.isProven(round)) return;
    this.#lastProven = Math.max(this.#lastProven ?? 0, round);
    this.#origin.isCopy = false;
    this.#differences.clear(round);
    this.#wakeAll();
  }

  /** Records agreement and differences for a checkpoint that has not confirmed the state. */
  #noteDoubt(round: RoundNum): void {
    const votes = this.#digestVotes;
    const isAgreed = votes.isAgreed(round);
    if (isAgreed) this.#lastAgreed = Math.max(this.#lastAgreed, round);
    const isOpposed = votes.answers(round).some(([, differs]) => differs);
    if (isAgreed || isOpposed) this.#lastDoubted = Math.max(this.#lastDoubted, round);
    const isComplete = votes.silent(round).length === 0;
    this.#differences.note(votes, round, this.#host.clock.now() + (isComplete ? 0 : this.#answerMs()));
    // If this node is still asking about the checkpoint (`#open`), do not report it here, because `#ask` reports it after the last attempt.
    if (isComplete && isOpposed && !this.#open.has(round)) this.#undecided(round);
  }

  #judge(round: RoundNum): void {
    this.#noteProof(round);
    const verdict = this.#digestVotes.judge(round);
    if (verdict !== 'diverged' && round > (this.#lastProven ?? 0)) this.#noteDoubt(round);
    if (verdict !== 'equal' && verdict !== 'diverged') return;
    if (!this.#digestVotes.settle(round)) return;
    this.#open.delete(round);
    this.#initiator.adaptDistance(true);
    // If a later checkpoint has a majority, it takes precedence. Late digests for an earlier checkpoint may come from nodes that
    // are far behind.
    if (verdict === 'diverged') return round > (this.lastConfirmed ?? 0) ? this.#diverged(round) : undefined;
    this.lastConfirmed = Math.max(this.lastConfirmed ?? 0, round);
    this.#wrongCopies = 0;
    this.onCheck({ type: 'equal', round });
    this.#wakeAll();
  }

  #diverged(round: RoundNum): void {
    this.#wrongCopies = this.#origin.isCopy && this.lastConfirmed === undefined ? this.#wrongCopies + 1 : 0;
    const error = new DivergedError((this.lastConfirmed ?? 0) + 1, round, this.#wrongCopies);
    this.#changed(round);
    this.#host.eject(error).catch(() => {});
    this.onCheck({ type: 'diverged', round, error });
  }

  /** Forgets all results about the state, because the node now has a different state, or none. */
  #changed(round: RoundNum): void {
    this.#era += 1;
    this.#changedIn = round;
    this.#digester.end();
    this.#digestVotes.forgetOwn();
    this.#open.clear();
    this.lastConfirmed = undefined;
    this.#lastProven = undefined;
    this.#lastAgreed = 0;
    this.#lastDoubted = 0;
    this.#lastUndecided = 0;
    this.#differences.clear();
    this.#rechecked = { round, at: this.#host.clock.now() };
    this.#schedule.skip(round);
    this.#wakeAll();
  }

  #announce(round: RoundNum): boolean {
    if (!this.#schedule.announce(round, this.#host.node.round)) return false;
    this.#send({ type: 'checkAt', round });
    return true;
  }

  #receive(sender: NodeInfo, bytes: Uint8Array): void {
    let message: VerifyMessage;
    try {
      message = decodeVerifyMessage(bytes);
    } catch {
      this.refused += 1;
      return;
    }
    if (message.type === 'wanted') {
      if (this.#host.node.status === 'leading') this.request(false);
    } else if (message.type === 'connected') {
      this.#peerConnectedAt = this.#host.clock.now();
    } else if (message.type === 'checkAt') {
      this.#schedule.announce(message.round, this.#host.node.round);
    } else {
      const digest = message.type === 'blank' ? undefined : message.digest;
      this.#digestVotes.other(sender.id, message.round, digest, message.type === 'copy');
      if (message.type !== 'blank' && message.asks) this.#answer(sender, message.round);
      this.#judge(message.round);
    }
  }

  #answer(to: NodeInfo, round: RoundNum): void {
    const { node } = this.#host;
    const digest = this.#digestVotes.ownDigest(round);
    const isBehind = node.status === 'lagging' && node.round < this.#stranded;
    const isLost = node.status === 'disoriented' || node.status === 'outdated' || isBehind;
    const answer = (own: Digest): void => this.#sendDigest([to], round, own, false);
    if (digest !== undefined) answer(digest);
    else if (node.round === round && node.status !== 'disoriented')
      this.#digester.begin(round, (own) => {
        if (own === undefined || !this.#note(round, own)) return;
        answer(own);
        this.#judge(round);
      });
    else if (isLost) void this.#answerBlank(to, round);
  }

  async #answerBlank(to: NodeInfo, round: RoundNum): Promise<void> {
    this.#send({ type: 'blank', round }, [to]);
    if (this.#awaitingHealth.has(to.id)) return;
    this.#awaitingHealth.add(to.id);
    const health = await this.#host.node.health({ waitMs: this.#settings.answerMs() }).catch(() => undefined);
    this.#awaitingHealth.delete(to.id);
    if (health?.hasQuorum === true) this.#send({ type: 'connected', round }, [to]);
  }

  #askLater(): void {
    if (this.#cancelAsking !== undefined || this.#open.size === 0 || this.#host.signal.aborted) return;
    this.#cancelAsking = this.#host.clock.after(this.#answerMs(), () => {
      this.#cancelAsking = undefined;
      for (const [round, asks] of this.#open) this.#ask(round, asks);
      this.#askLater();
    });
  }

  /** Asks the voters that have not answered for a round. Stops after `asksMax` attempts. Later answers still count. */
  #ask(round: RoundNum, asks: number): void {
    const digest = this.#digestVotes.ownDigest(round);
    const silent = this.#digestVotes.silent(round);
    if (digest === undefined) return void this.#open.delete(round);
    if (asks < asksMax && silent.length > 0) {
      this.#open.set(round, asks + 1);
      const to = this.#others().filter(({ id }) => silent.includes(id));
      this.#sendDigest(to, round, digest, true);
      return;
    }
    this.#judge(round);
    if (!this.#open.delete(round)) return;
    if (this.#digestVotes.views(round) > 1) this.#undecided(round);
    else this.#initiator.adaptDistance(this.#digestVotes.isAgreed(round));
  }

  #undecided(round: RoundNum): void {
    if (round === this.#lastUndecided) return;
    this.#lastUndecided = round;
    const problem = this.#differences.problem(Number.POSITIVE_INFINITY);
    if (problem !== undefined)
      this.#host.reportTrouble({ type: 'warning', reason: `${problem.message}: ${problem.remedy}` });
    this.onCheck({ type: 'undecided', round });
  }

  #sendDigest(to: readonly NodeInfo[], round: RoundNum, digest: Digest, asks: boolean): void {
    this.#send({ type: this.#origin.isCopy ? 'copy' : 'digest', round, digest, asks }, to);
  }

  #send(message: VerifyMessage, to: readonly NodeInfo[] = this.#others()): void {
    if (to.length > 0) this.#channel.send(to, encodeVerifyMessage(message));
  }

  /** Returns the other members. They include learners, and removed members that still govern open rounds. */
  #others(): readonly NodeInfo[] {
    const { members, id: self } = this.#host.node;
    const { clusters } = this.#host.openRounds();
    const all = new Map<NodeId, NodeInfo>();
    for (const member of [...clusters.flatMap((cluster) => cluster.members), ...members.all])
      all.set(member.id, member);
    all.delete(self);
    return [...all.values()];
  }

  #pause(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const done = (): void => {
        cancel();
        this.#waiters.delete(done);
        resolve();
      };
      const cancel = this.#host.clock.after(ms, done);
      this.#waiters.add(done);
    });
  }

  #wakeAll(): void {
    for (const wake of this.#waiters) wake();
  }

  #stop(): void {
    this.#cancelAsking?.();
    this.#wakeAll();
  }
}
