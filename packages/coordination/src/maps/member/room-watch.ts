import { type DecorationHost, type DecorationProblem, showText } from '@paxakos/core/contracts';
import type { LimitUse } from '@paxakos/link';
import { currentState } from '../../state/coordinated.ts';
import type { MapContent } from '../../state/map-content.ts';
import { jobsMap } from '../../state/map-entry.ts';
import { type RoomName, roomOf } from '../../state/map-room.ts';
import type { MapTable } from '../../state/map-table.ts';
import type { LocalMapStore } from './local-map-store.ts';
import { packingOf } from './packing.ts';

const checkMs = 500;
/** The shares of a limit at which a member warns. It warns of one again only after the use has fallen by `calmShare`. */
const warnedShares = [0.8, 0.99];
const calmShare = 0.1;
const namedMax = 3;

const subjects = { application: 'the maps', library: 'the maps of schedules', jobs: 'jobs and finished dates' };
const ways = {
  application: 'delete keys, give them a ttlMs',
  library: 'remove schedules',
  jobs: 'handle or cancel jobs',
};
const remedyOf = ({ room }: Tightest): string =>
  `${ways[room]}, or raise the limits with maps.setLimits() or "paxakos map limits"`;

/** The limit of which the greatest share is in use. */
interface Tightest extends LimitUse {
  readonly unit: 'keys' | 'bytes';
  readonly room: RoomName;
}

/** By `members`, which is the same object in all layers of a node. */
const furtherChecks = new WeakMap<object, (maps: MapContent) => void>();

/** Calls `check` twice a second while a member with maps has a state. So schedules need no timer while they are unused. */
export function checkWithMaps({ node }: DecorationHost, check: (maps: MapContent) => void): void {
  furtherChecks.set(node.members, check);
}

export const runsSchedules = ({ node }: DecorationHost): boolean => furtherChecks.has(node.members);

/** Warns when the maps become nearly full, and adds that problem to the health of the member and of its clients. */
export function watchRoom(host: DecorationHost, store: LocalMapStore): void {
  const pack = packingOf(host, store);
  let warned = 0;
  host.problems?.add((): DecorationProblem | undefined => {
    const table = currentState(host)?.maps;
    const use = table && tightestOf(table);
    if (use === undefined || levelOf(shareOf(use)) === 0) return undefined;
    // Every client can read this text, so only the warning names maps.
    return { code: 'mapsNearlyFull', message: textOf(use), remedy: remedyOf(use), isTolerated: true };
  });
  host.problems?.add((): DecorationProblem | undefined => {
    const state = runsSchedules(host) ? undefined : currentState(host);
    // `watchHandlerJobs` reports those of a handler.
    if (!state?.maps.sizeOf(jobsMap) || state.handlerJobs.first !== undefined) return undefined;
    const remedy = 'start all members with schedules: true, and leave the flag schedules on';
    return {
      code: 'workOverdue',
      message: 'jobs are stored, but schedules are off on this member',
      remedy,
      isTolerated: true,
    };
  });
  host.poll(async () => {
    const table = currentState(host)?.maps;
    if (table === undefined) return checkMs;
    furtherChecks.get(host.node.members)?.(table);
    pack(table);
    const use = tightestOf(table);
    const level = levelOf(shareOf(use));
    if (level > warned)
      host.reportTrouble({
        type: 'warning',
        reason: `${textOf(use)}; the largest are ${largestOf(table, use)}: ${remedyOf(use)}`,
      });
    warned = Math.max(level, Math.min(warned, levelOf(shareOf(use) + calmShare)));
    return checkMs;
  });
}

const shareOf = ({ used, max }: LimitUse): number => used / max;
const levelOf = (share: number): number => warnedShares.filter((each) => share >= each).length;

function tightestOf({ room }: MapTable): Tightest {
  const all = room.names.flatMap((name) =>
    (['keys', 'bytes'] as const).map((unit) => ({ ...room.useOf(name)[unit], unit, room: name })),
  );
  return all.reduce((tightest, use) => (shareOf(use) > shareOf(tightest) ? use : tightest));
}

function amountOf(count: number, unit: Tightest['unit']): string {
  return unit === 'keys' ? `${count.toLocaleString('en')} keys` : `${(count / 2 ** 20).toFixed(1)} MiB`;
}

function textOf(use: Tightest): string {
  return `${subjects[use.room]} use ${Math.floor(100 * shareOf(use))} % of their limit of ${amountOf(use.max, use.unit)}`;
}

function largestOf(table: MapTable, { unit, room }: Tightest): string {
  return [...table.names()]
    .filter((name) => [false, true].some((hasTtl) => table.room.countedIn(roomOf(name, hasTtl)) === room))
    .map((name) => ({ name, size: unit === 'keys' ? table.sizeOf(name) : table.bytesIn(name) }))
    .sort((one, other) => other.size - one.size)
    .slice(0, namedMax)
    .map(({ name, size }) => `${showText(name)} (${amountOf(size, unit)})`)
    .join(', ');
}
