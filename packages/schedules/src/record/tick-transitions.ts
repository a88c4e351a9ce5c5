// The changes of a record that concern its ticks. The functions are pure, and return the same record if nothing changes.
import type { ClusterTime } from '@paxakos/coordination';
import { backoffMsOf, type Schedule, waitingMax } from '../runs/run-arguments.ts';
import type { Timetable } from '../ticks.ts';
import { timetableOf } from '../timetable/timetable.ts';
import {
  type ClaimedRun,
  dateOf,
  isPaused,
  isPauseSpan,
  pauseSpan,
  type RecordTime,
  type ScheduleRecord,
  type Span,
  type WaitingRun,
} from './schedule-record.ts';

/**
 * If the cluster time steps back by more than this many milliseconds, the record's `cursor` moves back too, so that ticks continue. After a smaller
 * step, the schedule just waits until the time has caught up.
 */
const stepMs = 10_000;
/**
 * A record keeps at most this many spans (ranges of ticks that have started). Beyond that, the earliest two are merged, and the
 * ticks between them can no longer run.
 */
const spansMax = 8;
/** With `overlap: 'allow'`, at most this many runs of one schedule are in progress at once. Further ticks wait. */
const lanesMax = 16;

const originOf = ({ cluster, loss }: RecordTime): Pick<ScheduleRecord, 'cluster' | 'loss'> =>
  loss === undefined ? { cluster } : { cluster, loss };

/** Returns the record of a new schedule. Its first tick is the first one after `time`. */
export function created({ timetable }: Schedule, time: RecordTime, spans: readonly Span[]): ScheduleRecord {
  const counts = { succeeded: 0, failed: 0, interrupted: 0, missed: 0 };
  const record = {
    ...originOf(time),
    cursor: time.reached,
    spans,
    token: 0,
    waiting: [],
    running: [],
    last: null,
    counts,
  };
  const { expression, timeZone } = timetable;
  return following({ format: 1, expression, timeZone, nextAt: null, ...record }, timetable, time);
}

/** Returns the record, corrected if writes were lost since it was stored, or if the cluster time has stepped back. Otherwise returns it unchanged. */
export function adapted(record: ScheduleRecord, schedule: Schedule, time: RecordTime): ScheduleRecord {
  const { cluster, ceiling, loss = record.loss } = time;
  if (record.cluster !== cluster || record.loss !== loss) {
    // The record comes from a backup or a copy, or has survived a forced vote. The lost writes may have started any tick since then. With
    // `interrupted: 'skip'`, no tick may start twice, so mark all ticks up to now as used.
    const doubtful = schedule.interrupted === 'skip' && { ...coveredUntil(record, ceiling), waiting: [] };
    return following({ ...record, ...doubtful, ...originOf(time) }, schedule.timetable, time);
  }
  // If the time has stepped back, move the cursor back too. Not so for a schedule that runs once: its date must stay
  // over once it was started or missed.
  return record.cursor > ceiling + stepMs && dateOf(record) === undefined
    ? following({ ...record, cursor: ceiling }, schedule.timetable, time)
    : record;
}

/**
 * Marks the ticks from the cursor up to `end` as used, so that they never start. It also adds them to `spans`, because the cursor
 * moves back if the clocks step back.
 */
function coveredUntil({ cursor, spans }: ScheduleRecord, end: number): Pick<ScheduleRecord, 'cursor' | 'spans'> {
  if (end <= cursor) return { cursor, spans };
  const [earlier, later] = [spans.filter(([first]) => first <= cursor), spans.filter(([first]) => first > cursor)];
  const [first, last] = earlier.findLast((span) => !isPauseSpan(span)) ?? [cursor, cursor];
  const others = earlier.filter((span) => isPauseSpan(span) || span[0] !== first);
  return { cursor: end, spans: [...others, [first, Math.max(last, end)], ...later] };
}

/**
 * Switches a record to the timetable of a process that begins to run the schedule. If that timetable is new, the stored one first
 * decides which ticks were due until now.
 * That step is skipped if the timetable is the record's `rival`, the one that was last replaced, as when two versions of a program run side by side.
 * This exception lasts for `rivalMs` after the replacement. It also lasts while a run from before the replacement is in progress, because that run
 * may block the process that has the rival timetable.
 */
export function redefined(
  record: ScheduleRecord,
  schedule: Schedule,
  time: ClusterTime,
  rivalMs: number,
): ScheduleRecord {
  const { timetable } = schedule;
  if (hasTimetable(record, timetable)) return record;
  const { rival, running } = record;
  if (
    rival &&
    hasTimetable(rival, timetable) &&
    (Math.abs(time.reached - rival.at) <= rivalMs || running.some(({ startedAt }) => startedAt <= rival.at))
  )
    return following(record, timetable, time);
  const settled = withDueTicks(
    record,
    { ...schedule, timetable: storedTimetable(record) ?? timetable },
    time,
    waitingMax,
  );
  return following({ ...settled, cursor: Math.max(settled.cursor, time.reached) }, timetable, time);
}

