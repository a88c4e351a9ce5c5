import {
  AbortedError,
  type AppendError,
  type AppendLeadership,
  type Attempt,
  type AttemptListener,
  type CancelError,
  type Channel,
  type Commit,
  ExiledError,
  isPaxakosError,
  LostError,
  type NodeInfo,
  type Route,
} from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { isAppendError, randomId, realTime } from '@paxakos/core/plugin-kit';
import { type WireError, wireErrorOf } from '@paxakos/errors/internal';
import { RequestTable, Resequencer } from '@paxakos/requests';
import type { AppendRouter } from './append-router.ts';
import type { AnswerItem, AppendItem, DelegationMessage, RequestItem } from './delegation-message.ts';
import { encodeDelegationMessage } from './encode-delegation-message.ts';

/** Limits on how much this node remembers for its peers. */
const requestsMax = 16_384;
const sessionsMax = 256;
const sessionsOfPeerMax = 2;
const rememberMs = 60_000;
const answersOfMessageMax = 4_096;

/** The result of a request, without its id. */
type Answer =
  { readonly type: 'committed'; readonly round: number } | { readonly type: 'failed'; readonly error: WireError };

/** The requests of one appender, which is a node that sends its appends here. The session ends when the appender or this node restarts. */
interface AppenderSession {
  readonly token: string;
  readonly nonce: string;
  peer: NodeInfo;
  readonly table: RequestTable<Answer>;
  readonly work: Map<number, Work>;
  /** The answers to send at the end of this turn of the event loop; `undefined` if no message is scheduled. */
  unsentAnswers: AnswerItem[] | undefined;
}

/**
 * Appends the entries that other nodes send. Each request belongs to a session, which ends when this node restarts. So the node
 * never handles a request that it may have handled before the restart. The node appends each entry once, through the layers below,
 * and never forwards it.
 */
export class Delegatee {
  readonly #host: InternalHost;
  readonly #channel: Channel;
  readonly #doubtMs: () => number;
  readonly #router: AppendRouter;
  /** The sessions, ordered by last use. */
  readonly #sessions = new Map<string, AppenderSession>();
  readonly #local: Route;
  readonly #resequencer: Resequencer;

  constructor(host: InternalHost, channel: Channel, doubtMs: () => number, router: AppendRouter, local: Route) {
    this.#local = local;
    this.#host = host;
    this.#channel = channel;
    this.#doubtMs = doubtMs;
    this.#router = router;
    this.#resequencer = new Resequencer(host.afterTransfers);
  }

