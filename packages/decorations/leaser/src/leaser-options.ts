import { InvalidError, type OfState } from '@paxakos/core/contracts';
import { longMsMax } from '@paxakos/core/internal';
import { checkedMs, checkedMsSetting, checkNames } from '@paxakos/core/plugin-kit';
import type { Lease } from './lease.ts';
import { checkedLabel } from './table/claim-notes.ts';
import { isLimit, isPublishable, isText, namesMax } from './table/is-claim-request.ts';
import type { LeaseTable } from './table/lease-table.ts';
import { isKeptWhole } from './table/plain-copy.ts';

/** The options of `leaser`. */
export interface LeaserOptions<S> {
  /** Returns the lease table of the state. */
  readonly table: (state: S) => LeaseTable;
  /**
   * The lifetime of a lease if it is not extended, in milliseconds. Can be a function of the state. `takeLease` can override it.
   * @defaultValue 10,000
   */
  readonly durationMs?: OfState<S>;
  /**
   * The largest relative error in the rate of a clock, from 0 to less than 0.5. It must be the same for the leasers and releasers
   * of all nodes.
   * @defaultValue 0.01
   */
  readonly driftMax?: number;
  /**
   * If false, this leaser does not clear expired leases. Another node or a releaser must do it, or the leases of a dead node last forever.
   * @defaultValue true
   */
  readonly clearExpired?: boolean;
  /**
   * A name for this process that `claimDetails` returns on every node: a line of 1 to 128 characters.
   * @defaultValue none
   */
  readonly label?: string;
}

/** The options of `takeLease`. */
export interface TakeLeaseOptions {
  /**
   * The lifetime of the lease if it is not extended, in milliseconds.
   * @defaultValue the decoration's `durationMs`
   */
  readonly durationMs?: number;
  /**
   * The maximum time to wait for the lease, in milliseconds. With 0, the call takes the lease only if it is free. Such a call waits for
   * the answer of the cluster, but fails once no majority has answered for 1.8 s, and after the duration of the lease at the latest.
   * @defaultValue no limit
   */
  readonly waitMs?: number;
  /** Cancels the wait. Has no effect once the lease is held. */
  readonly signal?: AbortSignal;
  /**
   * The maximum number of simultaneous holders, including this one. A limit of 1 makes the lease exclusive, and `Number.MAX_SAFE_INTEGER`
   * shares it with any number of others. Every holder's limit applies, so shared and exclusive holders never overlap.
   * @defaultValue 1
   */
  readonly limit?: number;
  /**
   * A value that every node can see in the lease table, for example the address of this process. It must be plain data, at most 1,024
   * characters long as JSON and nested at most 32 levels deep.
   * @defaultValue none
   */
  readonly value?: unknown;
  /**
   * Called whenever the waiting call's position in the queue changes. Position 1 means that the call is next. If the call is waiting for several
   * leases, the position furthest back is reported.
   */
  readonly onPlace?: (place: number) => void;
  /**
   * If the node stops or `endSignal` is aborted, the node aborts the lease's signal, and waits up to this many milliseconds for `release`.
   * It renews the lease meanwhile. A lease that is not released by then expires, as if its process had died. At most 60,000.
   * @defaultValue 2,000 for a stop. Otherwise 0, so `endSignal` releases the lease at once
   */
  readonly graceMs?: number;
  /**
   * Called if the lease is still held at the end of `graceMs`, and must not throw. The holder then has 2 s to record that it gives up its
   * work, and to release the lease. With this option, `graceMs` may be an hour.
   */
  readonly onGraceEnd?: (lease: Lease) => void;
  /**
   * If this signal is aborted, the held lease ends as it does when the node stops, with the same `graceMs`. Has no effect while the call waits.
   */
  readonly endSignal?: AbortSignal;
  /**
   * Ends the lease once it has been held for this many milliseconds, as a revocation does.
   * @defaultValue no limit
   */
  readonly holdMsMax?: number;
  /**
   * If true, a restart after a crash does not free the lease, which must expire instead. Use this if the work under the lease runs in another
   * process, which may survive the crash.
   * @defaultValue false
   */
  readonly outlivesProcess?: boolean;
  /** Replaces the label of the process for this claim. */
  readonly label?: string;
}

/** The options with every default filled in. */
export interface CheckedLeaserOptions {
  readonly table: (state: unknown) => LeaseTable;
  readonly durationMs: OfState<unknown>;
  readonly driftMax: number;
  readonly clearExpired: boolean;
  readonly label: string | undefined;
}

export const durationMsDefault = 10_000;
export const driftMaxDefault = 0.01;

