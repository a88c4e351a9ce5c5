const dayMs = 86_400_000;
/** The maximum size of each cache. A full cache is cleared. */
const zonesMax = 1_000;
const daysMax = 4_096;

interface Zone {
  readonly format: Intl.DateTimeFormat;
  /** Caches the zone's UTC offset at the start of each UTC day, by the number of that day since 1970. */
  readonly days: Map<number, number>;
  /** Caches the change of the zone's offset during a UTC day or at its end, by the number of that day. No zone has two changes in one day. */
  readonly changes: Map<number, OffsetChange>;
}

/** A change of a zone's offset, which is the local time minus UTC. All values are milliseconds. */
interface OffsetChange {
  /** The first time with the new offset. */
  readonly at: number;
  readonly before: number;
  readonly after: number;
}

const zones = new Map<string, Zone>();

function zoneOf(timeZone: string): Zone {
  if (zones.size > zonesMax) zones.clear();
  const zone: Zone = zones.get(timeZone) ?? {
    format: new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' }),
    days: new Map(),
    changes: new Map(),
  };
  zones.set(timeZone, zone);
  return zone;
}

function read({ format }: Zone, time: number): number {
  const [, sign, hours = 0, minutes = 0, seconds = 0] = /GMT(.)(\d+):(\d+)(?::(\d+))?/.exec(format.format(time)) ?? [];
  return (sign === '+' ? 1 : -1) * ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1_000;
}

function offsetAt(zone: Zone, day: number): number {
  const { days, changes } = zone;
  if (days.size > daysMax) for (const cache of [days, changes]) cache.clear();
  const offset = days.get(day) ?? read(zone, day * dayMs);
  days.set(day, offset);
  return offset;
}

function changeOn(zone: Zone, day: number): OffsetChange | undefined {
  const [before, after] = [offsetAt(zone, day), offsetAt(zone, day + 1)];
  if (before === after) return undefined;
  if (!zone.changes.has(day)) {
    let [earlier, at] = [day * dayMs, (day + 1) * dayMs];
    while (at - earlier > 1) {
      const middle = Math.floor((earlier + at) / 2);
      if (read(zone, middle) === before) earlier = middle;
      else at = middle;
    }
    zone.changes.set(day, { at, before, after });
  }
  return zone.changes.get(day);
}

/** Returns the local time minus UTC, in milliseconds. Most calls cost almost nothing. */
export function offsetOf(timeZone: string, time: number): number {
  if (timeZone === 'UTC') return 0;
  const [zone, day] = [zoneOf(timeZone), Math.floor(time / dayMs)];
  const change = changeOn(zone, day);
  return change !== undefined && time >= change.at ? change.after : offsetAt(zone, day);
}

/** Returns the first change of the zone's UTC offset in the range (`from`, `to`]. It looks at each day, so keep the range short. */
export function changeIn(timeZone: string, from: number, to: number): OffsetChange | undefined {
  if (timeZone === 'UTC') return undefined;
  const zone = zoneOf(timeZone);
  for (let day = Math.floor(from / dayMs); day * dayMs < to; day += 1) {
    const change = changeOn(zone, day);
    if (change !== undefined && change.at > from && change.at <= to) return change;
  }
  return undefined;
}