  /** The number of requests from other nodes that are in progress. */
  get working(): number {
    let working = 0;
    for (const { table } of this.#sessions.values()) working += table.working;
    return working;
  }

  /** The number of requests from other nodes that this node remembers. */
  get remembered(): number {
    let remembered = 0;
    for (const { table } of this.#sessions.values()) remembered += table.size;
    return remembered;
  }

  hello(peer: NodeInfo, nonce: string): void {
    const ofPeer = [...this.#sessions.values()].filter((session) => session.peer.id === peer.id);
    let session = ofPeer.find((other) => other.nonce === nonce);
    if (session === undefined) {
      if (ofPeer.length >= sessionsOfPeerMax) this.#sessions.delete((ofPeer[0] as AppenderSession).token);
      for (const token of this.#sessions.keys()) {
        if (this.#sessions.size < sessionsMax) break;
        this.#sessions.delete(token);
      }
      const token = randomId(this.#host.random);
      const table = new RequestTable<Answer>(requestsMax, rememberMs);
      session = { token, nonce, peer, table, work: new Map(), unsentAnswers: undefined };
      this.#sessions.set(token, session);
    }
    this.#send(peer, { type: 'welcome', nonce, session: session.token });
  }

  requests(peer: NodeInfo, { session: token, floor, items }: Extract<DelegationMessage, { type: 'requests' }>): void {
    const session = this.#sessions.get(token);
    if (session === undefined || session.peer.id !== peer.id)
      return this.#send(peer, { type: 'unknownSession', session: token });
    this.#sessions.delete(token);
    this.#sessions.set(token, session);
    session.peer = peer;
    const now = this.#host.clock.now();
    session.table.release(floor, now);
    // A message without appends is a poll. It is answered immediately, so that the peer knows that this node is running.
    if (!items.some(({ type }) => type === 'append')) this.#answerSoon(session);
    for (const item of items) this.#request(session, item, now);
  }

  #request(session: AppenderSession, item: RequestItem, now: number): void {
    const { table, work } = session;
    const { id } = item;
    const state =
      item.type === 'append'
        ? table.take(id, now)
        : item.type === 'again'
          ? table.look(id)
          : table.refuse(id, refused(this.#host), now);
    switch (state.type) {
      case 'take':
        this.#append(session, item as AppendItem);
        break;
      case 'working':
        if (item.type === 'cancel') work.get(id)?.cancel();
        break;
      case 'answered':
        this.#answerSoon(session, { id, ...state.answer });
        break;
      case 'missing':
      case 'forgotten':
        this.#answerSoon(session, { type: state.type, id });
        break;
      // The table of requests is full, so this request is treated as lost. The peer will ask about it, and send it again.
      case 'full':
        break;
    }
  }

  #append(session: AppenderSession, item: AppendItem): void {
    const { id, ticket, mustLead } = item;
    const work = new Work(this.#host, this.#doubtMs, (round, error) => {
      const answer: Answer =
        round === undefined
          ? { type: 'failed', error: wireErrorOf(this.#withSuccessor(error), this.#host.codec) }
          : { type: 'committed', round };
      if (mustLead) this.#router.countLocalAttempt(-1);
      if (round === undefined && ticket !== undefined) this.#resequencer.onFailure(ticket);
      session.work.delete(id);
      session.table.answer(id, answer, this.#host.clock.now());
      this.#answerSoon(
        session,
        answer.type === 'committed' ? { type: 'committed', id, round: answer.round } : { id, ...answer },
      );
    });
    session.work.set(id, work);
    if (mustLead) this.#router.countLocalAttempt(1);
    if (ticket === undefined) this.#begin(session, item, work);
    else this.#resequencer.add(session.peer.id, ticket, this.#begin.bind(this, session, item, work));
  }

  #begin(session: AppenderSession, item: AppendItem, work: Work): void {
    if (work.phase === 'cancelled') return;
    work.phase = 'begun';
    const { entryId, payload, ticket, from, to, mustLead, isChange } = item;
    const isRanged = from !== undefined || to !== undefined;
    const rounds = isRanged ? { from: from ?? 1, to: to ?? Number.MAX_SAFE_INTEGER } : undefined;
    const kind = isChange ? 'members' : 'application';
    try {
      if (!this.#mayAppend(session.peer, isChange)) throw new ExiledError('none');
      const append = this.#host.receiveAppend({
        kind,
        id: entryId,
        payload,
        ticket,
        rounds,
        leadership: this.#leadershipOf(item),
      });
      append.sparesLeader = mustLead;
      work.attempt = this.#local.begin(append, work);
    } catch (error) {
      work.onFailure(error);
    }
  }

  /**
   * Returns true if the peer may send this append. A member always may. A removed node may send entries, but no change of members, while it still
   * votes in open rounds. If this node refused those entries, the removed node would only bid for leadership itself.
   */
  #mayAppend(peer: NodeInfo, isChange: boolean): boolean {
    const { node, openRounds } = this.#host;
    const isPeer = ({ id }: NodeInfo): boolean => id === peer.id;
    if (node.members.all.some(isPeer)) return true;
    return !isChange && openRounds().clusters.some(({ members }) => members.some(isPeer));
  }

  /**
   * Returns the error to send to the peer. If it is a `LostError`, the result names the candidate that has deposed this node, because core names a
   * node only once it leads. Without a name, the peer would bid for leadership itself, and depose that candidate.
   */
  #withSuccessor(error: unknown): unknown {
    if (!isPaxakosError(error, 'PAXAKOS_LOST')) return error;
    const { effect, leader } = error as LostError;
    const successor = this.#router.leader;
    return successor === undefined || successor === leader ? error : new LostError(effect, successor);
  }

  #leadershipOf({ leadership, mustLead }: AppendItem): AppendLeadership {
    const { node, isBidding } = this.#host;
    // An append that was meant for the leader may start a bid here only if no other node is known to lead. If this node is already bidding, the
    // append waits for that bid. After a refusal, the sender would send the append back and forth, or depose this node.
    const mayAcquire = !mustLead || isBidding() || (node.leader === node.id && this.#router.leader === undefined);
    return leadership === 'acquire' && !mayAcquire ? 'require' : leadership;
  }

  /** Sends an answer at the end of this turn of the event loop, in one message with the other answers of the turn. */
  #answerSoon(session: AppenderSession, item?: AnswerItem): void {
    if (session.unsentAnswers === undefined) {
      session.unsentAnswers = [];
      realTime.queueMicrotask(() => this.#flush(session));
    }
    if (item !== undefined) session.unsentAnswers.push(item);
  }

  #flush(session: AppenderSession): void {
    const { unsentAnswers = [], peer, token } = session;
    session.unsentAnswers = undefined;
    for (let at = 0; at === 0 || at < unsentAnswers.length; at += answersOfMessageMax)
      this.#send(peer, { type: 'answers', session: token, items: unsentAnswers.slice(at, at + answersOfMessageMax) });
  }

  #send(peer: NodeInfo, message: DelegationMessage): void {
    this.#channel.send([peer], encodeDelegationMessage(message));
  }
}

