// Planning a job sets one key without reading it, and cancelling deletes that key. So neither call can conflict with a run of the job, and neither
// needs the cluster's time.

import { type Clock, type Codec, InvalidError, showText } from '@paxakos/core/contracts';
import { encodeWithin } from '@paxakos/core/internal';
import { checkNames } from '@paxakos/core/plugin-kit';
import { valueBytesMax } from '../entries/is-transaction.ts';
import { emptyBody, encodeHead, joined } from '../entries/job-value.ts';
import { jobsMap, type MapOperation } from '../entries/map-entry.ts';
import { recipeCodec } from '../entries/recipe-codec.ts';
import { refusalOfDate } from './date-doubts.ts';
import { epochMsOf, type PointInTime } from './point-in-time.ts';

/** The options of `plan`. */
export interface PlanOptions<Data = unknown> {
  /**
   * The job does not run before this date, which lies in the years 1970 to 8999. The handler of a member module can pass a value of Temporal only
   * once the cluster writes format 11.
   * @defaultValue at once
   */
  readonly at?: PointInTime | undefined;
  /** The job receives a copy. It must be plain JSON of at most 1,008 KiB. */
  readonly data?: Data;
  /**
   * The jobs of a kind with the same group run one at a time, in the order of their commits. A job that waits for its retry, or has failed
   * for good, holds its group. A job with `at` joins it at that date. The name has 1 to 512 characters.
   */
  readonly group?: string | undefined;
  /**
   * Stores the job only if no job of the kind has this key, be it waiting, running or failed. `plan` then returns whether it has stored the job. The
   * handler of a member module gets no result, and can pass this option only once the cluster writes format 11.
   * @defaultValue the job replaces the one with the same kind and key
   */
  readonly if?: 'absent';
}

/** The option with which `plan` returns whether it has stored the job. */
export interface IfAbsent {
  readonly if: 'absent';
}

/** Plans jobs as a part of a change. Both calls throw `InvalidError` (`PAXAKOS_INVALID`) if an argument is invalid. */
export interface JobPlanner {
  /**
   * Stores a job for `schedules.handle`. It replaces the job with the same kind and key.
   *
   * @example
   * ```ts
   * await replica.maps.transaction((_, { plan }) => plan('mail', 'order-1', { data: { to: 'ada' } }));
   * ```
   */
  plan<Data = unknown>(this: void, kind: string, key: string, options?: PlanOptions<Data>): void;
  /**
   * Removes a job if it exists, and aborts the signal of its run.
   *
   * @example
   * ```ts
   * await replica.maps.transaction((_, { cancel }) => cancel('mail', 'order-1'));
   * ```
   */
  cancel(this: void, kind: string, key: string): void;
}

/** The `JobPlanner` of a transaction. Unlike the handler of a member module, a transaction learns whether `plan` has stored its job. */
export interface TransactionPlanner extends JobPlanner {
  /**
   * Stores a job unless one has the same kind and key. Returns true if it has stored the job.
   *
   * @example
   * ```ts
   * await replica.maps.transaction((_, { plan }) => plan('mail', 'order-1', { if: 'absent' })); // true
   * ```
   */
  plan<Data = unknown>(this: void, kind: string, key: string, options: PlanOptions<Data> & IfAbsent): boolean;
  plan<Data = unknown>(this: void, kind: string, key: string, options?: PlanOptions<Data>): void;
}

/** The head that `plan` stores. Runs add further fields. */
export interface JobPlan {
  /** A job with a group has format 2. It must be the first field. */
  readonly format: 1 | 2;
  readonly group?: string | undefined;
  /** When a job with a group was planned, if its process has a clock. It orders the job relative to the delayed jobs of its group. */
  readonly plannedAt?: number | undefined;
  /** In milliseconds since 1970. Without it, the job is due at once. */
  readonly at?: number | undefined;
  /** The token of the run that has planned its own key again. That run is not aborted. */
  readonly by?: number | undefined;
  /** Exists with `by`: the version of the last job with this key that was not planned by its own handler. */
  readonly origin?: number | undefined;
  /** The span that has planned the job, as a W3C `traceparent`. Only a process with `tracing` sets it. */
  readonly trace?: string | undefined;
  /** Set once the job has failed for good. */
  readonly error?: string | undefined;
}

/** A job is a value of a map. The rest of that value is left for its group, and for what a run adds, such as an error. */
export const dataBytesMax: number = valueBytesMax - 16 * 1024;
const dateMsMax = 221_845_392_000_000;

export const isJobKind = (kind: unknown): kind is string =>
  typeof kind === 'string' && /^[^\p{Cc}\p{Cs}]+$/u.test(kind) && kind.length <= 255;

/** Returns the prefix of the stored keys of a kind. Throws an `InvalidError` if the kind is invalid. */
export function jobPrefixOf(call: string, kind: unknown): string {
  if (isJobKind(kind)) return `${kind}\n`;
  throw new InvalidError(`${call}: the kind`, kind, 'pass a string of 1 to 255 characters, without control characters');
}

/** Returns the key under which a job is stored. Throws an `InvalidError` if the kind or the key is invalid. */
export function jobIdOf(call: string, kind: unknown, key: unknown): string {
  return jobPrefixOf(call, kind) + checkedJobName(`${call}: the key`, key);
}

