import type { LockStatus } from '@paxakos/coordination';
import { eachGroupIn, locksIn, reservedNames } from '@paxakos/coordination/internal';
import type { ElectionsAnswer, LocksAnswer, Overview, PresenceAnswer } from '../answers.ts';
import { answerMs } from '../cluster/admin-node.ts';
import type { Call, Route } from '../http/route.ts';
import { inTimeSlice } from '../http/time-slice.ts';
import { boundedPage } from './bounded-page.ts';
import { jobOverview, jobRoutes } from './job-routes.ts';
import { mapSizes, mapSummaries } from './map-summaries.ts';
import { scheduleOverview, scheduleRoutes } from './schedule-routes.ts';
import { jobLockPrefix, plainCluster, plainGroup, plainLock, plainProblem } from './without-values.ts';

interface Range {
  readonly prefix: string;
  readonly after: string;
  readonly limit: number;
}

const electionPrefix = reservedNames.elections.locks.prefix;
/** Elections and schedules use the locks with these prefixes internally. The overview leaves them out of its list of locks. */
const ownedPrefixes = [electionPrefix, reservedNames.schedules.locks.prefix];
/** The overview has this many items of each kind. */
const overviewRange: Range = { prefix: '', after: '', limit: 100 };

export const rangeFields: readonly string[] = ['prefix', 'after', 'limit'];

export const rangeIn = ({ fields }: Call): Range => ({
  prefix: fields.text('prefix', ''),
  after: fields.text('after', ''),
  limit: fields.integer('limit', 1, 10_000) ?? 1_000,
});

const stale = <Result>({ node, signal }: Call, look: (state: unknown) => Result): Promise<Result> =>
  inTimeSlice(signal, () => node.host.node.read(look, { consistency: 'stale' }));

/**
 * Resolves to true if no majority confirms in time that the node is up to date. A list is then still served, but marked as stale, because operators
 * need lists most in an outage.
 */
export const isStaleNow = async ({ node, signal }: Call): Promise<boolean> =>
  !(await node.isCurrent(2 * answerMs, signal));

function locksOf(call: Call, range: Range, isStale: boolean): Promise<LocksAnswer> {
  return stale(call, (state) => {
    const { hasMore, locks } = locksIn(
      state,
      call.hasToken ? range : { ...range, except: jobLockPrefix },
      call.node.host.clock,
    );
    const page = boundedPage(locks, range.limit, (lock) => (call.hasToken ? lock : plainLock(lock)));
    return { locks: page.items, hasMore: hasMore || page.hasMore, isStale };
  });
}

async function electionsOf(call: Call, { prefix, after, limit }: Range, isStale: boolean): Promise<ElectionsAnswer> {
  const range = { prefix: electionPrefix + prefix, after: electionPrefix + after, limit };
  const { locks, ...page } = await locksOf(call, range, isStale);
  return { elections: locks.map((lock) => ({ ...lock, name: lock.name.slice(electionPrefix.length) })), ...page };
}

async function presenceOf(call: Call, { after, limit }: Range, isStale: boolean): Promise<PresenceAnswer> {
  const { items, hasMore } = await stale(call, (state) =>
    boundedPage(eachGroupIn(state, after), limit, (group) => (call.hasToken ? group : plainGroup(group))),
  );
  return { groups: items, hasMore, isStale };
}

/**
 * Returns the first locks of the application, without those that elections and schedules use internally. If a page ends among those internal locks,
 * the next page begins after all names with their prefix.
 */
async function ownLocksOf(call: Call, isStale: boolean): Promise<LocksAnswer> {
  const locks: LockStatus[] = [];
  for (let after = ''; ; ) {
    const page = await locksOf(call, { prefix: '', after, limit: overviewRange.limit - locks.length }, isStale);
    const prefixOf = ({ name }: LockStatus): string | undefined => ownedPrefixes.find((each) => name.startsWith(each));
    locks.push(...page.locks.filter((lock) => prefixOf(lock) === undefined));
    const fitting = boundedPage(locks, overviewRange.limit, (lock) => lock);
    if (fitting.hasMore) return { locks: fitting.items, hasMore: true, isStale };
    const last = page.locks.at(-1);
    if (!page.hasMore || last === undefined || locks.length >= overviewRange.limit) return { ...page, locks };
    const skipped = `${prefixOf(last) ?? ''}\uffff`;
    after = prefixOf(last) !== undefined && skipped > last.name ? skipped : last.name;
  }
}

async function overview(call: Call): Promise<Overview> {
  const { hasToken, node, signal } = call;
  const parts = (['locks', 'elections', 'schedules', 'presence'] as const).filter((part) => node.host.uses[part]);
  const partOf = <Part>(part: (typeof parts)[number], read: () => Promise<Part>): Promise<Part | null> =>
    parts.includes(part) ? read().catch(() => null) : Promise.resolve(null);
  const [{ status }, isStale, schedules, jobs] = await Promise.all([
    node.survey(),
    isStaleNow(call),
    partOf('schedules', () => node.within(2 * answerMs, signal, (bound) => scheduleOverview(call, bound))),
    partOf('schedules', () =>
      node.within(2 * answerMs, signal, (bound) => jobOverview(call, overviewRange.limit, bound)),
    ),
  ]);
  const { limit } = overviewRange;
  return {
    cluster: hasToken ? status : plainCluster(status),
    clusterName: node.host.clusterName,
    parts,
    locks: await partOf('locks', () => ownLocksOf(call, isStale)),
    elections: await partOf('elections', () => electionsOf(call, overviewRange, isStale)),
    schedules,
    ...(node.host.uses.schedules && { jobs }),
    presence: await partOf('presence', () => presenceOf(call, overviewRange, isStale)),
    ...(node.host.uses.maps && { maps: await mapSummaries(call, limit, isStale).catch(() => null) }),
    recentProblems: hasToken ? node.recent.all : node.recent.all.map(plainProblem),
    showsValues: hasToken,
  };
}

function listRoute(
  part: 'locks' | 'elections' | 'presence',
  fields: readonly string[],
  list: (call: Call, range: Range, isStale: boolean) => Promise<object>,
): Route {
  const answer = async (call: Call): Promise<object> => {
    call.node.use(part);
    return list(call, rangeIn(call), await isStaleNow(call));
  };
  return { method: 'GET', path: `/api/${part}`, access: 'local', fields, answer };
}

export const listingRoutes: readonly Route[] = [
  { method: 'GET', path: '/api/overview', access: 'local', answer: overview },
  {
    method: 'GET',
    path: '/api/maps/sizes',
    access: 'local',
    answer: async (call) => mapSizes(call, await isStaleNow(call)),
  },
  listRoute('locks', rangeFields, locksOf),
  listRoute('elections', rangeFields, electionsOf),
  listRoute('presence', ['after', 'limit'], presenceOf),
  ...scheduleRoutes,
  ...jobRoutes,
];
