import { jsonCodec, systemClock } from '@paxakos/core';
import {
  AbortedError,
  type Clock,
  type ClusterId,
  type DecorationProblem,
  escapeText,
  type NodeId,
  type RoundNum,
  TransportError,
} from '@paxakos/core/contracts';
import { majorityOf, realTime, TimeLimit, whenAborted } from '@paxakos/core/plugin-kit';
import { ClusterReplacedError } from '@paxakos/errors';
import type { Answer } from '../wire/member-message.ts';
import type { ClientEvents, ClientStatus } from './client-events.ts';
import { fastPollTicks, faultTicks, idleTicks, tickMs } from './client-ticks.ts';
import type { CheckedConnectOptions } from './connect-options.ts';
import type { MemberBus } from './member-bus.ts';
import type { ClientProblem } from './member-reports.ts';

/** The time that `connect` waits for a member, in milliseconds. */
const connectMsMax = 30_000;
/**
 * At these ticks of `tickMs` each, `connect` switches between two spellings of the cluster name and the member ids: without surrounding white space
 * and quotes, and exactly as typed. It begins and ends with the first spelling.
 */
const respellTicks = [8, 16, 32, 48, 80, 104];
/**
 * An outage is reported after this many ticks without success: `connectingTicks` during `connect`, and `outageTicks` afterwards. The interruptions
 * from starts, restarts and elections are shorter, so they are not reported.
 */
const connectingTicks = 24;
const outageTicks = 16;
/** A replica starts with a member that serves no clients only after this many ticks, because that member may be about to stop. */
const staleStartTicks = 4;
/** The client accepts another cluster as a replacement of its own only after it has suspected an outage for this many ticks. */
const replacementTicks = 4;
/**
 * A member's last message counts as current for this many milliseconds. During a suspected outage, the client asks each
 * member at least once a second.
 */
const recentMs = 2_500;
/** The time for which `health` and the check of an idle client wait for answers, in milliseconds. It grows on a slow cluster. */
const answerMs = 1_000;
/** `health` reports `overloaded` for this many milliseconds after the client has refused a call. */
const refusalMs = 10_000;

/** The condition of a client and its cluster. It is plain data, so a status page can return it as JSON. */
export interface ClientHealth {
  /** True if calls work: the client and its member have no problem, apart from a minority that is down, or a mere warning. */
  readonly isHealthy: boolean;
  /** The problems, one sentence each. */
  readonly problems: readonly string[];
  /** The same problems, with their codes and remedies. */
  readonly details: readonly ClientProblem[];
  readonly status: ClientStatus;
  /** True if a majority of the voters has answered this check. */
  readonly hasQuorum: boolean;
  readonly clusterId: ClusterId;
  /** The member that the client uses. */
  readonly member: NodeId;
  readonly members: readonly { readonly id: NodeId; readonly hasAnswered: boolean; readonly isServing: boolean }[];
  /** The greatest round that a member has reported. */
  readonly round: RoundNum;
}

/**
 * Tracks the status of a client: it finds the cluster, and notices when the cluster is lost, is back, or was replaced by another one.
 *
 * `connect` waits for the first member. Later, if calls stall or a check fails, the monitor suspects an outage, and sends a linearizable read as
 * a test. An answer ends the suspicion. Without one, the status becomes `'noMajority'` or `'disconnected'` after some seconds. While all is well,
 * the monitor needs no timer unless `checkMs` is set.
 */
export class ClusterMonitor {
  status: ClientStatus = 'connecting';
  /** The error with which the client has failed permanently. */
  failure: Error | undefined;
  /** Called with the error that ends all open calls. */
  onLoss: (error: Error) => void = () => {};
  readonly finders: Set<() => DecorationProblem | undefined> = new Set();
  readonly #options: CheckedConnectOptions;
  readonly #clock: Clock;
  readonly #bus: MemberBus;
  readonly #events: ClientEvents;
  /** The conditions of the open `#until` calls. They are checked after each message, and when the client stops or fails. */
  readonly #waiting = new Set<() => void>();
  /** Ends the observation of a suspected outage; `undefined` while no outage is suspected. */
  #endSuspicion: (() => void) | undefined;
  #cancelCheck: (() => void) | undefined;
  #refusal: { readonly problem: ClientProblem; readonly until: number } | undefined;

  constructor(options: CheckedConnectOptions, bus: MemberBus, events: ClientEvents) {
    this.#options = options;
    this.#clock = options.clock;
    this.#bus = bus;
    this.#events = events;
    bus.onMessage = () => {
      this.#wake();
      if (this.status === 'connected' && bus.reports.hasFault(bus.choice.current?.id ?? '')) this.#suspectOutage();
    };
    const fail = (error: Error): void => {
      if (this.failure !== undefined) return;
      this.failure = error;
      this.#end('failed');
      this.#events.emit({ type: 'failure', error });
      this.onLoss(error);
      bus.close().catch(() => {});
    };
    bus.onTwin = fail;
    options.localMember?.onFailure(fail);
  }

