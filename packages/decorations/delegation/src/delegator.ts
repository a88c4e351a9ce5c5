import {
  type AppendError,
  type Attempt,
  type AttemptListener,
  type CancelError,
  type Channel,
  type Commit,
  type Format,
  type NodeId,
  type NodeInfo,
  OverloadedError,
  type RoundNum,
  type Route,
  type RoutedAppend,
  ShutDownError,
} from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import type { AppendRouter, Destination } from './append-router.ts';
import { AttemptWindow } from './attempt-window.ts';
import { BulkGate } from './bulk-gate.ts';
import { type AttemptContext, DelegatedAttempt, type ResultListener } from './delegated-attempt.ts';
import { DelegateeSession, type DelegateeSessionTimes } from './delegatee-session.ts';
import type { DelegationMessage } from './delegation-message.ts';
import type { Request, RequestResult } from './request.ts';
import { TicketFailures } from './ticket-failures.ts';

/** The dependencies of a delegator. */
export interface DelegatorParts {
  readonly host: InternalHost;
  readonly channel: Channel;
  readonly format: Format;
  readonly router: AppendRouter;
  readonly local: Route;
  readonly queuedBytesMax: number;
  readonly times: DelegateeSessionTimes;
}

/**
 * The maximum size of an entry that is sent to another node, in bytes. A larger entry might not fit into a message, so this node
 * appends such an entry itself.
 */
const payloadBytesMax = 32 * 1024 * 1024;
const sessionsMax = 64;

const fitsMessage = (append: RoutedAppend): boolean => append.entry.bytes.length <= payloadBytesMax;

/** The route of this node's appends to their delegatees. */
export class Delegator implements Route, AttemptContext {
  readonly self: NodeId;
  readonly router: AppendRouter;
  readonly local: Route;
  readonly window: AttemptWindow;
  readonly failures: TicketFailures | undefined;
  readonly queuedBytesMax: number;
  /** The number of appends that delegatees are handling, or that are waiting for a delegatee, and the size of their entries. */
  inFlight = 0;
  inFlightBytes = 0;
  readonly #parts: DelegatorParts;
  readonly #sessions = new Map<NodeId, DelegateeSession>();
  readonly gate: BulkGate;
  #isOver = false;