/** Returns the options with all defaults filled in. Throws an `InvalidError` if an option is unknown or invalid. */
export function checkedLeaser<S>(options: LeaserOptions<S>): CheckedLeaserOptions {
  checkNames('leaser', options, ['table', 'durationMs', 'driftMax', 'clearExpired', 'label']);
  const { table, durationMs = durationMsDefault, driftMax = driftMaxDefault, clearExpired = true } = options;
  if (typeof table !== 'function')
    throw new InvalidError('leaser.table', table, 'pass a function that returns the LeaseTable of the state');
  checkedMsSetting<S>('leaser.durationMs', durationMs);
  if (!(typeof driftMax === 'number' && driftMax >= 0 && driftMax < 0.5))
    throw new InvalidError('leaser.driftMax', driftMax, 'pass a number of at least 0 and less than 0.5');
  if (typeof clearExpired !== 'boolean')
    throw new InvalidError('leaser.clearExpired', clearExpired, 'pass true or false');
  return {
    table: table as CheckedLeaserOptions['table'],
    durationMs: durationMs as OfState<unknown>,
    driftMax,
    clearExpired,
    label: options.label === undefined ? undefined : checkedLabel('leaser.label', options.label),
  };
}

const takeLeaseNames: readonly string[] = [
  'durationMs',
  'waitMs',
  'signal',
  'limit',
  'value',
  'onPlace',
  'graceMs',
  'onGraceEnd',
  'endSignal',
  'holdMsMax',
  'outlivesProcess',
  'label',
];
const graceMsMax = 60_000;
/** The maximum value of `graceMs` if the call also passes `onGraceEnd`. */
export const longGraceMsMax = 3_600_000;

/** Returns the names as a list without repetitions. Throws an `InvalidError` that names the mistake. */
function checkedNames(option: string, name: unknown): readonly string[] {
  const remedy = 'pass a string of 1 to 1,024 characters';
  const refusal = (where: string, value: unknown, advice: string): InvalidError =>
    new InvalidError(
      where,
      value,
      advice,
      typeof value === 'string' && value !== '' ? `has ${value.length} characters` : undefined,
    );
  if (isText(name)) return [name];
  if (!Array.isArray(name)) throw refusal(option, name, `${remedy}, or an array of such strings`);
  const wrong = name.findIndex((each) => !isText(each));
  if (wrong >= 0) throw refusal(`${option}[${wrong}]`, name[wrong], remedy);
  const names = [...new Set<string>(name)];
  if (names.length === 0) throw new InvalidError(option, name, 'pass at least one name', 'is an empty list');
  if (names.length <= namesMax) return names;
  const problem = `has ${names.length} different names`;
  throw new InvalidError(option, name, `pass at most ${namesMax}, or use a coarser lock`, problem);
}

/** Returns the names as a list in which each occurs once. If an argument of `takeLease` is invalid, throws an `InvalidError` that names `call`. */
export function checkedLeaseNames(name: unknown, options: TakeLeaseOptions, call = 'takeLease'): readonly string[] {
  const names = checkedNames(`${call}: name`, name);
  checkNames(call, options, takeLeaseNames);
  const { durationMs, waitMs, limit, value, onPlace, graceMs, onGraceEnd, holdMsMax, label } = options;
  if (holdMsMax !== undefined && holdMsMax !== Number.POSITIVE_INFINITY)
    checkedMs(`${call}.holdMsMax`, holdMsMax, 1, longMsMax);
  if (options.outlivesProcess !== undefined && typeof options.outlivesProcess !== 'boolean')
    throw new InvalidError(`${call}.outlivesProcess`, options.outlivesProcess, 'pass true or false');
  if (label !== undefined) checkedLabel(`${call}.label`, label);
  if (onGraceEnd !== undefined && typeof onGraceEnd !== 'function')
    throw new InvalidError(`${call}.onGraceEnd`, onGraceEnd, 'pass a function that receives the lease');
  if (graceMs !== undefined) checkedMs(`${call}.graceMs`, graceMs, 0, onGraceEnd ? longGraceMsMax : graceMsMax);
  if (durationMs !== undefined) checkedMs(`${call}.durationMs`, durationMs);
  if (waitMs !== undefined && waitMs !== Number.POSITIVE_INFINITY) checkedMs(`${call}.waitMs`, waitMs, 0, longMsMax);
  for (const option of ['signal', 'endSignal'] as const)
    if (options[option] !== undefined && !(options[option] instanceof AbortSignal))
      throw new InvalidError(`${call}.${option}`, options[option], 'pass an AbortSignal');
  if (limit !== undefined && !isLimit(limit))
    throw new InvalidError(`${call}.limit`, limit, 'pass an integer of 1 or more');
  if (value !== undefined && !(isPublishable(value) && isKeptWhole(value)))
    throw new InvalidError(
      `${call}.value`,
      value,
      'pass plain data that has no symbol or __proto__ as a key, is not circular, is nested at most 32 levels deep and serialises to at most 1,024 characters of JSON',
    );
  if (onPlace !== undefined && typeof onPlace !== 'function')
    throw new InvalidError(`${call}.onPlace`, onPlace, 'pass a function');
  return names;
}
