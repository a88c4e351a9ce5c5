import type { Proposal } from '../../contracts/index.ts';
import type { Entry } from '../../contracts/message.ts';
import type { EncodedProposalVote, VoterHooks } from './settings.ts';

/**
 * Returns true if the application's voter hook may reject a proposal. It must not reject an entry that a new leader proposes again (`isRepeated`),
 * because that entry may already be committed, and no other one can take its round. Nor may it reject a system entry, which has no content that an
 * application could judge, and which the log needs in order to continue.
 */
export function mayReject(entry: Entry, isRepeated: boolean): boolean {
  return !isRepeated && entry.kind === 'application';
}

/** Asks the voter hook about a proposal. The vote is a nay only if the hook may reject the proposal. */
export function voteOn(
  voter: VoterHooks,
  { entry, number, round }: Proposal,
  isRepeated: boolean,
): EncodedProposalVote {
  const isOpen = mayReject(entry, isRepeated);
  const vote = voter.contemplateProposal(round, number, entry, isOpen);
  return vote.vote === 'yea' || isOpen ? vote : { vote: 'yea', data: new Uint8Array() };
}
