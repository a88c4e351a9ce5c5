/** A change of a zone's offset, which is the local time minus UTC. All values are milliseconds. */
interface OffsetChange {
  /** The first time with the new offset. */
  readonly at: number;
  readonly before: number;
  readonly after: number;
}

/** Caches `zoneIdOf`, which costs more than the rest of `run`. The limit is enough for all zones, though not for all their spellings. */
const zoneIds = new Map<string, string>();
const zoneIdsMax = 1_000;

/**
 * Returns the zone that a name stands for, or throws a `RangeError`. `Intl` also reads abbreviations such as `BST`, which Temporal refuses, and
 * which a stored schedule may have.
 */
export function zoneIdOf(timeZone: string): string {
  if (zoneIds.size > zoneIdsMax) zoneIds.clear();
  return zoneIds.getOrInsertComputed(
    timeZone,
    () => new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone,
  );
}

const zoned = (timeZone: string, time: number): Temporal.ZonedDateTime =>
  Temporal.Instant.fromEpochMilliseconds(Math.floor(time)).toZonedDateTimeISO(zoneIdOf(timeZone));

/** Returns the local time minus UTC, in milliseconds. */
export const offsetOf = (timeZone: string, time: number): number =>
  timeZone === 'UTC' ? 0 : zoned(timeZone, time).offsetNanoseconds / 1e6;

/** Returns the first change of the zone's UTC offset in the range (`from`, `to`]. */
export function changeIn(timeZone: string, from: number, to: number): OffsetChange | undefined {
  if (timeZone === 'UTC') return undefined;
  const start = zoned(timeZone, from);
  const next = start.getTimeZoneTransition('next');
  if (next === null || next.epochMilliseconds > to) return undefined;
  return { at: next.epochMilliseconds, before: start.offsetNanoseconds / 1e6, after: next.offsetNanoseconds / 1e6 };
}