  constructor(parts: DelegatorParts) {
    const { host, router, times } = parts;
    this.#parts = parts;
    this.self = host.node.id;
    this.router = router;
    this.local = parts.local;
    this.window = new AttemptWindow(host.clock, () => times.answerMs());
    this.failures = router.hasChooser ? new TicketFailures() : undefined;
    this.queuedBytesMax = parts.queuedBytesMax;
    const attempts: Route = { begin: (append, listener) => new DelegatedAttempt(this, append, listener) };
    this.gate = new BulkGate(attempts, { ...host.tuning, delegatedBytesMax: this.queuedBytesMax }, this);
    const close = (cause?: unknown): void => {
      this.#isOver = true;
      this.gate.close(() => new ShutDownError('none', cause));
      this.window.close(() => new ShutDownError('none', cause));
      for (const session of this.#sessions.values()) session.close((effect) => new ShutDownError(effect, cause));
    };
    host.signal.addEventListener('abort', () => close(), { once: true });
    host.onEvent('failure', ({ error }) => close(error));
    router.onChange(() => {
      for (const session of this.#sessions.values()) session.reconsider();
      this.#sessions.get(host.likelyLeader.detour?.at(-1) ?? '')?.reroute();
    });
  }

  /**
   * Begins an attempt. Even an attempt on this node passes through the gate and `DelegatedAttempt`, so that it can move if another node turns out to
   * be the leader.
   */
  begin(append: RoutedAppend, listener: AttemptListener): Attempt {
    return this.#isOver ? this.local.begin(append, listener) : this.gate.begin(append, listener);
  }

  reaches(peer: NodeId, append: RoutedAppend): boolean {
    return !this.#isOver && this.#sessions.get(peer)?.isGone !== true && fitsMessage(append);
  }

  sparesLeader(append: RoutedAppend): boolean {
    const { hasChooser, leader } = this.router;
    const { format, host } = this.#parts;
    if (hasChooser || leader === undefined) return !hasChooser;
    // A leader that declares no format of this decoration lacks it, or has not answered yet.
    const takesAppends = host.likelyLeader.detour !== undefined || format.readBy(leader) > 1;
    return takesAppends && fitsMessage(append);
  }

  send(destination: Destination, append: RoutedAppend, listener: ResultListener): Attempt {
    const { peer, mustLead } = destination;
    const { payload } = append;
    if (this.#isOver) throw new ShutDownError('none');
    if (this.inFlight > 0 && this.inFlightBytes + payload.length > this.queuedBytesMax)
      throw new OverloadedError(this.queuedBytesMax);
    append.prepareToLeave();
    const { kind, id, ticket, rounds, leadership } = append;
    const session = this.#sessionWith(peer);
    const request = new CountedRequest(this, session, destination, listener, {
      type: 'append',
      id: 0,
      leadership,
      mustLead,
      from: rounds?.from,
      to: rounds?.to,
      ticket,
      entryId: id,
      payload,
      isChange: kind === 'members',
    });
    session.submit(request);
    return request;
  }

  commitOf(round: RoundNum): Commit<unknown> {
    return this.#parts.host.commitOf(round);
  }

  receive({ id }: NodeInfo, message: DelegationMessage): void {
    const session = this.#sessions.get(id);
    if (message.type === 'welcome') session?.welcome(message);
    else if (message.type === 'answers') session?.answers(message);
    else if (message.type === 'unknownSession') session?.unknownSession(message.session);
  }

  #sessionWith(peer: NodeId): DelegateeSession {
    const known = this.#sessions.get(peer);
    if (known !== undefined) return known;
    for (const [id, other] of this.#sessions)
      if (this.#sessions.size >= sessionsMax && other.isIdle) this.#sessions.delete(id);
    const { channel, host, router, times } = this.#parts;
    const session = new DelegateeSession({
      peer,
      clock: host.clock,
      random: host.random,
      codec: host.codec,
      channel,
      info: () => host.node.members.all.find(({ id }) => id === peer) ?? { id: peer },
      isStillWanted: () => router.mayLead(peer),
      times,
    });
    this.#sessions.set(peer, session);
    return session;
  }
}

/**
 * A request that counts towards the delegator's `inFlight` until it finishes or is dropped. One object is both `Request` and `Attempt`, to save
 * memory in a burst of thousands of appends.
 */
class CountedRequest implements Request, Attempt {
  readonly item: Request['item'];
  id = 0;
  phase: Request['phase'] = 'waiting';
  sentAt = 0;
  resends = 0;
  floor = 0;
  error: AppendError | undefined;
  endsAt = Number.POSITIVE_INFINITY;
  readonly #delegator: Delegator;
  readonly #session: DelegateeSession;
  readonly #destination: Destination;
  readonly #listener: ResultListener;

  constructor(
    delegator: Delegator,
    session: DelegateeSession,
    destination: Destination,
    listener: ResultListener,
    item: Request['item'],
  ) {
    this.#delegator = delegator;
    this.#session = session;
    this.#destination = destination;
    this.#listener = listener;
    this.item = item;
    this.#count(1);
  }

  finish(result: RequestResult): void {
    this.#count(-1);
    this.#listener.onResult(this.#destination, result);
  }

  cancel(errorOf: CancelError): void {
    this.#session.cancel(this, errorOf);
  }

  drop(): void {
    this.#session.forget(this);
    this.#count(-1);
  }

  #count(change: 1 | -1): void {
    this.#delegator.inFlight += change;
    this.#delegator.inFlightBytes += change * this.item.payload.length;
  }
}
