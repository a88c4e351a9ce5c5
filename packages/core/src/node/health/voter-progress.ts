// Tells how far the voters are behind the log.
import type { NodeId, RoundNum } from '../../contracts/index.ts';
import type { Epoch } from '../../protocol/index.ts';
import type { HealthParts } from './health-parts.ts';

/** Returns the voters of the next round. */
export function nextEpochOf(core: HealthParts): Epoch {
  const { learner, window } = core.protocol.view;
  return window.epochOf(learner.committed + 1) ?? window.latest ?? { from: 1, members: [], incarnations: new Map() };
}

/** Returns the last round that some member knows to be committed. */
export function greatestCommittedOf(core: HealthParts): RoundNum {
  const { audience, learner, peers } = core.protocol.view;
  return Math.max(learner.greatest, ...audience.map(({ id }) => peers.get(id)?.committed ?? 0));
}

/** Returns the number of committed rounds that a member lacks, by its last report. */
export function lagOf(core: HealthParts, id: NodeId): number {
  const { learner, peers, self } = core.protocol.view;
  return greatestCommittedOf(core) - (id === self.id ? learner.committed : (peers.get(id)?.committed ?? 0));
}

/** Returns true if a member lags too far to accept a new entry. */
export function isBehind(core: HealthParts, id: NodeId): boolean {
  return lagOf(core, id) >= core.options.tuning.acceptAheadMax;
}

/**
 * Returns true if a voter cannot help to commit further entries: it lags too far, or it lacks the entry that made it a voter, because it is new or
 * needs a snapshot. Needing a snapshot alone does not keep a voter from voting.
 */
export function cannotVote(core: HealthParts, id: NodeId): boolean {
  const { missing, newcomers, protocol } = core;
  const lacked = missing.stranded.roundOf(id) ?? Number.POSITIVE_INFINITY;
  return isBehind(core, id) || newcomers.isAdvanceVoter(id) || lacked <= (protocol.view.window.factOf(id)?.since ?? 0);
}
