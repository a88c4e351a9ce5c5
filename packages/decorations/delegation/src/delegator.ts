import {
  AbortedError,
  type AnyLogEntry,
  type AppendEffect,
  type AppendError,
  type AppendFunction,
  type AppendLeadership,
  type AppendOptions,
  type Channel,
  type Commit,
  type DecorationHost,
  type NodeId,
  type NodeInfo,
  OverloadedError,
  type Session,
  ShutDownError,
} from '@paxakos/core/contracts';
import { TicketIssuer, whenAborted } from '@paxakos/core/plugin-kit';
import type { AppendRouter, Destination } from './append-router.ts';
import type { AppendSender, Attempt, DelegationResult, EncodedAppend } from './append-sender.ts';
import { AttemptWindow } from './attempt-window.ts';
import { DelegatedAppend } from './delegated-append.ts';
import { DelegateeSession, type DelegateeSessionTimes } from './delegatee-session.ts';
import type { DelegationMessage } from './delegation-message.ts';
import { Outcomes } from './outcomes.ts';
import type { Request, RequestResult } from './request.ts';

/** The dependencies of a delegator. */
export interface DelegatorParts {
  readonly host: DecorationHost;
  readonly channel: Channel;
  readonly router: AppendRouter;
  readonly queuedBytesMax: number;
  readonly times: DelegateeSessionTimes;
}

/**
 * The maximum size of an entry that is sent to another node, in bytes. A larger entry might not fit into a message, so this node
 * appends such an entry itself.
 */
const payloadBytesMax = 32 * 1024 * 1024;
const sessionsMax = 64;
const leaderships: ReadonlySet<unknown> = new Set<AppendLeadership>(['acquire', 'require', 'check']);

/** Sends this node's appends to their delegatees, and returns the results. */
export class Delegator implements AppendSender {
  readonly #parts: DelegatorParts;
  readonly #sessions = new Map<NodeId, DelegateeSession>();
  readonly #outcomes: Outcomes;
  /** Functions that cut short the waits between attempts. */
  readonly pausing: Set<() => void> = new Set();
  readonly window: AttemptWindow;
  readonly queuedBytesMax: number;
  #session: Session | undefined;
  #inFlight = 0;
  #inFlightBytes = 0;

