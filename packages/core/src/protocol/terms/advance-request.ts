import type { MemberFact, RejoinMessage, RoundNum } from '../../contracts/index.ts';

/**
 * Returns the `since` of an advance `rejoin` request, whose sender has not caught up. The round is counted down from the greatest safe integer, so
 * that it cannot be taken for the `since` of an ordinary request, which a leader grants even if that raises the majority.
 */
export function advanceSince({ since }: MemberFact): RoundNum {
  return Number.MAX_SAFE_INTEGER - since;
}

/** Returns true if the sender of a request has not caught up. */
export function isAdvanceRequest({ since = 0 }: RejoinMessage): boolean {
  return since > Number.MAX_SAFE_INTEGER / 2;
}