export const hasTimetable = (
  { expression, timeZone }: Pick<Timetable, 'expression' | 'timeZone'>,
  timetable: Timetable,
): boolean => expression === timetable.expression && timeZone === timetable.timeZone;

/** Returns the record of the paused schedule. Ticks that are already due, but have not started, count as missed. */
export function paused(record: ScheduleRecord, time: ClusterTime): ScheduleRecord {
  if (isPaused(record)) return record;
  const timetable = storedTimetable(record);
  const due = timetable?.count(positionOf(record, timetable, time), time.reached) ?? 0;
  const waiting = record.waiting.filter(({ attempt, isTriggered }) => isTriggered || attempt > 1);
  const counts = { ...record.counts, missed: record.counts.missed + due + record.waiting.length - waiting.length };
  return { ...record, spans: [pauseSpan, ...record.spans], nextAt: null, waiting, counts };
}

/** Returns the record with its pause ended. The schedule continues with the first tick after `time`. */
export function resumed(record: ScheduleRecord, time: ClusterTime): ScheduleRecord {
  if (!isPaused(record)) return record;
  const spans = record.spans.filter((span) => !isPauseSpan(span));
  const open = { ...record, spans, cursor: Math.max(record.cursor, time.reached) };
  const timetable = storedTimetable(record);
  return timetable === undefined ? open : following(open, timetable, time);
}

export function storedTimetable({ expression, timeZone }: ScheduleRecord): Timetable | undefined {
  try {
    const date = dateOf({ expression });
    return timetableOf(date === undefined ? expression : new Date(date), timeZone);
  } catch {
    // This process cannot parse the stored timetable. For example, the process that wrote it may run on a runtime that knows more time zones.
    return undefined;
  }
}

/** Returns the time from which to search for the next tick. It is never inside one of the `spans` of used ticks, so no tick starts twice. */
function positionOf(record: ScheduleRecord, timetable: Timetable, { reached }: ClusterTime): number {
  const from = Math.max(record.cursor, localEndOf(record, timetable));
  return record.spans.reduce(
    (position, [first, last]) => (first <= reached ? Math.max(position, last) : position),
    from,
  );
}

/** Returns the time at which this process reaches the local time of the last tick, by its own rules for the zone. */
function localEndOf({ cursor, localCursor }: ScheduleRecord, timetable: Timetable): number {
  if (localCursor === undefined) return cursor;
  const [at, local, timeZone] = localCursor;
  // If the clocks have stepped back, the cursor is before that tick again.
  if (timeZone !== timetable.timeZone || at > cursor) return cursor;
  return at + local - (timetable.localOf?.(at) ?? local);
}

export function nextTickOf(record: ScheduleRecord, timetable: Timetable, time: ClusterTime): number {
  return isPaused(record) ? Number.POSITIVE_INFINITY : timetable.after(positionOf(record, timetable, time));
}

/** Returns the record with this timetable and its next tick. If the timetable differs from the stored one, the stored one becomes the `rival`. */
export function following(record: ScheduleRecord, timetable: Timetable, time: ClusterTime): ScheduleRecord {
  const next = nextTickOf(record, timetable, time);
  const { expression, timeZone } = timetable;
  const rival = { expression: record.expression, timeZone: record.timeZone, at: time.reached };
  const displaced = !hasTimetable(record, timetable) && { rival };
  return { ...record, ...displaced, expression, timeZone, nextAt: Number.isFinite(next) ? next : null };
}

/** Adds up to `countMax` due ticks to `waiting`, and counts the ticks that the options drop as missed. */
function withDueTicks(record: ScheduleRecord, schedule: Schedule, time: ClusterTime, countMax: number): ScheduleRecord {
  const { timetable, missed, missedMax, lateMs } = schedule;
  const { reached } = time;
  const position = positionOf(record, timetable, time);
  const first = nextTickOf(record, timetable, time);
  if (first > reached) return record;
  const from = Math.max(position, overlapEndOf(record, schedule, first));
  const due = timetable
    .latest(from, reached, missed === 'all' ? missedMax : 1)
    .filter((tick) => missed !== 'skip' || reached - tick <= lateMs)
    .slice(0, countMax);
  const dropped = timetable.count(position, due[0] === undefined ? reached : due[0] - 1);
  const runs = due.map((scheduledAt) => ({ scheduledAt, attempt: 1, isTriggered: false }));
  const waiting = [...record.waiting, ...runs];
  const excess = Math.max(0, waiting.length - waitingMax);
  const cursor = due.at(-1) ?? reached;
  const local = timetable.localOf?.(cursor);
  const changes = {
    cursor,
    ...(local !== undefined && { localCursor: [cursor, local, timetable.timeZone] as const }),
    spans: due.reduce((spans, tick) => withTick(spans, tick, timetable), record.spans),
    waiting: waiting.slice(excess),
    counts: { ...record.counts, missed: record.counts.missed + dropped + excess },
  };
  return following({ ...record, ...changes }, timetable, time);
}

