/** A `Date`, a `Temporal.Instant` or a `Temporal.ZonedDateTime`. The type does not name Temporal, so that it needs no `lib` of TypeScript. */
export type PointInTime = Date | { readonly epochMilliseconds: number };

/** Returns true for a `Date`. It avoids `instanceof`, because the date may come from another realm, or from fake timers. */
export const isDate = (value: unknown): value is Date => Object.prototype.toString.call(value) === '[object Date]';

/** Returns the milliseconds since 1970 of a `PointInTime`, and `undefined` for any other value. */
export function epochMsOf(value: unknown): number | undefined {
  if (isDate(value)) return value.getTime();
  const { epochMilliseconds } = Object(value);
  return Number.isInteger(epochMilliseconds) ? epochMilliseconds : undefined;
}
