import type { CoordNum, Entry, RoundNum } from '@paxakos/core/contracts';
import type { EncodedCandidateVote, EncodedProposalVote, VoterHooks } from '@paxakos/core/internal/protocol';
import { textOf } from './entry-of.ts';
import type { ExploredWorld } from './explored-world.ts';
import { nameOf } from './name-of.ts';

const data = new Uint8Array(0);

/** The voter hook of one process. It rejects the entries that the world lists in `rejects`, and accepts everything else. */
export class ExploredVoter implements VoterHooks {
  readonly #rejects: string;
  readonly #relents: boolean;
  /**
   * The proposals that this hook has rejected once, but will accept if they arrive again. Always empty if the world does not list this
   * process in `relenting`.
   */
  readonly rejected: Set<string> = new Set();

  constructor({ rejects = {}, relenting = '' }: ExploredWorld, process: string) {
    this.#rejects = rejects[process] ?? '';
    this.#relents = relenting.includes(process);
  }

  contemplateCandidate(): EncodedCandidateVote {
    return { vote: 'yea', data };
  }

  contemplateProposal(round: RoundNum, number: CoordNum, entry: Entry): EncodedProposalVote {
    const name = `${nameOf(number)} ${round}`;
    if (!this.#rejects.split(' ').includes(textOf(entry)) || this.rejected.has(name)) return { vote: 'yea', data };
    if (this.#relents) this.rejected.add(name);
    return { vote: 'nay', data };
  }

  observeCommit(): void {}
}