/**
 * Returns the time up to which `overlap: 'skip'` drops ticks, which is the end of the last run. Returns minus infinity if no tick is dropped: with
 * another `overlap`, or if the first due tick was already due when the last run began.
 */
function overlapEndOf({ last }: ScheduleRecord, { overlap }: Schedule, firstDue: number): number {
  if (overlap !== 'skip' || last === null || firstDue <= (last.firstStartedAt ?? last.startedAt))
    return Number.NEGATIVE_INFINITY;
  return last.startedAt + (last.durationMs ?? 0);
}

/**
 * Adds a started tick to the spans, the ranges of ticks that must never start again. After many missed ticks, it begins a new span instead of
 * extending the last one: the clocks may have jumped ahead, and the skipped ticks must still run if the clocks are corrected.
 */
function withTick(spans: readonly Span[], tick: number, timetable: Timetable): readonly Span[] {
  const earlier = spans.filter(([first]) => first < tick);
  const later = spans.slice(earlier.length);
  const previous = earlier.at(-1);
  if (previous !== undefined && (tick - previous[1] <= stepMs || timetable.after(previous[1]) === tick))
    return [...earlier.slice(0, -1), [previous[0], tick], ...later];
  const all: Span[] = [...earlier, [tick, tick], ...later];
  if (all.length <= spansMax) return all;
  // There are too many spans, so merge the first two. If the new tick is the first span, merge the next two instead, because the ticks that follow
  // the new one must stay outside the spans.
  const at = earlier.length > 0 ? 0 : 1;
  return all.toSpliced(at, 2, [(all[at] as Span)[0], (all[at + 1] as Span)[1]]);
}

/**
 * The next step of a schedule, as its updated `record`. If a run may start, `lane` is a free slot for concurrent runs, and the process that takes
 * the lock of that lane may claim the first waiting run.
 */
export interface Offer {
  readonly record: ScheduleRecord;
  readonly lane?: number;
  readonly usesTrigger?: boolean;
}

/** Decides the next step of a schedule. `busy` has the runs whose functions still run in this process, even if the record no longer lists them. */
export function offerOf(
  record: ScheduleRecord,
  schedule: Schedule,
  time: ClusterTime,
  { hasTrigger, busy }: { readonly hasTrigger: boolean; readonly busy: Iterable<ClaimedRun> },
): Offer {
  const used = new Set([...record.running, ...busy].map(({ lane }) => lane));
  const lanes = schedule.overlap === 'allow' ? lanesMax : 1;
  if (used.size >= lanes) return { record };
  let lane = 0;
  while (used.has(lane)) lane += 1;
  const { waiting } = record;
  const ready = waiting.find((run) => waitMsOf(run, record, schedule, time) === 0);
  if (ready !== undefined) return { record: withFirst(record, ready), lane };
  // A tick that waits for a retry counts towards the limit of concurrent runs (`lanes`). So ticks stay in order, and retries do not pile up.
  const ticked = used.size + waiting.length >= lanes ? record : withDueTicks(record, schedule, time, 1);
  const tick = ticked.waiting[waiting.length];
  // Ticks and triggers alternate, so that neither starves the other.
  if (!hasTrigger || waiting.length >= waitingMax || (tick !== undefined && record.last?.isTriggered !== false))
    return tick === undefined ? { record: ticked } : { record: withFirst(ticked, tick), lane };
  const triggered = { scheduledAt: time.reached, attempt: 1, isTriggered: true };
  return { record: withFirst(tick === undefined ? ticked : record, triggered), lane, usesTrigger: true };
}

function withFirst(record: ScheduleRecord, run: WaitingRun): ScheduleRecord {
  return { ...record, waiting: [run, ...record.waiting.filter((each) => each !== run)] };
}

/** Returns the time until a waiting run may start, in milliseconds. While the schedule is paused, that time is infinite, except for a triggered run. */
export function waitMsOf(run: WaitingRun, record: ScheduleRecord, schedule: Schedule, time: ClusterTime): number {
  if (isPaused(record) && !run.isTriggered) return Number.POSITIVE_INFINITY;
  const leftMs = (run.notBefore ?? time.reached) - time.reached;
  // If the remaining wait is longer than the whole backoff, the clocks have stepped back. Start at once in that case.
  return leftMs > (run.waitMs ?? backoffMsOf(schedule, run.attempt)) + stepMs ? 0 : Math.max(0, leftMs);
}
