// Removes the application's data from the answers to a request without the token. Names, labels and fencing tokens stay.
import type { LockClaim, LockStatus, PresenceGroup } from '@paxakos/coordination';
import { reservedNames } from '@paxakos/coordination/internal';
import type { RunResult, ScheduleStatus } from '@paxakos/schedules';
import type { ClusterStatus, Problem, RecentProblem } from '../answers.ts';

/**
 * The codes of the problems whose messages are shown without the token, because they contain only text of the library. Any other message may quote an
 * error or a value of the application.
 */
const plainCodes: ReadonlySet<string> = new Set(
  `blockedLoop busyPool slowDisk slowNetwork voterBehind noVotes gapOpen memberJoining memberStranded migrationFailed watchesFull jobsFailed jobsPaused loopEnded
  clockWrong copiesDiffer runsFailing runsHanging stateIncomplete
  deadlock differs diskNearlyFull disconnected disoriented dropped lost mapsNearlyFull memberDown memberTooOld noAddress noMajority notMember notVoting occupied outdated reconnected recovered
  changeWaiting refused slow slowStorage stateEdited statesDiffer stopped stopping stranded unasked unfounded unheard unjoined unreachable workOverdue`.split(
    /\s+/,
  ),
);

/** The prefix of the locks of running jobs. Such a lock is shown only to a request with the token, because its name contains the job's key. */
export const jobLockPrefix: string = `${reservedNames.schedules.locks.prefix}job/`;

export function plainProblem<Kind extends Problem | RecentProblem>(problem: Kind): Kind {
  if (plainCodes.has(problem.code.replace(/Ended$/, '')) && !problem.message.includes(jobLockPrefix)) return problem;
  return {
    ...problem,
    message: `there is a problem of the kind "${problem.code}", whose text needs the token. The log of the node has it`,
  };
}

export const plainStatus = <Status extends { readonly problems: readonly Problem[] }>(status: Status): Status => ({
  ...status,
  problems: status.problems.map(plainProblem),
});

export const plainCluster = (cluster: ClusterStatus): ClusterStatus => ({
  ...plainStatus(cluster),
  members: cluster.members.map(plainStatus),
});

const plainClaim = <Claim extends LockClaim>(claim: Claim): Claim => ({ ...claim, value: undefined });

export const plainLock = (lock: LockStatus): LockStatus => ({
  ...lock,
  holders: lock.holders.map(plainClaim),
  waiters: lock.waiters.map(plainClaim),
});

export const plainGroup = ({ name, entries }: PresenceGroup): PresenceGroup => ({
  name,
  entries: entries.map(({ id, node }) => ({ id, node, value: undefined })),
});

export const plainRun = ({ stack: _stack, ...run }: RunResult): RunResult => ({ ...run, error: null });

export const plainSchedule = (schedule: ScheduleStatus): ScheduleStatus => ({
  ...schedule,
  last: schedule.last && plainRun(schedule.last),
});
