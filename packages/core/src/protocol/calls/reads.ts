import type { NodeId, NodeInfo, ReadAnswerMessage, ReadQueryMessage, RoundNum } from '../../contracts/index.ts';
import { Fifo } from '../collections/fifo.ts';
import type { Fetcher } from '../follow/fetcher.ts';
import type { Election } from '../lead/election.ts';
import { noQuorum } from '../lead/no-quorum.ts';
import type { SharedState } from '../state/shared-state.ts';
import type { AttemptFailure } from '../terms/effect.ts';
import { type ValuedVote, valueOfMajority } from '../terms/quorum.ts';
import { Resend } from '../terms/resend.ts';

/** The maximum number of `readQuery` requests in progress. Further reads wait until one of them ends, and then share the next request. */
const queriesMax = 4;

/** The time after which a read fails, in milliseconds. It equals the time for which an append is retried by default. */
const readMsMax = 30_000;

/** The reads that began in the same turn of the event loop. */
interface ReadGroup {
  readonly key: number;
  readonly startedAt: number;
}

/** One `readQuery` to all voters, which several reads share. */
interface Query {
  readonly id: number;
  readonly groups: Fifo<ReadGroup>;
  /** For each voter, the greatest round in which it had accepted an entry, or knew that one was committed. */
  readonly answers: Map<NodeId, ValuedVote>;
  readonly resend: Resend;
  sentAt: number;
  /** The time at which a leader last answered this query. */
  ledAt: number;
  /**
   * The time at which this query triggers an election, unless a leader answers first. The reads need a leader to commit the
   * rounds that they wait for.
   */
  bidAt: number | undefined;
  /** The number of elections that this query has triggered. */
  bids: number;
  /**
   * The round that another member saw in a linearizable read that began after this query was sent. If no majority answers this node, the reads can
   * proceed once this round is applied.
   */
  seenElsewhere?: RoundNum;
}

/**
 * Determines when this node's state is recent enough for linearizable reads (Charapko et al., Linearizable Quorum Reads in Paxos, 2019).
 *
 * This node asks each voter for the last round in which that voter has accepted an entry or seen a commit. Each committed entry was accepted by a
 * majority, so among the answers of any majority, at least one names that entry's round or a later one. The read waits until the state has reached
 * the greatest of these rounds. It needs no entry in the log, no write and no leader.
 */
export class Reads {
  readonly #shared: SharedState;
  readonly #election: Election;
  readonly #fetcher: Fetcher;
  /** Called if a read needs all rounds up to `through`. If `mustBid` is true, this node must also bid for leadership. */
  readonly #onNeeded: (through: RoundNum, mustBid: boolean) => void;
  /**
   * The reads that wait for the next query. They cannot join a query that was already sent, because its answers could miss entries that were
   * committed before these reads began.
   */
  #waiting = new Fifo<ReadGroup>();
  #queries: readonly Query[] = [];
  /** The id of the last query. The first id is random, so that late answers to queries from before a restart do not count. */
  #lastId: number | undefined;

  constructor(
    shared: SharedState,
    election: Election,
    fetcher: Fetcher,
    onNeeded: (through: RoundNum, mustBid: boolean) => void,
  ) {
    this.#shared = shared;
    this.#election = election;
    this.#fetcher = fetcher;
    this.#onNeeded = onNeeded;
  }

  start(key: number): void {
    this.#waiting.push({ key, startedAt: this.#shared.now });
  }

  /** The greatest round in which this node has accepted an entry, or knows that one is committed. */
  get #last(): RoundNum {
    return Math.max(this.#shared.acceptor.last, this.#shared.learner.greatest);
  }

