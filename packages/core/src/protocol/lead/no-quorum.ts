import type { NodeId, RoundNum } from '../../contracts/index.ts';
import type { SharedState } from '../state/shared-state.ts';
import type { EncodedRefusal, NoQuorum } from '../terms/effect.ts';
import type { Mandate } from './mandate.ts';

/**
 * Returns the time at which a bid expires if it has not won a majority. The bid gets more time while parts of a long message, such as a
 * promise, arrive.
 */
export function bidEnd({ settings, transferredAt }: SharedState, { startedAt }: Mandate): number {
  return Math.max(startedAt, transferredAt) + settings.tuning.attemptMs;
}

/**
 * Returns true if a bid or a mandate must end, because no majority answers. `isWaiting` is true if appends are waiting for a
 * round. The other nodes do not count as silent while parts of a long message are still arriving, here or at a peer.
 */
export function isUnanswered(shared: SharedState, mandate: Mandate, isWaiting: boolean): boolean {
  const { now, settings, transferredAt, window } = shared;
  if (!mandate.established) return now >= bidEnd(shared, mandate);
  const timeoutMs = settings.tuning.attemptMs * 2;
  // After a membership change, the leader cannot propose until the new voters have promised, and their promises may never arrive. No proposal is
  // then pending whose age would reveal the stall, so `haltedSince` measures it.
  const isHalted = isWaiting && mandate.next > mandate.horizon && mandate.horizon < window.reach;
  mandate.haltedSince = isHalted ? (mandate.haltedSince ?? now) : undefined;
  const [oldest] = mandate.open.all;
  const isOverdue = oldest !== undefined && now >= oldest.openedAt + timeoutMs;
  const isSilent = now >= Math.max(mandate.heardAt, transferredAt) + timeoutMs;
  return (isOverdue && isSilent) || now >= (mandate.haltedSince ?? now) + timeoutMs;
}

/**
 * Returns the failure for an attempt that did not win a majority. The failure names the members that did not agree. If the entry was proposed in
 * the round `placed`, they follow from the votes in that round, and otherwise from the votes in the election. `heard` contains further members that
 * have answered, and so are not listed as unreachable.
 */
export function noQuorum(
  shared: SharedState,
  mandate: Mandate | undefined,
  placed: RoundNum | undefined,
  heard: Iterable<NodeId> = [],
): NoQuorum {
  const { learner, self, window } = shared;
  const open = placed === undefined ? undefined : mandate?.open.get(placed);
  const round = placed ?? learner.committed + 1;
  const epoch = window.epochOf(round);
  const members = epoch?.members ?? shared.settings.initial.members;
  const rejections = [...(open?.rejections ?? [])];
  const abstentions = open === undefined ? (mandate?.abstentions ?? []) : [];
  const answered = new Set([...heard, ...[...abstentions, ...rejections].map((refusal) => refusal.node)]);
  for (const node of open?.votes ?? []) answered.add(node);
  const unreachable: EncodedRefusal[] = [];
  for (const { id } of members) {
    if (id === self.id || answered.has(id)) continue;
    const voter = epoch?.incarnations.get(id);
    const covered = open === undefined && voter !== undefined && mandate?.coverage.covers(id, voter, round) === true;
    if (!covered) unreachable.push({ node: id, data: 'no answer in time' });
  }
  const discards: EncodedRefusal[] = [];
  for (const { id, votes } of window.members) {
    // A learner has no vote that could count.
    if (votes === false || epoch === undefined || epoch.members.some((member) => member.id === id)) continue;
    const isKnown = window.incarnationOf(id) !== undefined;
    const data = isKnown
      ? 'this member does not vote on this round yet'
      : 'the log does not know the incarnation of this member';
    discards.push({ node: id, data });
  }
  return {
    code: 'noQuorum',
    effect: placed === undefined ? 'none' : 'unknown',
    abstentions,
    rejections,
    discards,
    unreachable,
    voters: epoch === undefined ? [] : members.map(({ id }) => id),
  };
}
