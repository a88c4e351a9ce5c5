const dayMs = 86_400_000;
/** The bound of each cache. A full one starts anew. */
const zonesMax = 1_000;
const daysMax = 4_096;

interface Zone {
  readonly format: Intl.DateTimeFormat;
  /** The offset at the start of a day of UTC, by the number of that day. */
  readonly days: Map<number, number>;
}

const zones = new Map<string, Zone>();

function zoneOf(timeZone: string): Zone {
  if (zones.size > zonesMax) zones.clear();
  const zone: Zone = zones.get(timeZone) ?? {
    format: new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' }),
    days: new Map(),
  };
  zones.set(timeZone, zone);
  return zone;
}

/** Returns the local time minus UTC, in milliseconds. */
export function offsetOf(timeZone: string, time: number): number {
  const [, sign, hours = 0, minutes = 0] = /GMT(.)(\d+):(\d+)/.exec(zoneOf(timeZone).format.format(time)) ?? [];
  return (sign === '+' ? 1 : -1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
}

function offsetAt(timeZone: string, day: number): number {
  const { days } = zoneOf(timeZone);
  if (days.size > daysMax) days.clear();
  const offset = days.get(day) ?? offsetOf(timeZone, day * dayMs);
  days.set(day, offset);
  return offset;
}

/** Returns the offset if it is the same from a day before `time` until a day after it. Most calls cost almost nothing. */
export function steadyOffsetOf(timeZone: string, time: number): number | undefined {
  if (timeZone === 'UTC') return 0;
  const day = Math.floor(time / dayMs);
  const offset = offsetAt(timeZone, day);
  return [-1, 1, 2].every((step) => offsetAt(timeZone, day + step) === offset) ? offset : undefined;
}
