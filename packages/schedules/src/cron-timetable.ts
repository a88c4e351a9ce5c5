import { Cron, CronPattern } from 'croner';
import type { Timetable } from './ticks.ts';
import { offsetOf, steadyOffsetOf } from './zone-offset.ts';

const dayMs = 86_400_000;
/** A zone changes its offset only at a multiple of this many milliseconds. */
const quarterMs = 900_000;
/** `count` takes a step for each day with ticks, and about 300 for each change of the offset. Then it returns what it has. */
const countStepsMax = 4_000;
/** A parsed expression takes 80 kB, so the process keeps only the latest ones. */
const parsedMax = 32;
const parsed = new Map<string, Cron>();

function cronOf(expression: string, timeZone: string): Cron {
  const key = `${timeZone} ${expression}`;
  const zone = timeZone === 'UTC' ? { utcOffset: 0 } : { timezone: timeZone };
  // With this rule, `30 2,14 * * *` also keeps its tick when daylight saving time begins.
  const cron = parsed.get(key) ?? new Cron(expression, { ...zone, fixedTimeRule: 'no-wildcard', sloppyRanges: true });
  parsed.set(key, cron);
  if (parsed.size > parsedMax) parsed.delete(parsed.keys().next().value as string);
  return cron;
}

/** A time, and the first tick after it. That is also the first tick after each time in between. */
type Gap = readonly [from: number, tick: number];

/** A recent gap of each valid timetable, so that the start of many schedules parses each expression once. A full cache starts anew. */
const gaps = new Map<string, Gap>();
const gapsMax = 16_384;

const nextOf = (cron: Cron, time: number): number =>
  cron.nextRun(new Date(time))?.getTime() ?? Number.POSITIVE_INFINITY;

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
    // To croner, a string with a colon is a single date.
    if (this.expression.includes(':')) return 'it has a colon';
    if (gaps.has(this.#key)) return undefined;
    try {
      // The clock of the process only guesses which gap is needed next.
      if (Number.isFinite(this.#next(Date.now() - 1_000))) return undefined;
      return Number.isFinite(nextOf(cronOf(this.expression, 'UTC'), 0)) ? undefined : 'no date matches it';
    } catch (error) {
      return (error as Error).message.replace(/^CronPattern: |\.$/g, '');
    }
  }

  /** Returns the expression in words. */
  describe(): string {
    return String(cronOf(this.expression, 'UTC').describe());
  }

  after(time: number): number {
    const tick = this.#known.get(time) ?? this.#next(time);
    this.#known.set(time, tick);
    if (this.#known.size > this.#knownMax) this.#known.delete(this.#known.keys().next().value as number);
    return tick;
  }

  #next(time: number): number {
    const gap = gaps.get(this.#key);
    if (gap !== undefined && gap[0] <= time && time < gap[1]) return gap[1];
    const tick = this.#compute(time);
    if (gaps.size >= gapsMax) gaps.clear();
    if (Number.isFinite(tick)) gaps.set(this.#key, [time, tick]);
    return tick;
  }

  /** Croner is many times slower in a zone than in UTC. So the zone is left to it only near a change of the offset. */
  #compute(time: number): number {
    const { expression, timeZone } = this;
    const offset = steadyOffsetOf(timeZone, time);
    if (offset !== undefined) {
      const local = nextOf(cronOf(expression, 'UTC'), time + offset);
      const offsetThen = Number.isFinite(local) ? steadyOffsetOf(timeZone, local - offset) : 0;
      if (offsetThen !== undefined) return local - offsetThen;
    }
    return nextOf(cronOf(expression, timeZone), time);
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
    return cronOf(this.expression, this.timeZone)
      .previousRuns(count, new Date(Math.floor(to / 1_000) * 1_000 + 1_000))
      .map(Number)
      .filter((tick) => tick > from && tick <= to)
      .reverse();
  }

  /** From each tick, it counts the rest of the local day at once. Near a change of the offset, it counts a quarter of an hour. */
  count(from: number, to: number): number {
    let tick = this.after(from);
    if (tick > to) return 0;
    const pattern = new CronPattern(this.expression, undefined, { sloppyRanges: true });
    let count = 0;
    for (let steps = 0; tick <= to && steps < countStepsMax; steps += 1) {
      const steady = steadyOffsetOf(this.timeZone, tick);
      const offset = steady ?? offsetOf(this.timeZone, tick);
      const stepMs = steady === undefined ? quarterMs : dayMs;
      const end = Math.min(to, tick - ((tick + offset) % stepMs) + stepMs - 1);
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