  /**
   * Answers the `readQuery` of another node. After a restart, this process does not answer until the members have confirmed that it may vote,
   * because its storage may be an old copy (rule P15).
   */
  asked(sender: NodeInfo, { mustBid, query, through }: ReadQueryMessage): void {
    const { effects, incarnation, isConfirmed, learner } = this.#shared;
    if (through > learner.committed) this.#onNeeded(through, mustBid === true);
    const isLeader = this.#election.leading;
    if (isConfirmed) effects.send([sender], { type: 'readAnswer', query, incarnation, last: this.#last, isLeader });
  }

  /**
   * Counts an answer towards the query that it names, and towards all earlier queries. That is safe, because the reads of the earlier queries also
   * began before the answer was sent.
   */
  answered({ id: node }: NodeInfo, { incarnation, isLeader, last, query: id }: ReadAnswerMessage): void {
    // This process has not sent a query with such an id, so the answer belongs to a query from before a restart.
    if (this.#lastId === undefined || id > this.#lastId) return;
    for (const query of this.#queries) {
      if (query.id > id) break;
      const known = query.answers.get(node);
      // If a voter has answered several times, keep its lowest round. Each of its answers was sent after the reads began, so each is valid.
      if (known === undefined || known.incarnation !== incarnation || last < known.value)
        query.answers.set(node, { incarnation, value: last });
      if (isLeader) query.ledAt = this.#shared.now;
    }
  }

  readElsewhere(id: number, round: RoundNum): void {
    for (const query of this.#queries) if (query.id === id) query.seenElsewhere ??= round;
  }

  /**
   * Finishes the queries whose reads can be answered, and sends new ones. Must be called at the end of each step. `isWoken` is true if the timer
   * caused the step.
   */
  run(isWoken: boolean): void {
    if (this.#waiting.size === 0 && this.#queries.length === 0) return;
    const refusal = this.#refusal();
    if (refusal !== undefined) return this.fail(refusal);
    this.#finish(isWoken);
    this.#expire(this.#waiting, this.#queries.at(-1), isWoken);
    if (this.#waiting.size === 0 || this.#queries.length >= queriesMax || this.#shared.founding === undefined) return;
    this.#ask();
    // If this node is the only voter, its own answer is sufficient.
    this.#finish(isWoken);
  }

  #refusal(): AttemptFailure | undefined {
    const { learner, outdated } = this.#shared;
    const effect = 'none';
    if (learner.disoriented) return { code: 'disoriented', effect };
    if (outdated !== undefined) return { code: 'outdated', effect, ...outdated };
    return this.#fetcher.isExiled ? { code: 'exiled', effect } : undefined;
  }

  #ask(): void {
    const { audience, effects, now, settings } = this.#shared;
    const id = (this.#lastId ?? Math.floor(settings.random() * 2 ** 48)) + 1;
    this.#lastId = id;
    const query: Query = {
      id,
      groups: this.#waiting,
      answers: new Map(),
      sentAt: now,
      resend: new Resend().sent(this.#shared),
      ledAt: Number.NEGATIVE_INFINITY,
      bidAt: undefined,
      bids: 0,
    };
    this.#waiting = new Fifo();
    this.#queries = [...this.#queries, query];
    effects.send(audience, { type: 'readQuery', query: id, through: 0 });
  }

  #finish(isWoken: boolean): void {
    const { effects, now, window } = this.#shared;
    for (const query of this.#queries) {
      this.#answerOwn(query);
      const needed = this.#neededBy(query) ?? query.seenElsewhere;
      if (needed !== undefined && needed <= window.applied) {
        for (const { key } of query.groups.items) effects.readable(key, undefined);
        query.groups.clear();
        continue;
      }
      this.#expire(query.groups, query, isWoken);
      if (now >= query.resend.dueAt) this.#repeat(query, needed);
      effects.wakeAt(query.resend.dueAt);
    }
    this.#queries = this.#queries.filter(({ groups }) => groups.size > 0);
  }

  /** Adds this node's own answer as soon as the node may vote. */
  #answerOwn({ answers }: Query): void {
    const { incarnation, isConfirmed, self } = this.#shared;
    if (isConfirmed && answers.get(self.id)?.incarnation !== incarnation)
      answers.set(self.id, { incarnation, value: this.#last });
  }

  /**
   * Returns the round that must be applied before the reads can be answered; `undefined` until a majority has answered.
   *
   * During a membership change, the unapplied rounds have several sets of voters (epochs). Each set can commit entries without the others, so a
   * majority of each set must answer. An answer counts only under the voter's incarnation in the log (rule P10). Any majority is sufficient, so
   * this method picks the one that names the lowest rounds.
   */
  #neededBy({ answers }: Query): RoundNum | undefined {
    const { finished, window } = this.#shared;
    let needed: RoundNum | undefined;
    for (const epoch of window.epochs) {
      const last = valueOfMajority(epoch, 'least', (id) => {
        const answer = answers.get(id);
        return answer && !finished.has(answer.incarnation) ? answer : undefined;
      });
      if (last === undefined) return undefined;
      needed = Math.max(needed ?? 0, last);
    }
    return needed;
  }

  /** Asks again, because answers are missing, or because no node is committing the rounds that the reads need. */
  #repeat(query: Query, needed: RoundNum | undefined): void {
    const { audience, effects, learner, now } = this.#shared;
    const askedAt = query.sentAt;
    query.sentAt = now;
    query.resend.sent(this.#shared);
    // The rounds are already committed, and only remain to be applied locally.
    if (needed !== undefined && needed <= learner.committed) return;
    // Also ask the members for their progress. This node may be so far behind that it waits for answers from former voters, or it may have been
    // removed from the cluster.
    this.#fetcher.sendProgress(audience, true);
    const through = needed ?? 0;
    const message = { type: 'readQuery', query: query.id, through } as const;
    const bidder = through > 0 ? this.#bidderFor(query, askedAt) : undefined;
    const isOwnBid = bidder?.id === this.#shared.self.id;
    if (through > 0) this.#onNeeded(through, isOwnBid);
    if (bidder === undefined || isOwnBid) return effects.send(audience, message);
    effects.send([bidder], { ...message, mustBid: true });
    const others = audience.filter(({ id }) => id !== bidder.id);
    effects.send(others, message);
  }

  /**
   * Returns the node that must start an election now, because no leader has answered the query since `askedAt`; `undefined` if no election is due.
   * A random delay comes first, so that not all readers start an election at once. The candidate is this node. If this node may not be a candidate,
   * or has already tried without success, the candidate is a random voter.
   */
  #bidderFor(query: Query, askedAt: number): NodeInfo | undefined {
    const { now, self, settings, window } = this.#shared;
    if (this.#election.leading || query.ledAt >= askedAt) {
      query.bidAt = undefined;
      return undefined;
    }
    query.bidAt ??= now + settings.random() * settings.tuning.attemptMs;
    query.resend.dueAt = Math.max(now + 1, Math.min(query.resend.dueAt, query.bidAt));
    if (now < query.bidAt) return undefined;
    query.bidAt = undefined;
    query.resend.sent(this.#shared, false);
    query.bids += 1;
    if (query.bids === 1 && this.#election.eligible() === true) return self;
    const voters = window.latest?.members ?? [];
    return voters[Math.floor(settings.random() * voters.length)];
  }

  /**
   * Fails the reads that have timed out, but only if the timer caused this step (`isWoken`). In any other step, the answers may have arrived, and
   * only wait behind the current input. The error lists as unreachable the voters that have not answered `query`.
   */
  #expire(groups: Fifo<ReadGroup>, query: Query | undefined, isWoken: boolean): void {
    const { effects, founding, now, settings } = this.#shared;
    // A founder whose cluster has not formed yet fails a read after only `attemptMs`. If the cluster forms in the meantime, the waiting read gets
    // the full timeout, because the new voters need a moment before they answer.
    const waitMs = founding === undefined && settings.origin === 'founder' ? settings.tuning.attemptMs : readMsMax;
    for (let { first } = groups; first !== undefined; { first } = groups) {
      if (!isWoken || now < first.startedAt + waitMs) return effects.wakeAt(first.startedAt + waitMs);
      effects.readable(first.key, this.#timeoutFailure(query?.answers.keys() ?? []));
      groups.shift();
    }
  }

  #timeoutFailure(heard: Iterable<NodeId>): AttemptFailure {
    const { founding, settings } = this.#shared;
    const effect = 'none';
    if (founding !== undefined) return noQuorum(this.#shared, undefined, undefined, heard);
    return settings.origin === 'founder' ? { code: 'unfounded', effect, waitingFor: [] } : { code: 'passive', effect };
  }

  /** Fails all reads. */
  fail(failure: AttemptFailure): void {
    const groups = [...this.#queries.map((query) => query.groups), this.#waiting].flatMap(({ items }) => items);
    this.#queries = [];
    this.#waiting.clear();
    for (const { key } of groups) this.#shared.effects.readable(key, failure);
  }

  privateFields(): object {
    return { '#waiting': this.#waiting, '#queries': this.#queries, '#lastId': this.#lastId };
  }
}
