import { Cron, CronPattern } from 'croner';
import type { Timetable } from '../ticks.ts';
import { changeIn, offsetOf } from './zone-offset.ts';

const dayMs = 86_400_000;
/** `count` takes one step for each day with ticks, and two more for each change of the UTC offset. At this limit, it returns a partial count. */
const countStepsMax = 4_000;
/**
 * The search for the next tick gives up after this many steps. The expression then has no tick left, because each of its times falls into an
 * hour that daylight saving time skips.
 */
const searchStepsMax = 200;

/**
 * A cron expression, parsed by the library Croner. Croner is used only to find matching local times, because its own handling of time zones loses a
 * tick in a skipped hour that ends at midnight.
 */
interface Parsed {
  readonly cron: Cron;
  readonly pattern: CronPattern;
}

/** The process caches at most this many parsed expressions, the latest ones, because each takes 160 kB. */
const parsedMax = 16;
const parsed = new Map<string, Parsed>();

function parse(expression: string): Parsed {
  // With `'no-wildcard'`, an expression that lists several times of day, such as `30 2,14 * * *`, counts as having fixed times too.
  const options = { fixedTimeRule: 'no-wildcard', sloppyRanges: true } as const;
  const result = parsed.get(expression) ?? {
    cron: new Cron(expression, { ...options, utcOffset: 0 }),
    pattern: new CronPattern(expression, undefined, options),
  };
  parsed.set(expression, result);
  if (parsed.size > parsedMax) parsed.delete(parsed.keys().next().value as string);
  return result;
}

/** It reads the text, because a process that starts thousands of schedules must not parse each of them. */
function runsEachHour(expression: string): boolean {
  const fields = expression.split(' ');
  const hours = fields[fields.length > 5 ? 2 : 1] ?? expression;
  return ['*', '*/1', '0-23', '@hourly'].includes(hours);
}

/** A time `from`, and the first tick after it. That tick is also the next tick for every time between the two. */
type TickInterval = readonly [from: number, tick: number];

/**
 * Caches a recently computed next tick for each valid expression and time zone, so that starting many schedules parses each expression
 * only once. A full cache is cleared.
 */
const intervals = new Map<string, TickInterval>();
const intervalsMax = 16_384;

/** The ticks of a cron expression in a time zone. */
export class CronTimetable implements Timetable {
  readonly expression: string;
  readonly timeZone: string;
  /** The last results of `after`. Without them, each run of a backlog would compute all ticks of the backlog again. */
  readonly #known = new Map<number, number>();
  #knownMax = 4;
  readonly #key: string;

  constructor(expression: string, timeZone: string) {
    this.expression = expression;
    this.timeZone = timeZone;
    this.#key = `${timeZone} ${expression}`;
  }

