import type { RoundNum } from '@paxakos/core/contracts';
import { MembershipModel, type Voters } from '@paxakos/simulator/internal/membership-model';
import { rejoinOf } from './entry-of.ts';
import type { ExploredWorld } from './explored-world.ts';
import { LogState } from './log-state.ts';

/** Returns the voters of each round that the window covers, according to the log. */
export function votersOf(
  { concurrency, founders }: ExploredWorld,
  log: ReadonlyMap<RoundNum, string>,
): readonly Voters[] {
  const members = founders.split('').map((id) => ({ id }));
  const incarnations = members.map(({ id }) => [id, `${id}1`] as const);
  const model = new MembershipModel({ members, concurrency, incarnations });
  const state = new LogState(members);
  for (let text = log.get(1); text !== undefined; text = log.get(state.round + 1)) {
    const report = state.apply(text);
    const rejoin = rejoinOf(text);
    if (report?.members !== undefined) model.setMembers(state.round, report.members);
    if (report?.concurrency !== undefined) model.setConcurrency(report.concurrency);
    if (rejoin !== undefined) model.rejoin(state.round, rejoin);
    model.extend(state.round);
  }
  return model.voters;
}