  constructor(parts: DelegatorParts) {
    this.#parts = parts;
    this.#outcomes = new Outcomes(parts.host);
    this.window = new AttemptWindow(parts.host.clock, () => parts.times.answerMs());
    this.queuedBytesMax = parts.queuedBytesMax;
    const close = (cause?: unknown): void => {
      for (const session of this.#sessions.values()) session.close((effect) => new ShutDownError(effect, cause));
      for (const end of this.pausing) end();
    };
    parts.host.signal.addEventListener('abort', () => close(), { once: true });
    parts.host.onEvent('failure', ({ error }) => close(error));
    parts.router.onChange(() => {
      for (const session of this.#sessions.values()) session.reconsider();
    });
  }

  /** The number of appends that delegatees are handling, or that are waiting for a delegatee. */
  get inFlight(): number {
    return this.#inFlight;
  }

  get inFlightBytes(): number {
    return this.#inFlightBytes;
  }

  /** Returns true if a node has recently failed to answer. */
  isGone(id: NodeId): boolean {
    return this.#sessions.get(id)?.isGone === true;
  }

  /** Returns the session of this node's delegated appends. Begins a new one if the current one is `expired`. */
  session(expired?: Session): Session {
    const { node, random } = this.#parts.host;
    // The outcomes need not be kept, because this node gets them by applying the entries.
    if (this.#session === undefined || this.#session === expired)
      this.#session = new TicketIssuer(random, node.committed, false);
    return this.#session;
  }

  /** Calls `found` if this node applies the entry of an append. Returns a function that ends the watch. */
  watch({ item }: EncodedAppend, found: (commit: Commit<unknown>) => void): () => void {
    return this.#outcomes.watch(item.entryId, ({ commit, entry }) => {
      // The entry may belong to an earlier append with the same id.
      if (this.#isEncodedAs(entry, item.payload)) found(commit);
    });
  }

  append(next: AppendFunction, entry: AnyLogEntry, options: AppendOptions): Promise<Commit<unknown>> {
    const { host, router } = this.#parts;
    const isOver = host.signal.aborted || host.node.status === 'failed';
    // The layers below reject such an append with a more precise error.
    if (isOver || options.signal?.aborted === true || !isWellFormed(entry, options)) return next(entry, options);
    const encode = (): EncodedAppend | undefined => this.#encode(entry, options);
    // Local appends take this path too, so that they can be delegated if another node turns out to be the leader.
    return new DelegatedAppend(this, host, router, next, entry, options, encode).run();
  }

  /** Returns the encoded append, or `undefined` if it cannot be sent. */
  #encode({ id: entryId, ...rest }: AnyLogEntry, options: AppendOptions): EncodedAppend | undefined {
    const { leadership = 'acquire', round = {}, signal } = options;
    let payload: Uint8Array;
    try {
      payload = this.#parts.host.codec.encode(rest);
    } catch {
      return undefined;
    }
    if (!(payload instanceof Uint8Array) || payload.length > payloadBytesMax) return undefined;
    return { item: { leadership, from: round.from, to: round.to, entryId, payload }, signal };
  }

  /**
   * Sends an append to another node, and resolves to the result. Rejects with an `OverloadedError` if that would exceed
   * `queuedBytesMax`.
   */
  send({ peer, mustLead }: Destination, { item, signal }: EncodedAppend, attempt: Attempt): Promise<DelegationResult> {
    const { clock } = this.#parts.host;
    const { queuedBytesMax } = this;
    const bytes = item.payload.length;
    if (this.#inFlight > 0 && this.#inFlightBytes + bytes > queuedBytesMax)
      return Promise.reject(new OverloadedError(queuedBytesMax));
    this.#inFlight += 1;
    this.#inFlightBytes += bytes;
    return new Promise((resolve) => {
      const session = this.#sessionWith(peer);
      const settle = (result: DelegationResult): void => {
        attempt.onFound = undefined;
        unwatchSignal();
        this.#inFlight -= 1;
        this.#inFlightBytes -= bytes;
        resolve(result);
      };
      const finish = (result: RequestResult): void => {
        if (result.type === 'committed') settle({ type: 'committed', commit: this.#outcomes.commit(result.round) });
        else settle(result);
      };
      const now = clock.now();
      const request: Request = {
        item: { mustLead, ticket: attempt.ticket, ...item },
        finish,
        id: 0,
        phase: 'waiting',
        sentAt: now,
        resends: 0,
        floor: 0,
        error: undefined,
        endsAt: Number.POSITIVE_INFINITY,
      };
      const onAbort = (): void =>
        session.cancel(request, (effect: AppendEffect): AppendError => new AbortedError(effect, signal?.reason));
      attempt.onFound = (commit) => {
        session.forget(request);
        settle({ type: 'committed', commit });
      };
      const unwatchSignal = whenAborted(signal, onAbort);
      session.submit(request);
    });
  }

  /** Returns true if the encoding of this entry, without its id, is `payload`. */
  #isEncodedAs(entry: AnyLogEntry, payload: Uint8Array): boolean {
    const encoded = this.#encode(entry, {})?.item.payload;
    return encoded?.length === payload.length && encoded.every((byte, at) => byte === payload[at]);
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

/** Returns true if both the append's options and the entry fields that delegation uses are valid. */
function isWellFormed(entry: AnyLogEntry, options: AppendOptions): boolean {
  const { leadership = 'acquire', retry, round = {}, signal, session: _, ...others } = options;
  if (typeof entry !== 'object' || entry === null) return false;
  return (
    typeof entry.id === 'string' &&
    entry.id !== '' &&
    entry.id.length <= 4_096 &&
    typeof entry.type === 'string' &&
    leaderships.has(leadership) &&
    (retry === undefined || typeof retry === 'function') &&
    typeof round === 'object' &&
    round !== null &&
    Object.keys(round).every((name) => name === 'from' || name === 'to') &&
    [round.from, round.to].every((at) => at === undefined || (Number.isSafeInteger(at) && at > 0)) &&
    (signal === undefined || signal instanceof AbortSignal) &&
    Object.keys(others).length === 0
  );
}