  get #isOver(): boolean {
    return this.status === 'failed' || this.status === 'stopped';
  }

  /**
   * Waits for a member that serves clients. A member without a majority says that it serves none, so that its clients move on. A replica cannot
   * move, so it also accepts its member once that has answered a stale read.
   */
  async connect(signal: AbortSignal | undefined): Promise<void> {
    const { choice, reports, sender } = this.#bus;
    const startedAt = this.#clock.now();
    let withdraw: (() => void) | undefined;
    let hasRead = false;
    const isReady = (): boolean =>
      hasRead ||
      (choice.current !== undefined && (!choice.acceptsUnfit || reports.isServing(choice.current.id, startedAt)));
    try {
      for (let ticks = 0; !isReady(); ticks += 1) {
        if (this.failure !== undefined) throw this.failure;
        signal?.throwIfAborted();
        if (ticks * tickMs >= connectMsMax) throw this.#noMember();
        if (this.#bus.mayRespell && respellTicks.includes(ticks)) await this.#bus.respell();
        choice.acceptsUnfit = ticks >= staleStartTicks && this.#options.localMember !== undefined;
        if (choice.current !== undefined)
          withdraw ??= this.#askRound('stale', () => {
            hasRead = true;
          });
        if (ticks < fastPollTicks || ticks % idleTicks === 0) sender.search();
        if (ticks >= (this.#hasFault ? faultTicks : connectingTicks)) this.#reportOutage();
        await this.#until(isReady, tickMs, signal, true);
      }
    } finally {
      withdraw?.();
    }
    if (this.failure !== undefined) throw this.failure;
    signal?.throwIfAborted();
    // Takes the time of `connect` as the first estimate of the round trip. It may include the start of a member, but the first calls correct it.
    sender.pace.noteRoundTrip(startedAt);
    sender.onStall = () => this.#suspectOutage();
    this.#setStatus('connected');
    this.#checkLater();
  }

  /**
   * Sets the status to `'stopped'`, and ends the timers. Call it at the beginning of the client's stop: the stop takes a while, and members that stop
   * meanwhile must not be reported as an outage.
   */
  stop(): void {
    this.#end('stopped');
  }

  noteRefusal(message: string, remedy: string): void {
    const now = this.#clock.now();
    const isNew = this.#refusal === undefined || now >= this.#refusal.until;
    this.#refusal = { problem: { code: 'overloaded', message, remedy }, until: now + refusalMs };
    if (isNew) this.#events.emit({ type: 'trouble', trouble: { type: 'warning', reason: `${message}: ${remedy}` } });
  }

  /** Explains why no member completes a request. */
  get problem(): ClientProblem {
    return this.#problemSince(this.#clock.now() - recentMs);
  }

  get #hasFault(): boolean {
    return this.#bus.reports.faultOf(this.#bus.choice.memberIds, this.#clock.now() - recentMs) !== undefined;
  }

  #problemSince(since: number): ClientProblem {
    const problem = this.#bus.reports.problemOf(this.#bus.choice.memberIds, since);
    return this.#options.localMember?.explain(problem) ?? problem;
  }

  /** Resolves to true once more than half of the members say that they serve clients. This needs neither a leader nor a working member. */
  async canvass(waitMs: number, signal: AbortSignal): Promise<boolean> {
    const { choice, reports } = this.#bus;
    const since = this.#clock.now();
    const isMajority = (): boolean =>
      choice.memberIds.filter((id) => reports.isServing(id, since)).length >= majorityOf(choice.memberIds.length);
    if (!this.#isOver) for (const member of choice.members) this.#bus.send(member, { type: 'hello' });
    await this.#until(isMajority, waitMs, signal);
    return isMajority();
  }

  async health(givenMs: number | undefined, signal: AbortSignal | undefined): Promise<ClientHealth> {
    const { choice, reports, sender } = this.#bus;
    const waitMs = givenMs ?? Math.max(answerMs, sender.pace.callMs * 2);
    const since = this.#clock.now();
    let hasQuorum = false;
    let ofMember: readonly DecorationProblem[] = [];
    if (!this.#isOver) {
      for (const member of choice.members) this.#bus.send(member, { type: 'hello' });
      const withdraw = this.#askRound(
        'linearizable',
        (answer, member) => {
          hasQuorum = true;
          ofMember = problemsIn(answer, member);
        },
        'problems',
      );
      const isComplete = (): boolean => hasQuorum && choice.memberIds.every((id) => reports.hasAnswered(id, since));
      await this.#until(isComplete, waitMs / 2, signal);
      // Tries another member, so that the failure of one member does not look like the loss of the majority.
      if (!hasQuorum && !this.#isOver && !reports.isServing(choice.current?.id ?? '', since)) sender.leaveMember();
      // A member that completes no call can still say why.
      const hear = (answer: Answer, member: NodeId): void => {
        ofMember = problemsIn(answer, member);
      };
      const withdrawStale = hasQuorum || this.#isOver ? undefined : this.#askRound('stale', hear, 'problems');
      await this.#until(isComplete, waitMs / 2, signal);
      withdraw();
      withdrawStale?.();
      if (signal?.aborted) throw new AbortedError('none', signal.reason);
      if (hasQuorum) this.#onRecovery();
      else this.#suspectOutage();
    }
    const refusals = this.#refusal !== undefined && since < this.#refusal.until ? [this.#refusal.problem] : [];
    const own = [...this.#problemsOf(hasQuorum, since, ofMember), ...refusals];
    const added = [...Array.from(this.finders, (find) => find() ?? []).flat(), ...ofMember];
    const details = Array.from(new Set([...own, ...added]), ({ code, message, remedy }) => ({ code, message, remedy }));
    return {
      isHealthy: own.every(({ code }) => code === 'memberDown') && added.every(({ isTolerated }) => isTolerated),
      problems: details.map(({ message }) => message),
      details,
      status: this.status,
      hasQuorum,
      clusterId: this.#bus.clusterId as ClusterId,
      member: choice.current?.id as NodeId,
      members: choice.memberIds.map((id) => ({
        id,
        hasAnswered: reports.hasAnswered(id, since),
        isServing: reports.isServing(id, since),
      })),
      round: choice.round,
    };
  }

  #problemsOf(hasQuorum: boolean, since: number, ofMember: readonly DecorationProblem[]): readonly ClientProblem[] {
    const { choice, reports } = this.#bus;
    if (this.status === 'stopped')
      return [{ code: 'stopped', message: 'this client has stopped', remedy: 'connect again' }];
    if (this.failure !== undefined) return [{ code: 'failed', message: this.failure.message, remedy: 'connect again' }];
    // The only member needs nobody for its majority, so its disk is the cause.
    const fullDisk = choice.memberIds.length === 1 ? ofMember.find(({ code }) => code === 'diskNearlyFull') : undefined;
    if (!hasQuorum) return [fullDisk ?? this.#problemSince(since)];
    const message = reports.causesOf(choice.memberIds, since);
    return message === ''
      ? []
      : [{ code: 'memberDown', message, remedy: 'restart or remove these members, or check the bus' }];
  }

  /** Asks for a read until a member answers. Returns a function that withdraws the request. */
  #askRound(
    mode: 'stale' | 'linearizable',
    onAnswer: (answer: Answer, member: NodeId) => void,
    request: 'problems' | null = null,
  ): () => void {
    return this.#bus.sender.add({
      body: {
        type: 'query',
        service: 'round',
        minRound: 0,
        isLinearizable: mode === 'linearizable',
        payload: jsonCodec.encode(request),
      },
      isWaiting: false,
      isTest: true,
      onAnswer,
      onFailure: () => undefined,
    });
  }

  /** Called before each call. If the client is not connected, tests whether the outage is over. */
  onCall(): void {
    if (this.status !== 'connected') this.#suspectOutage();
  }

  /**
   * Tests the cluster with a linearizable read, and reports an outage if no answer comes in time. The test ends once a majority answers, or once the
   * outage has been reported and no other request is open.
   */
  #suspectOutage(): void {
    if (this.#endSuspicion !== undefined || this.#isOver) return;
    const withdraw = this.#askRound('linearizable', () => this.#onRecovery());
    const since = this.#clock.now();
    let ticks = 0;
    const review = (): void => {
      cancel = this.#clock.after(tickMs, review);
      ticks += 1;
      if (ticks >= replacementTicks) this.#checkReplacement(Math.max(since, this.#clock.now() - recentMs));
      if (ticks >= faultTicks && this.#hasFault) this.#reportOutage();
      if (ticks < Math.max(outageTicks, (this.#bus.sender.pace.callMs * 3) / tickMs)) return;
      this.#reportOutage();
      if (this.#bus.sender.size === 1) this.#endSuspicion?.();
    };
    let cancel = this.#clock.after(tickMs, review);
    this.#endSuspicion = () => {
      this.#endSuspicion = undefined;
      withdraw();
      cancel();
    };
  }

  #onRecovery(): void {
    this.#endSuspicion?.();
    this.#setStatus('connected');
  }

  #checkReplacement(since: number): void {
    const bus = this.#bus;
    const found = bus.reports.replacement(bus.choice.memberIds, since);
    if (found === undefined) return;
    const mayMove = this.#options.clusterId === undefined;
    const error = new ClusterReplacedError(bus.clusterId as ClusterId, found.cluster, mayMove);
    // Fails all open calls before the client moves, because no request that was meant for the former cluster may reach the new one.
    this.onLoss(error);
    if (!mayMove) return;
    bus.moveTo(found.cluster, found.id, found.message);
    this.#onRecovery();
    this.#events.emit({ type: 'clusterChange', from: error.formerId, to: found.cluster });
  }

  #reportOutage(): void {
    const { problem } = this;
    if (this.status === 'connected' && this.#endSuspicion === undefined) return;
    this.#setStatus(isAnswered(problem) ? 'noMajority' : 'disconnected', problem);
  }

  /**
   * Schedules the next check of an idle client, which sends its member a `hello` to ask whether it still serves clients. Unlike a request, a `hello`
   * does not count towards the member's limit of clients.
   */
  #checkLater(): void {
    const { checkMs } = this.#options;
    const { choice, reports } = this.#bus;
    if (checkMs === undefined || this.#isOver) return;
    this.#cancelCheck = backgroundTimer(this.#clock, checkMs, () => {
      const since = this.#clock.now();
      const isServed = (): boolean => reports.isServing(choice.current?.id ?? '', since);
      if (this.#endSuspicion === undefined && choice.current !== undefined)
        this.#bus.send(choice.current, { type: 'hello' });
      void this.#until(isServed, Math.max(answerMs, this.#bus.sender.pace.roundTripMs * 2), undefined).then(() => {
        if (!isServed() || this.status !== 'connected') this.#suspectOutage();
        this.#checkLater();
      });
    });
  }

  /**
   * Resolves once `condition` is true after a message, once the client has ended, or after `ms`. Time in which the event loop is blocked does not
   * count, unless `isTick` is true. Such a caller counts its waits instead of measuring time, so a block costs it only one wait.
   */
  async #until(condition: () => boolean, ms: number, signal: AbortSignal | undefined, isTick = false): Promise<void> {
    const { promise: ended, resolve: end } = Promise.withResolvers<void>();
    const check = (): void => {
      if (condition() || this.#isOver || signal?.aborted) end();
    };
    const cancel = isTick ? this.#clock.after(ms, end) : new TimeLimit(this.#clock, ms, end).cancel;
    const unwatch = whenAborted(signal, check);
    this.#waiting.add(check);
    check();
    await ended;
    cancel();
    this.#waiting.delete(check);
    unwatch();
  }

  #wake(): void {
    for (const check of this.#waiting) check();
  }

  #end(status: 'failed' | 'stopped'): void {
    this.#endSuspicion?.();
    this.#cancelCheck?.();
    this.#setStatus(status);
    this.#wake();
  }

  #setStatus(to: ClientStatus, problem?: ClientProblem): void {
    const from = this.status;
    if (from === to || (this.#isOver && to !== 'stopped')) return;
    this.status = to;
    this.#events.emit({ type: 'statusChange', from, to, problem });
  }

  #noMember(): TransportError {
    const { problem } = this;
    const { message, remedy } = problem;
    const members = `the members ${this.#bus.choice.ids.join(', ')} of cluster "${this.#options.cluster}"`;
    const outcome = isAnswered(problem) ? 'was ready for a client' : 'answered';
    const cause = `none of ${escapeText(members)} ${outcome} within 30 s (${message})`;
    return new TransportError(`${cause}: ${remedy}${this.#options.namesHint}`);
  }
}

const isAnswered = ({ code }: ClientProblem): boolean => code === 'noMajority' || code === 'handlerThrew';

/** Returns the problems that a member has listed. */
function problemsIn(answer: Answer, member: NodeId): readonly DecorationProblem[] {
  try {
    if (answer.type !== 'value' || answer.value === undefined) return [];
    return (jsonCodec.decode(answer.value) as DecorationProblem[]).map((problem) => ({
      ...problem,
      message: escapeText(`the member ${member} reports: ${problem.message}`),
    }));
  } catch {
    // An answer that cannot be read still shows that a majority answers.
    return [];
  }
}

/** Like `clock.after`, but the timer does not keep the process alive. A client that nobody has stopped must not do so just to check on its member. */
function backgroundTimer(clock: Clock, delayMs: number, callback: () => void): () => void {
  if (clock !== systemClock) return clock.after(delayMs, callback);
  const timer = realTime.setTimeout(callback, delayMs);
  // Browsers have no `unref`.
  (timer as unknown as { unref?(): void }).unref?.();
  return () => realTime.clearTimeout(timer);
}
