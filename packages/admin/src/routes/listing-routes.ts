import { eachGroupIn, leasesIn, locksIn, reservedNames } from '@paxakos/coordination/internal';
import type { ElectionsAnswer, LocksAnswer, Overview, PresenceAnswer } from '../answers.ts';
import { answerMs } from '../cluster/admin-node.ts';
import type { Call, Route } from '../http/route.ts';
import { inTimeSlice } from '../http/time-slice.ts';
import { boundedPage } from './bounded-page.ts';
import { jobOverview, jobRoutes, withIdleKinds } from './job-routes.ts';
import { mapSizes, mapSummaries } from './map-summaries.ts';
import { overviewFields, overviewRangesIn } from './overview-range.ts';
import { scheduleOverview, scheduleRoutes } from './schedule-routes.ts';
import { jobLockPrefix, plainCluster, plainGroup, plainLock, plainProblem } from './without-values.ts';

interface Range {
  readonly prefix: string;
  readonly after?: string;
  readonly offset?: number;
  readonly limit: number;
  readonly urgentFirst?: boolean;
}

const electionPrefix = reservedNames.elections.locks.prefix;

export const rangeFields: readonly string[] = ['prefix', 'after', 'limit'];

export const rangeIn = ({ fields }: Call): Range & { readonly after: string } => ({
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
      { after: '', ...range, ...(!call.hasToken && { except: jobLockPrefix }) },
      call.node.host.clock,
    );
    const page = boundedPage(locks, range.limit, (lock) => (call.hasToken ? lock : plainLock(lock)));
    return { locks: page.items, hasMore: hasMore || page.hasMore, isStale };
  });
}

async function electionsOf(
  call: Call,
  { prefix, after = '', ...rest }: Range,
  isStale: boolean,
): Promise<ElectionsAnswer> {
  const range = { prefix: electionPrefix + prefix, after: electionPrefix + after, ...rest };
  const { locks, ...page } = await locksOf(call, range, isStale);
  return { elections: locks.map((lock) => ({ ...lock, name: lock.name.slice(electionPrefix.length) })), ...page };
}

async function presenceOf(
  call: Call,
  { after = '', limit, offset, prefix }: Range,
  isStale: boolean,
): Promise<PresenceAnswer> {
  const { items, hasMore } = await stale(call, (state) =>
    boundedPage(eachGroupIn(state, after, prefix, offset), limit, (group) =>
      call.hasToken ? group : plainGroup(group),
    ),
  );
  return { groups: items, hasMore, isStale };
}

/** Any other id, such as that of a member, survives a restart. So its latest label need not be that of an earlier run. */
const generatedId = /^(replica-\d+|client)-[0-9a-f]{16}$/;

const labelsIn = (state: unknown): Overview['labels'] =>
  Object.fromEntries([...leasesIn(state).labels()].filter(([id]) => generatedId.test(id)));

async function overview(call: Call): Promise<Overview> {
  const { hasToken, node, signal } = call;
  const { clock, clusterName, uses } = node.host;
  const ranges = overviewRangesIn(call);
  const parts = (['locks', 'elections', 'schedules', 'presence'] as const).filter((part) => uses[part]);
  const partOf = <Part>(part: (typeof parts)[number], read: () => Promise<Part>): Promise<Part | null> =>
    parts.includes(part) ? read().catch(() => null) : Promise.resolve(null);
  const fromSchedules = <Part>(read: (bound: AbortSignal) => Promise<Part>): Promise<Part | null> =>
    partOf('schedules', () => node.within(2 * answerMs, signal, read));
  const [{ handledKinds, status }, isStale, schedules, kinds] = await Promise.all([
    node.survey(),
    isStaleNow(call),
    fromSchedules((bound) => scheduleOverview(call, ranges.schedules, bound)),
    fromSchedules((bound) => node.use('schedules').jobKinds({ signal: bound })),
  ]);
  const jobs =
    kinds &&
    (await fromSchedules((bound) => jobOverview(call, withIdleKinds(kinds, handledKinds), ranges.jobs, bound)));
  return {
    cluster: hasToken ? status : plainCluster(status),
    clusterName,
    parts,
    locks: await partOf('locks', () => locksOf(call, { ...ranges.locks, urgentFirst: true }, isStale)),
    elections: await partOf('elections', () => electionsOf(call, ranges.elections, isStale)),
    schedules,
    ...(uses.schedules && { jobs }),
    presence: await partOf('presence', () => presenceOf(call, ranges.presence, isStale)),
    ...(uses.maps && { maps: await mapSummaries(call, ranges.maps, isStale).catch(() => null) }),
    recentProblems: hasToken ? node.recent.all : node.recent.all.map(plainProblem),
    labels: (await partOf('locks', () => stale(call, labelsIn))) ?? {},
    showsValues: hasToken,
    now: new Date(clock.wallNow?.() ?? Date.now()).toISOString(),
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
  { method: 'GET', path: '/api/overview', access: 'local', fields: overviewFields, answer: overview },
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
