import type { AnyLogEntry, Candidacy, Codec, CoordNum, RoundNum, Voter } from '../../contracts/index.ts';
import { InvalidError } from '../../contracts/index.ts';
import type { Entry } from '../../contracts/message.ts';
import type { EncodedCandidateVote, EncodedProposalVote, VoterHooks } from '../../protocol/index.ts';
import { callHook, isThenable } from './call-hook.ts';

const nothing = new Uint8Array();
const plainYea: { readonly vote: 'yea'; readonly data: Uint8Array } = { vote: 'yea', data: nothing };

/** The dependencies of a safe voter. */
export interface SafeVoterParts<E extends AnyLogEntry> {
  readonly codec: Codec;
  decode(entry: Entry): E;
  onError(hook: string, error: unknown): void;
}

/**
 * Makes an application's voter safe to call. If a hook throws, the node votes against the candidate or the proposal, and reports
 * the error.
 */
export class SafeVoter<E extends AnyLogEntry> implements VoterHooks {
  readonly #parts: SafeVoterParts<E>;
  #voter: Voter<E>;

  constructor(voter: Voter<E>, parts: SafeVoterParts<E>) {
    this.#voter = voter;
    this.#parts = parts;
  }

  /** Wraps the current voter in the voter of a decoration. */
  wrap(wrap: (next: Required<Voter<E>>) => Voter<E>): void {
    const inner = this.#voter;
    // `next` lets the decoration call the wrapped voter. Its functions throw if that voter returns an invalid vote, which the decoration could
    // otherwise mistake for a yea.
    const next: Required<Voter<E>> = {
      contemplateCandidate: (candidacy) =>
        inner.contemplateCandidate === undefined
          ? { vote: 'yea' }
          : checkedVote('contemplateCandidate', inner.contemplateCandidate(candidacy), 'abstain'),
      contemplateProposal(proposal) {
        if (inner.contemplateProposal === undefined) return { vote: 'yea' };
        const vote = checkedVote('contemplateProposal', inner.contemplateProposal(proposal), 'nay');
        // If `mayReject` is false, the node accepts the proposal even after a nay. So the decoration sees a yea in that case.
        return vote.vote === 'yea' || proposal.mayReject ? vote : { vote: 'yea' };
      },
      observeCommit: (round, number) => inner.observeCommit?.(round, number),
    };
    const outer = wrap(next);
    // If neither the decoration nor the wrapped voter has a hook, the result lacks it too. The node then skips that call for each entry.
    const hook = <Name extends keyof Voter<E>>(name: Name): Pick<Voter<E>, Name> => {
      const own = outer[name]?.bind(outer) ?? (inner[name] && next[name]);
      return (own === undefined ? {} : { [name]: own }) as Pick<Voter<E>, Name>;
    };
    this.#voter = { ...hook('contemplateCandidate'), ...hook('contemplateProposal'), ...hook('observeCommit') };
  }

  contemplateCandidate(candidacy: Candidacy): EncodedCandidateVote {
    if (this.#voter.contemplateCandidate === undefined) return plainYea;
    try {
      const vote = checkedVote('contemplateCandidate', this.#voter.contemplateCandidate(candidacy), 'abstain');
      return vote.vote === 'abstain' ? { vote: 'abstain', data: this.#encode(vote.data) } : plainYea;
    } catch (error) {
      this.#parts.onError('voter.contemplateCandidate', error);
      return { vote: 'abstain', data: nothing };
    }
  }

  contemplateProposal(round: RoundNum, number: CoordNum, entry: Entry, mayReject: boolean): EncodedProposalVote {
    if (this.#voter.contemplateProposal === undefined) return plainYea;
    try {
      const decode = (): E | undefined => (entry.kind === 'application' ? this.#parts.decode(entry) : undefined);
      const proposal = { round, number, leader: number.node, mayReject, entry: decode };
      const vote = checkedVote('contemplateProposal', this.#voter.contemplateProposal(proposal), 'nay');
      if (vote.vote === 'yea' && vote.data === undefined) return plainYea;
      return { vote: vote.vote, data: this.#encode(vote.data) };
    } catch (error) {
      this.#parts.onError('voter.contemplateProposal', error);
      return { vote: 'nay', data: nothing };
    }
  }

  observeCommit(round: RoundNum, number: CoordNum): void {
    if (this.#voter.observeCommit === undefined) return;
    callHook(
      () => this.#voter.observeCommit?.(round, number),
      (error) => this.#parts.onError('voter.observeCommit', error),
    );
  }

  #encode(data: unknown): Uint8Array {
    // Copied, because the application's codec may reuse its buffer.
    return data === undefined ? nothing : new Uint8Array(this.#parts.codec.encode(data));
  }
}

function checkedVote<Vote>(hook: string, vote: Vote, against: 'abstain' | 'nay'): Vote {
  // A hook may be asynchronous by mistake. In that case, an unhandled rejection must not crash the process.
  if (isThenable(vote)) vote.then(undefined, () => {});
  const { vote: said } = (vote ?? {}) as { readonly vote?: unknown };
  if (said !== 'yea' && said !== against)
    throw new InvalidError(`voter.${hook}()`, vote, `return { vote: 'yea' } or { vote: '${against}' } synchronously`);
  return vote;
}
