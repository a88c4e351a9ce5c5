import type { CoordNum, NodeId, Proposal, RoundNum } from '@paxakos/core/contracts';
import type { IncarnationId } from '@paxakos/core/internal';
import type { DurableRecord, ProtocolView, SnapshotImage } from '@paxakos/core/internal/protocol';
import { nameOf } from './name-of.ts';
import { orderOf } from './order-of.ts';

function reaches(number: CoordNum | undefined, bound: CoordNum): boolean {
  return number !== undefined && orderOf(number, bound) >= 0;
}

/** Throws if a rule does not hold. */
export function must(condition: boolean, rule: string): asserts condition {
  if (!condition) throw new Error(rule);
}

/**
 * Compares the votes of one incarnation with its durable data. A vote must be durable before it is sent (P1). Its coordination number must
 * not be lower than that of the previous vote (P2). Neither a crash nor a snapshot may cause the node to forget a vote (P3).
 */
export class VoteChecks {
  readonly #id: NodeId;
  readonly #incarnation: IncarnationId;
  #voted: CoordNum | undefined;
  #promised: CoordNum | undefined;
  /** The coordination number of the durable acceptance in each round. */
  readonly #accepted = new Map<RoundNum, CoordNum>();

  /** `voted` is the greatest coordination number under which the incarnation has voted so far. */
  constructor(id: NodeId, incarnation: IncarnationId, voted: CoordNum | undefined) {
    this.#id = id;
    this.#incarnation = incarnation;
    this.#voted = voted;
  }

  get voted(): CoordNum | undefined {
    return this.#voted;
  }

  /** The greatest coordination number that is durably promised. */
  get promised(): CoordNum | undefined {
    return this.#promised;
  }

  /** Remembers a record that is now durable. */
  remember(record: DurableRecord): void {
    if (record.type !== 'promise' && record.type !== 'accept') return;
    this.#raise(record.number);
    if (record.type !== 'accept') return;
    for (const index of record.entries.keys()) this.#accepted.set(record.from + index, record.number);
  }

  /** Remembers the votes in the snapshot with which a life begins. */
  restore(promised: CoordNum | undefined, accepted: readonly Proposal[]): void {
    if (promised !== undefined) this.#raise(promised);
    for (const { round, number } of accepted) this.#accepted.set(round, number);
  }

  /** Checks a snapshot that replaces all records before it (P3). */
  checkSnapshot({ promised, accepted, round }: Pick<SnapshotImage, 'promised' | 'accepted' | 'round'>): void {
    this.#mustHold('its snapshot', promised, round, (above) => accepted.find((proposal) => proposal.round === above));
  }

  /** Checks the protocol with which the node restarts. */
  checkRestart({ acceptor, learner }: Pick<ProtocolView, 'acceptor' | 'learner'>): void {
    const { voted } = this;
    must(voted === undefined || reaches(acceptor.promised, voted), `P1: ${this.#id} restarts without its votes`);
    this.#mustHold('its storage', acceptor.promised, learner.committed, (round) => acceptor.acceptedIn(round));
  }

  /** Throws if any durable vote was forgotten. Rounds up to `settled` are not checked. */
  #mustHold(
    who: string,
    promised: CoordNum | undefined,
    settled: RoundNum,
    acceptedIn: (round: RoundNum) => Proposal | undefined,
  ): void {
    const bound = this.#promised;
    must(
      bound === undefined || reaches(promised, bound),
      `P3: ${this.#id} promised ${bound === undefined ? '' : nameOf(bound)}, but ${who} lacks the promise`,
    );
    for (const [round, number] of this.#accepted) {
      const isHeld = round <= settled || reaches(acceptedIn(round)?.number, number);
      must(isHeld, `P3: ${this.#id} accepted in round ${round}, but ${who} lacks the acceptance`);
    }
  }

  /** Checks a vote that the node sends. */
  checkVote(incarnation: IncarnationId, number: CoordNum): void {
    must(incarnation === this.#incarnation, `P10: ${this.#id} votes as ${incarnation}, but is ${this.#incarnation}`);
    const text = `${this.#id} votes under ${nameOf(number)}`;
    const { voted } = this;
    must(
      voted === undefined || reaches(number, voted),
      `P2: ${text} after ${voted === undefined ? '' : nameOf(voted)}`,
    );
    must(reaches(this.#promised, number), `P1: ${text} before the number is durable`);
    this.#voted = number;
  }

  /** Checks an acceptance that the node sends. */
  checkAcceptance(incarnation: IncarnationId, number: CoordNum, from: RoundNum, to: RoundNum): void {
    this.checkVote(incarnation, number);
    for (let round = from; round <= to; round += 1) {
      const isDurable = reaches(this.#accepted.get(round), number);
      must(isDurable, `P1: ${this.#id} sends its acceptance of round ${round} before it is durable`);
    }
  }

  #raise(number: CoordNum): void {
    if (!reaches(this.#promised, number)) this.#promised = number;
  }
}