  /** Returns the reason why the expression is invalid, if it is. */
  problem(): string | undefined {
    // Refuse a colon, because the cron library would read such a string as a single date.
    if (this.expression.includes(':')) return 'it has a colon';
    if (intervals.has(this.#key)) return undefined;
    try {
      // Search from the present time, which also caches the tick that is probably needed next. The result does not depend on this process's clock.
      if (Number.isFinite(this.#next(Date.now() - 1_000))) return undefined;
      return Number.isFinite(this.#matchAfter(0)) ? undefined : 'no date matches it';
    } catch (error) {
      return (error as Error).message.replace(/^CronPattern: |\.$/g, '');
    }
  }

  /** Returns the expression in words. */
  describe(): string {
    return String(parse(this.expression).cron.describe());
  }

  localOf(time: number): number | undefined {
    const { expression, timeZone } = this;
    return timeZone === 'UTC' || runsEachHour(expression) ? undefined : time + offsetOf(timeZone, time);
  }

  after(time: number): number {
    const tick = this.#known.getOrInsertComputed(time, () => this.#next(time));
    if (this.#known.size > this.#knownMax) this.#known.delete(this.#known.keys().next().value as number);
    return tick;
  }

  #next(time: number): number {
    const interval = intervals.get(this.#key);
    if (interval !== undefined && interval[0] <= time && time < interval[1]) return interval[1];
    const tick = parse(this.expression).pattern.isFixedTime ? this.#nextFixed(time) : this.#nextShown(time);
    if (intervals.size >= intervalsMax) intervals.clear();
    if (Number.isFinite(tick)) intervals.set(this.#key, [time, tick]);
    return tick;
  }

  /** Returns the first local time after `local` that matches. */
  #matchAfter(local: number): number {
    return parse(this.expression).cron.nextRun(new Date(local))?.getTime() ?? Number.POSITIVE_INFINITY;
  }

  /**
   * Returns the next tick of an expression with fixed times of day. Such a time is due when the local clock first reaches or passes it, so it runs
   * once even if daylight saving time skips or repeats its hour.
   */
  #nextFixed(time: number): number {
    const { timeZone } = this;
    const recent = changeIn(timeZone, time - dayMs, time);
    const highest = Math.max(time + offsetOf(timeZone, time), recent ? recent.at - 1 + recent.before : -Infinity);
    const local = this.#matchAfter(highest);
    if (!Number.isFinite(local)) return local;
    const change = changeIn(timeZone, local - dayMs, local + dayMs);
    if (change === undefined) return local - offsetOf(timeZone, local);
    return local - change.before < change.at ? local - change.before : Math.max(change.at, local - change.after);
  }

  /**
   * Returns the next tick of an expression without fixed times of day. It is due whenever the local clock shows a matching time, even twice in an
   * hour that daylight saving time repeats.
   */
  #nextShown(time: number): number {
    let from = time;
    for (let steps = 0; steps < searchStepsMax; steps += 1) {
      const offset = offsetOf(this.timeZone, from + 1);
      const tick = this.#matchAfter(from + offset) - offset;
      const seenTo = Math.min(tick, from + 3 * dayMs);
      const change = changeIn(this.timeZone, from + 1, seenTo);
      if (change !== undefined) from = change.at - 1;
      else if (tick === seenTo || !Number.isFinite(tick)) return tick;
      // The match is far ahead, and the UTC offset may change until then. Skip to two days before the match: two UTC offsets differ by less than
      // two days, so no tick can be earlier.
      else from = tick - 2 * dayMs;
    }
    return Number.POSITIVE_INFINITY;
  }

  #earliest(from: number, to: number, count: number): readonly number[] {
    const ticks: number[] = [];
    for (let tick = this.after(from); tick <= to && ticks.length < count; tick = this.after(tick)) ticks.push(tick);
    return ticks;
  }

  latest(from: number, to: number, count: number): readonly number[] {
    const ticks = this.#earliest(from, to, count + 1);
    this.#knownMax = Math.max(ticks.length * 2, 4);
    if (ticks.length <= count) return ticks;
    const start = this.#startBefore(from, to, count);
    return this.#earliest(start, to, Number.POSITIVE_INFINITY).slice(-count);
  }

  /** Returns a start time such that between `count` and `2 * count` ticks follow it, up to `to`. More than `count` ticks must follow `from`. */
  #startBefore(from: number, to: number, count: number): number {
    let [earlier, later] = [from, to];
    for (let spanMs = 1_000; later - earlier > 1; spanMs *= 4) {
      const start = Math.max(to - spanMs, Math.floor((earlier + later) / 2));
      const found = this.count(start, to);
      if (found < count) later = start;
      else if (found > 2 * count) earlier = start;
      else return start;
    }
    return earlier;
  }

  /**
   * Returns the number of ticks in the range (`from`, `to`]. Each step counts a whole local day, or the part of
   * the day before the UTC offset changes.
   */
  count(from: number, to: number): number {
    const { expression, timeZone } = this;
    let count = 0;
    for (let tick = this.after(from), steps = 0; tick <= to && steps < countStepsMax; steps += 1) {
      const { pattern } = parse(expression);
      const offset = offsetOf(timeZone, tick);
      const dayEnd = Math.min(to, (Math.floor((tick + offset) / dayMs) + 1) * dayMs - offset - 1);
      // If the UTC offset changes exactly at this tick, count the tick alone. A skipped hour may have postponed it from the day before, so it does
      // not prove that the expression matches the day on which it runs.
      const change = changeIn(timeZone, tick - 1, dayEnd);
      const end = change === undefined ? dayEnd : Math.max(tick, change.at - 1);
      count += 1 + ticksOfDayUpTo(pattern, end + offset) - ticksOfDayUpTo(pattern, tick + offset);
      tick = this.#next(end);
    }
    return count;
  }
}

/** Returns the number of times of day that match, from midnight up to this local time. */
function ticksOfDayUpTo({ hour, minute, second }: CronPattern, local: number): number {
  const date = new Date(local);
  const [h, m, s] = [date.getUTCHours(), date.getUTCMinutes(), date.getUTCSeconds()];
  const below = (flags: readonly number[], end: number): number => flags.slice(0, end).filter(Boolean).length;
  const minutes = below(hour, h) * below(minute, 60) + (hour[h] ? below(minute, m) : 0);
  return minutes * below(second, 60) + (hour[h] && minute[m] ? below(second, s + 1) : 0);
}
