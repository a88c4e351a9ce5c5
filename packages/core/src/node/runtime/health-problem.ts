import {
  type DecorationProblem,
  type DecorationProblemCode,
  escapeText,
  type HealthProblem,
  type HealthProblemCode,
} from '../../contracts/index.ts';
import { faultRemedy } from '../apply/handler-fault.ts';

type OwnCode = Exclude<HealthProblemCode, DecorationProblemCode>;

const catchUpRemedy = 'add the catchUp decoration to every member, and restart them one by one';

export const remedies: Readonly<Record<OwnCode, string>> = {
  failed: 'remove the cause, and restart the process',
  stopped: 'start a new node',
  disoriented:
    'the catchUp decoration fetches one from a member that has a state; without such a member, fix the cause and restart',
  stranded: catchUpRemedy,
  memberStranded: catchUpRemedy,
  memberJoining: 'stop no other member until each new one votes',
  memberTooOld:
    'upgrade every process to 0.11 first, and then to this release; or stop all processes, and start them with this release',
  gapOpen: 'append further entries, or add the autofill decoration',
  handlerThrew: faultRemedy,
  outdated: 'until then, the node applies nothing, but keeps its vote if it has one',
  notMember: 'call members.add on a member, because the members option only creates a new cluster',
  slowStorage: 'append more slowly, or use a faster disk',
  unfounded: 'all founders must run at the same time once, with the same members and cluster options, on the same bus',
  unjoined: 'start its members, and check the members and cluster options and the bus',
  occupied: 'stop one of them, or give each its own id',
  noMajority:
    'start the missing members, or repair the network. If most disks are gone for good, follow the guide "Recover from lost disks" (docs/guides/lost-disks.md)',
  abstained: 'check the voter hook of these members',
  memberDown: 'start the missing members, or replace them with members.replace',
  notVoting: 'stop no other member until it votes',
  noVotes: 'read the health and the logs of these members, whose disks may hang',
  voterBehind: 'start the missing members, or wait for the catch-up, which may need the catchUp decoration',
  slowDisk: 'append more slowly, or use a faster disk',
  slowNetwork: 'check the network, the broker, and the load of the other members',
  blockedLoop: 'move long work off the event loop, or give the process more processor time',
  busyPool: "run fewer tasks in libuv's thread pool, raise UV_THREADPOOL_SIZE, or allow worker threads",
};

export const problem = (code: OwnCode, message: string): HealthProblem => ({
  code,
  message: escapeText(message, Number.POSITIVE_INFINITY),
  remedy: remedies[code],
});

export const removedProblem = (code: 'notMember' | 'noMajority', message: string): HealthProblem => ({
  ...problem(code, message),
  remedy: 'stop it, or call members.add on a member to add it again',
});

/**
 * Returns the problem that a `poll` or a `dueTimer` of a decoration has thrown in its last call. The node still counts as healthy, because it
 * serves calls, and the same code may throw on all members at once. The message does not quote the error, because clients get it too.
 */
export function loopProblem(names: readonly string[]): DecorationProblem | undefined {
  if (names.length === 0) return undefined;
  return {
    code: 'loopEnded',
    message: `a loop of a decoration has thrown, and is tried again: ${[...new Set(names)].join(', ')}`,
    remedy: 'remove the cause of its hookError event, which the log shows',
    isTolerated: true,
  };
}

/** A node with only these problems serves all calls. */
export const tolerated: ReadonlySet<HealthProblemCode> = new Set([
  'memberDown',
  'memberStranded',
  'memberJoining',
  'memberTooOld',
  'gapOpen',
  'slowDisk',
  'slowNetwork',
  'blockedLoop',
  'busyPool',
]);

export const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`;
