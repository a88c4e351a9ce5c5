import type { DecorationProblem, NodeId, RoundNum } from '@paxakos/core/contracts';
import { DivergedError } from '@paxakos/errors';
import type { DigestVotes } from './digest-votes.ts';

/** The latest comparison with one voter. */
interface VoterComparison {
  readonly round: RoundNum;
  /** The time from which the difference is reported; `undefined` if the voter had the same state, or none. */
  readonly reportAt: number | undefined;
}

const remedy =
  'start all members. If the difference stays, find the wrong state, and call eject() on each node that has it, or recover these nodes as ' +
  `after a lost disk. ${DivergedError.usualCauses}`;

/**
 * Records the voters whose state differs from this node's state, for as long as no majority shows which state is right. Unconfirmed copies of another
 * node's state do not count for that majority.
 */
export class Differences {
  #comparisons = new Map<NodeId, VoterComparison>();

  /**
   * Records the comparisons of a checkpoint that did not confirm this node's state. A voter that has not answered keeps its earlier result. A
   * difference is reported only from `reportAt` on, so that late answers can still form a majority.
   */
  note(votes: DigestVotes, round: RoundNum, reportAt: number): void {
    for (const [id, differs] of votes.answers(round)) {
      const before = this.#comparisons.get(id);
      if (before !== undefined && before.round > round) continue;
      this.#comparisons.set(id, {
        round,
        reportAt: differs ? Math.min(reportAt, before?.reportAt ?? reportAt) : undefined,
      });
    }
  }

  /** Forgets the comparisons up to a round in which this node's state was confirmed. Without a round, forgets all. */
  clear(through: RoundNum = Number.POSITIVE_INFINITY): void {
    this.#comparisons = new Map([...this.#comparisons].filter(([, { round }]) => round > through));
  }

  problem(now: number): DecorationProblem | undefined {
    const differing = [...this.#comparisons].filter(([, { reportAt }]) => reportAt !== undefined && reportAt <= now);
    if (differing.length === 0) return undefined;
    const ids = differing.map(([id]) => id).sort();
    const round = Math.max(...differing.map(([, comparison]) => comparison.round));
    const message = `the state of this node differs from that of ${ids.join(', ')} in round ${round}, and no majority of independent states tells which is right`;
    return { code: 'statesDiffer', message, remedy };
  }
}

/** One wrong copy can be an accident. The problem is tolerated, because the node is unhealthy anyway whenever it has no state. */
export function copiesProblem(wrongCopies: number): DecorationProblem | undefined {
  if (wrongCopies < 2) return undefined;
  const message = `this node has discarded ${wrongCopies} fetched states in a row, because each differed from the state of the majority`;
  return { code: 'copiesDiffer', message, remedy: DivergedError.copyRemedy.replace('If', 'if'), isTolerated: true };
}
