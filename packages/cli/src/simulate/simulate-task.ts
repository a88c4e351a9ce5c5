import { availableParallelism } from 'node:os';
import { type ProfileName, profileNames } from '@paxakos/simulator';
import { refuseAmbiguity } from '../ambiguous-time.ts';
import { UsageError } from '../command-error.ts';
import { durationMsOf } from '../duration.ts';
import type { RunSettings } from './run-settings.ts';

const seedsDefault = 1_000;
const jobsMax = 256;
/** The longest duration that `--time` accepts. A timer cannot wait longer than 2^31 - 1 ms. */
const timeMsMax = 500 * 3_600_000;

/** The command-line arguments. */
export interface SimulateArguments {
  readonly seeds?: string | undefined;
  readonly from?: string | undefined;
  readonly time?: string | undefined;
  readonly endless: boolean;
  readonly seed?: string | undefined;
  readonly keep?: string | undefined;
  readonly trace?: string | undefined;
  readonly profile?: string | undefined;
  readonly nodes?: string | undefined;
  readonly 'horizon-ms'?: string | undefined;
  readonly state?: string | undefined;
  readonly majority?: boolean;
  readonly shrink: boolean;
  readonly jobs?: string | undefined;
}

/** A campaign: runs of many seeds. */
export interface CampaignTask {
  readonly kind: 'campaign';
  readonly settings: RunSettings;
  readonly from: number;
  /** The maximum number of seeds. */
  readonly seeds: number;
  /** The maximum duration, in real milliseconds; may be infinite. */
  readonly timeMs: number;
  readonly isEndless: boolean;
  readonly shrinks: boolean;
  readonly jobs: number;
  /** The names of the code paths and faults that must occur in some run of the campaign, if the `--state` module lists them. */
  readonly requires?: readonly string[];
}

/** A single run with a full report. */
export interface ReplayTask {
  readonly kind: 'replay';
  readonly settings: RunSettings;
  readonly seed: number;
  readonly keep: readonly number[] | undefined;
  /** The file for the complete transcript; `-` stands for standard output. */
  readonly trace: string | undefined;
  readonly shrinks: boolean;
}

/** Converts the arguments into a task. Throws a `UsageError` if they are invalid. */
export function simulateTask(given: SimulateArguments): CampaignTask | ReplayTask {
  if (given.state === undefined)
    refuseOptions(
      given,
      ['majority'],
      'needs nodes with decorations',
      'pass --state a module whose decorate adds the results of loadFeatures',
    );
  const settings: RunSettings = {
    profile: profileOf(given.profile),
    nodes: given.nodes === undefined ? undefined : integer('nodes', given.nodes, 1, 7),
    horizonMs: given['horizon-ms'] === undefined ? undefined : integer('horizon-ms', given['horizon-ms'], 0, 3_600_000),
    state: given.state,
    ...(given.majority && { heals: 'majority' }),
  };
  return given.seed === undefined ? campaignOf(given, settings) : replayOf(given, given.seed, settings);
}

function campaignOf(given: SimulateArguments, settings: RunSettings): CampaignTask {
  const { endless: isEndless, time, shrink: shrinks } = given;
  refuseOptions(given, ['keep', 'trace'], 'needs a single run', 'select the run with --seed');
  if (isEndless) refuseOptions(given, ['seeds', 'time'], 'cannot be combined with --endless', 'leave out one of them');
  refuseAmbiguity('--time', time ?? '');
  const timeMs = time === undefined ? Number.POSITIVE_INFINITY : durationMsOf(time);
  if (time !== undefined && !(timeMs > 0 && timeMs <= timeMsMax))
    throw new UsageError(`--time is ${time}: use a duration such as 90s, 10m or 1.5h, at most 500h`);
  const from = integer('from', given.from ?? '0', 0, Number.MAX_SAFE_INTEGER);
  const most = Math.min(Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER - from + 1);
  const isOpen = isEndless || (time !== undefined && given.seeds === undefined);
  const seeds = isOpen ? most : integer('seeds', given.seeds ?? `${Math.min(seedsDefault, most)}`, 1, most);
  const jobs = given.jobs === undefined ? availableParallelism() : integer('jobs', given.jobs, 1, jobsMax);
  return { kind: 'campaign', settings, from, seeds, timeMs, isEndless, shrinks, jobs: Math.min(jobs, seeds) };
}

function replayOf(given: SimulateArguments, text: string, settings: RunSettings): ReplayTask {
  const seed = integer('seed', text, 0, Number.MAX_SAFE_INTEGER);
  refuseOptions(
    given,
    ['seeds', 'from', 'time', 'endless', 'jobs'],
    'cannot be combined with --seed',
    'leave out one of them',
  );
  const { keep, trace, shrink: shrinks } = given;
  if (shrinks && trace !== undefined)
    throw new UsageError(
      `--trace ${trace} cannot be combined with --shrink: add it to the command that --shrink prints`,
    );
  return { kind: 'replay', settings, seed, keep: keep === undefined ? undefined : keptOf(keep), trace, shrinks };
}

function refuseOptions(
  given: SimulateArguments,
  names: readonly (keyof SimulateArguments)[],
  problem: string,
  remedy: string,
): void {
  for (const name of names) {
    const value = given[name];
    if (value === undefined || value === false) continue;
    throw new UsageError(`--${name}${value === true ? '' : ` ${value}`} ${problem}: ${remedy}`);
  }
}

function keptOf(text: string): readonly number[] {
  if (text.toLowerCase() === 'none') return [];
  if (!/^\d{1,9}( *, *\d{1,9})*$/.test(text))
    throw new UsageError(`--keep is ${text}: use fault positions from the report, such as 0,3,7, or none`);
  return [...new Set(text.split(',').map(Number))].sort((a, b) => a - b);
}

function profileOf(text = 'rough'): ProfileName {
  const profile = profileNames.find((name) => name === text.toLowerCase());
  if (profile === undefined) throw new UsageError(`--profile is ${text}: use one of ${profileNames.join(', ')}`);
  return profile;
}

function integer(name: string, text: string, min: number, max: number): number {
  const value = /^\d+$/.test(text) ? Number(text) : Number.NaN;
  if (value >= min && value <= max && Number.isSafeInteger(value)) return value;
  const most = max === Number.MAX_SAFE_INTEGER ? '2^53 - 1' : max.toLocaleString('en');
  throw new UsageError(`--${name} is ${text}: use a whole number from ${min} to ${most}`);
}