/** Throws an `InvalidError` if this is no valid key or group. */
export function checkedJobName(what: string, name: unknown): string {
  if (typeof name === 'string' && /^\P{Cs}+$/u.test(name) && name.length <= 512) return name;
  throw new InvalidError(what, name, 'pass a well-formed string of 1 to 512 characters');
}

/** The run of a job whose handler plans its own key again. */
type PlanningRun = { readonly token: number; readonly origin: number };

/** Where a plan comes from. The handler of a member module has no origin, because it must be deterministic. */
export interface PlanOrigin {
  /** Gives a job with a group its `plannedAt`. */
  readonly clock: Clock;
  /** Returns the run of a job if the plan comes from that run. */
  runOf(id: string): PlanningRun | undefined;
  readonly rules: PlanRules;
}

/** What the options `jobs` and `tracing` add to the plans of a process. */
export interface PlanRules {
  /** Returns the data to store. Throws an `InvalidError` if the kind or the data is refused. */
  validData(kind: string, data: unknown): unknown;
  /** Returns the `trace` of a job that is planned now. */
  trace(): string | undefined;
}

/** Adds a change of the map of jobs. With `ifAbsent`, it does so only if the job does not exist. Returns false if it adds nothing. */
export type ChangeJob = (operation: MapOperation, ifAbsent: boolean) => boolean;

/** Returns `plan` and `cancel`. Each validates its arguments, and passes the resulting change to `write`. */
export function jobPlanner(
  write: ChangeJob,
  origin?: PlanOrigin,
  encode: typeof encodePlan = encodePlan,
): TransactionPlanner {
  const plan = (kind: string, key: string, options: PlanOptions = {}): boolean | undefined => {
    const id = jobIdOf('plan', kind, key);
    const head = checkedPlan(options, origin?.runOf(id), [], origin?.clock, origin?.rules.trace());
    const data = origin === undefined ? options.data : origin.rules.validData(kind, options.data);
    const isStored = write({ map: jobsMap, key: id, value: encode(head, data, kind) }, options.if === 'absent');
    return options.if && isStored;
  };
  return {
    plan: plan as TransactionPlanner['plan'],
    cancel: (kind, key) => void write({ map: jobsMap, key: jobIdOf('cancel', kind, key) }, false),
  };
}

/** Returns the change that stores a job as failed for good, for a caller that must not throw. */
export function failedPlan(kind: string, key: string, error: string): MapOperation {
  const value = recipeCodec.encode({ format: 1, error: error.slice(0, 200) });
  return { map: jobsMap, key: jobIdOf('plan', kind, key), value };
}

/** Returns the head of a new job. Throws an `InvalidError` if an option of `plan` is invalid, or is unknown and not in `others`. */
export function checkedPlan(
  options: PlanOptions,
  run: PlanningRun | undefined,
  others: readonly string[] = [],
  clock?: Clock,
  trace?: string,
): JobPlan {
  checkNames('plan', options, ['at', 'data', 'group', 'if', ...others]);
  // `if: undefined` is refused too. For a map it means `'absent'`, but a caller may well mean no condition.
  if ('if' in options && options.if !== 'absent')
    throw new InvalidError('plan.if', options.if, "pass 'absent', or leave the option out");
  const { at: given, group } = options;
  if (group !== undefined) checkedJobName('plan.group', group);
  const at = epochMsOf(given);
  if (given !== undefined && !(at !== undefined && at >= 0 && at < dateMsMax)) {
    const problem = at === undefined ? undefined : `is ${new Date(at).toJSON() ?? 'an invalid Date'}`;
    throw new InvalidError(
      'plan.at',
      given,
      'pass a valid Date, Instant or ZonedDateTime in the years 1970 to 8999',
      problem,
    );
  }
  const now = clock && Math.floor(clock.wallNow?.() ?? Date.now());
  // A handler has no clock, and its stored entries must keep their effect. So the worker refuses such a date of a handler's job.
  const refusal = now === undefined ? undefined : refusalOfDate('plan.at', at, now);
  if (refusal !== undefined) throw refusal;
  const { token: by, origin } = run ?? {};
  // The order of the fields must stay, because all members must store the same bytes for the job of a handler.
  if (group === undefined) return { format: 1, at, by, origin, trace };
  return { format: 2, group, plannedAt: now, at, by, origin, trace };
}

/** Returns the value of a new job. Throws an `InvalidError` if the data is no plain JSON, or too large. */
export function encodePlan(plan: JobPlan, data: unknown, kind: string): Uint8Array {
  if (data === undefined) return joined(encodeHead(plan), emptyBody);
  try {
    // A comma in place of its opening brace makes the JSON of `{ data }` a body.
    return joined(encodeHead(plan), encodeData(data, dataBytesMax, recipeCodec).fill(0x2c, 0, 1));
  } catch (error) {
    // The data may be the output of the kind's schema, which the caller has never seen.
    if (error instanceof InvalidError) error.message += ` (in a job of the kind ${showText(kind)})`;
    throw error;
  }
}

/** Encodes `data` inside an object, so that an error of the codec names the option `data`. */
export function encodeData(data: unknown, bytesMax: number, codec: Codec): Uint8Array {
  const bytes = encodeWithin(codec, { data }, bytesMax + '{"data":}'.length);
  if (bytes !== undefined) return bytes;
  const remedy = `pass up to ${bytesMax / 1024} KiB, or store the data elsewhere and pass a reference`;
  throw new InvalidError('plan.data', undefined, remedy, 'is too large');
}
