/** The ticks of a schedule. All times are milliseconds since 1970. */
export interface Timetable {
  readonly expression: string | number;
  readonly timeZone: string;
  /** Returns the first tick after `time`, or infinity if there is none. */
  after(time: number): number;
  /** Returns the latest `count` ticks in the range (`from`, `to`], in order. */
  latest(from: number, to: number, count: number): readonly number[];
  /** Returns the number of ticks in the range (`from`, `to`]. Beyond 1,000 days, the result may be too low. */
  count(from: number, to: number): number;
  /** Returns the local time at `time`, or `undefined` if the rules of the time zone cannot move a tick to another hour. */
  localOf?(time: number): number | undefined;
}
