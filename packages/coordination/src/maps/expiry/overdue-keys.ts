import type { MapCondition } from '../../state/entries/map-entry.ts';
import type { KeyScreen } from '../../state/items/key-lifetimes.ts';
import type { KeyPage } from '../../state/items/key-page.ts';
import type { Lifetime } from '../../state/items/key-record.ts';
import type { VersionTimes } from './version-times.ts';

/** A running cluster deletes a key within this many milliseconds of its expiry, so only a later key holds a call up, or causes a poll of the clocks. */
export const graceMs = 300;
/** A look ends once it has met this many overdue keys, so that it stays short. The next look begins after their deletion. */
const countMax = 32_768;

/** The two clocks by which a member judges keys, at one moment. */
export interface ExpiryMoment {
  /** The member's monotonic clock, and its value when the member first saw each version. */
  readonly here: number;
  readonly seen: VersionTimes;
  /** The log's clock. It is infinite while the member must poll the clocks before it can tell. */
  readonly inLog: number;
  /** The log's clock may delete only the keys up to this version. The dates of later keys may be from after a correction of the clocks. */
  readonly provenUpTo: number;
}

const leftBySight = ({ since, ttlMs }: Lifetime, { here, seen }: ExpiryMoment): number =>
  seen.timeOf(since) + ttlMs - here;

const leftByDate = ({ deadline }: Lifetime, { inLog }: ExpiryMoment): number =>
  deadline === undefined ? Number.POSITIVE_INFINITY : deadline - inLog;

/** Returns the remaining time of a key by the earlier of its two deadlines. A key that has neither deadline yet has its full `ttlMs`. */
export const leftMsOf = (lifetime: Lifetime, moment: ExpiryMoment): number =>
  Math.min(lifetime.ttlMs, leftByDate(lifetime, moment), leftBySight(lifetime, moment));

/** Collects the keys that have been expired for `lateMs`, among those that one look at the maps touches. */
export class OverdueKeys implements KeyScreen {
  /** Each key has the version at which its time to live began. */
  readonly keys: MapCondition[] = [];
  /** True if only a new poll of the clocks can tell whether a further key has expired. */
  needsTime = false;
  leftMs: number = Number.POSITIVE_INFINITY;
  readonly moment: ExpiryMoment;
  readonly lateMs: number;

  constructor(moment: ExpiryMoment, lateMs: number) {
    this.moment = moment;
    this.lateMs = lateMs;
  }

  get isEmpty(): boolean {
    return this.keys.length === 0 && !this.needsTime;
  }

  get isFull(): boolean {
    return this.keys.length >= countMax;
  }

  hides(page: KeyPage, position: number): boolean {
    const { lifetime } = page.recordAt(position);
    if (lifetime === undefined) return false;
    const { moment, lateMs } = this;
    const leftMs = leftMsOf(lifetime, moment);
    this.leftMs = Math.min(this.leftMs, leftMs);
    if (leftMs > -lateMs) return false;
    const isProven = lifetime.since <= moment.provenUpTo || leftBySight(lifetime, moment) <= 0;
    if (isProven) this.keys.push({ map: page.map, key: page.keyAt(position), version: lifetime.since });
    // A key with a short time to live is often younger than the last poll. It needs no further one, because it is about to expire by sight.
    else this.needsTime ||= leftMs <= -graceMs;
    return true;
  }
}