/** This node's only attempt to append the entry of a peer's request. If the attempt fails, the peer decides whether to try again. */
class Work implements AttemptListener {
  attempt: Attempt | undefined;
  /**
   * A request is `'held'` while it waits for the previous append of its session, which may arrive later. It becomes `'cancelled'` only if it is
   * cancelled during that wait.
   */
  phase: 'held' | 'begun' | 'cancelled' = 'held';
  readonly #host: InternalHost;
  readonly #doubtMs: () => number;
  readonly #end: (round: number | undefined, error?: unknown) => void;
  #stall: AppendError | undefined;
  #cancelTimer: (() => void) | undefined;
  #isOverdue = false;

  constructor(host: InternalHost, doubtMs: () => number, end: (round: number | undefined, error?: unknown) => void) {
    this.#host = host;
    this.#doubtMs = doubtMs;
    this.#end = end;
  }

  cancel(): void {
    const errorOf: CancelError = (effect) => new AbortedError(effect, 'cancelled');
    if (this.phase !== 'held') return this.attempt?.cancel(errorOf);
    this.phase = 'cancelled';
    this.onFailure(errorOf('none'));
  }

  onCommit({ round }: Commit<unknown>): void {
    this.#cancelTimer?.();
    this.#end(round);
  }

  /**
   * Called if the attempt makes no progress. The entry may still be committed, so the attempt waits for `doubtMs`, and is then cancelled. The
   * infinite delay that this method returns prevents a retry.
   */
  onStall(error: AppendError): number {
    this.#stall = error;
    this.#cancelTimer ??= this.#host.clock.after(this.#doubtMs(), () => {
      this.#isOverdue = true;
      this.attempt?.cancel((effect) => new AbortedError(effect, undefined));
    });
    return Number.POSITIVE_INFINITY;
  }

  onFailure(error: unknown): void {
    this.#cancelTimer?.();
    const isStalled = this.#isOverdue && isAppendError(error) && error.effect === 'unknown';
    // End the request in a microtask, because this node may be about to learn who has deposed it, and the answer should name that node.
    realTime.queueMicrotask(() => this.#end(undefined, isStalled ? this.#stall : error));
  }
}

function refused({ codec }: InternalHost): Answer {
  return { type: 'failed', error: wireErrorOf(new AbortedError('none', undefined), codec) };
}
