// A voter that starts on a copy or on an empty storage has a new incarnation, and does not vote until a majority has confirmed it (rule P10).
import type { HealthProblem, NodeId } from '../../contracts/index.ts';
import { escapeText } from '../../contracts/index.ts';
import { spareVotes } from '../../protocol/terms/quorum.ts';
import type { HealthParts } from './health-parts.ts';
import { nextEpochOf } from './voter-progress.ts';

/** Returns the voters that run under another incarnation than the log lists for them. */
export function unconfirmedVoters(core: HealthParts): readonly NodeId[] {
  const { incarnation, self } = core.protocol.view;
  return [...nextEpochOf(core).incarnations].flatMap(([id, listed]) => {
    const present = id === self.id ? incarnation : core.contacts.rejoiningAs(id);
    return (present ?? listed) === listed ? [] : id;
  });
}

/** Returns a problem if the other voters are too few to confirm the unconfirmed ones, even if all of them run. Waiting then never helps. */
export function lostMajority(core: HealthParts): HealthProblem | undefined {
  const ids = unconfirmedVoters(core);
  const lacking = -spareVotes(nextEpochOf(core), (id) => !ids.includes(id));
  if (ids.length === 0 || lacking <= 0) return undefined;
  const names = escapeText(ids.join(', '));
  const cause = ids.length === 1 ? 'runs on a copy or on a new directory' : 'run on copies or on new directories';
  const forced = ids.length === 1 ? names : `${lacking} of them`;
  return {
    code: 'noVotes',
    message: `${names} ${cause}, and the other voters are no majority`,
    remedy: `start all members, and run "paxakos force-active" or call forceActive() on ${forced}. Writes that only the original directories have are then lost`,
  };
}
