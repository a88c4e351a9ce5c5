import { InvalidError, type OfState } from '@paxakos/core/contracts';
import { checkedMs, checkNames } from '@paxakos/core/plugin-kit';
import type { LeaseTable } from '../table/lease-table.ts';

/**
 * The options of `releaser` in `@paxakos/releaser`. All times are in milliseconds. Each can also be a function of the state, in which case it is evaluated at
 * every check.
 */
export interface ClearerOptions<S> {
  /** Returns the lease table of the state. */
  readonly table: (state: S) => LeaseTable;
  /**
   * The largest relative error in the rate of a clock, from 0 to less than 0.5. It must be the same for the leasers and releasers
   * of all nodes.
   * @defaultValue 0.01
   */
  readonly driftMax?: number;
  /**
   * The minimum time from the end of a lease session until it is cleared.
   * @defaultValue 500
   */
  readonly marginMs?: OfState<S>;
  /**
   * The interval between checks of the table.
   * @defaultValue 200
   */
  readonly checkMs?: OfState<S>;
  /**
   * The delay between different nodes' attempts to clear a session. The leader tries first, then the others, one by one.
   * @defaultValue 1,000
   */
  readonly staggerMs?: OfState<S>;
}

/** The options that may depend on the state. */
export type SettingName = 'marginMs' | 'checkMs' | 'staggerMs';

/** The options with every default filled in. */
export interface CheckedClearerOptions {
  readonly table: (state: unknown) => LeaseTable;
  readonly driftMax: number;
  readonly settings: Readonly<Record<SettingName, OfState<unknown>>>;
}

/** The defaults of these options, in milliseconds. */
export const settingDefaults: Readonly<Record<SettingName, number>> = { marginMs: 500, checkMs: 200, staggerMs: 1_000 };

const optionNames: readonly string[] = ['table', 'driftMax', ...Object.keys(settingDefaults)];

/** Returns the options with all defaults filled in. Throws an `InvalidError` if an option is unknown or invalid. */
export function checkedClearer<S>(options: ClearerOptions<S>): CheckedClearerOptions {
  checkNames('releaser', options, optionNames);
  const { table, driftMax = 0.01 } = options;
  if (typeof table !== 'function')
    throw new InvalidError('releaser.table', table, 'pass a function that returns the LeaseTable of the state');
  if (!(typeof driftMax === 'number' && driftMax >= 0 && driftMax < 0.5))
    throw new InvalidError('releaser.driftMax', driftMax, 'pass a number of at least 0 and less than 0.5');
  const settings: Record<string, OfState<unknown>> = {};
  for (const name of Object.keys(settingDefaults) as SettingName[]) {
    const setting = (options[name] ?? settingDefaults[name]) as OfState<unknown>;
    if (typeof setting !== 'function') checkedSetting(name, setting);
    settings[name] = setting;
  }
  return { table: table as CheckedClearerOptions['table'], driftMax, settings: settings as never };
}

/** Returns the setting unchanged. Throws an `InvalidError` if it is invalid. */
export function checkedSetting(name: SettingName, value: unknown): number {
  return checkedMs(`releaser.${name}`, value, name === 'marginMs' ? 0 : 1);
}
