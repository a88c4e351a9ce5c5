import type { MapLimitsAnswer, SetLimitsAnswer } from '@paxakos/admin';
import { showText } from '@paxakos/settings';
import type { Command } from 'commander';
import { addName, addText } from '../cli/options.ts';
import { integerOf } from '../cli/settings.ts';
import { UsageError } from '../command-error.ts';
import { print, say, tableOf } from '../terminal/output.ts';
import { addReadingCommand, type ConnectionArguments, connect } from './connection.ts';

interface LimitsArguments extends ConnectionArguments {
  readonly map?: string;
  readonly keys?: string;
  readonly bytes?: string;
}

const mebibyte = 2 ** 20;
const units: Readonly<Record<string, number>> = {
  '': 1,
  kb: 1e3,
  kib: 1_024,
  mb: 1e6,
  gb: 1e9,
  mib: mebibyte,
  gib: 2 ** 30,
};

/** Adds `paxakos map limits`. */
export function addLimitsCommand(map: Command): void {
  const limits = addReadingCommand(map, 'limits', 'Shows how full the maps are, or sets their limits').action(run);
  addText(limits, '--keys <1000000>', 'Set the number of keys that all maps together can hold');
  addText(limits, '--bytes <1GiB>', 'Set the size that all maps together can have');
  addName(limits, '--map <MAP>', 'Show or set the limits of this map alone; none removes a limit');
}

async function run(given: LimitsArguments): Promise<void> {
  const { map } = given;
  const isOwn = map !== undefined;
  const limitOf = (text: string, parse: (text: string, isOwn: boolean) => number): number | string =>
    isOwn && text.toLowerCase() === 'none' ? 'none' : parse(text, isOwn);
  const fields = {
    ...(given.keys !== undefined && { keysMax: limitOf(given.keys, keysOf) }),
    ...(given.bytes !== undefined && { bytesMax: limitOf(given.bytes, bytesOf) }),
  };
  const client = await connect(given);
  const answer: SetLimitsAnswer = await (Object.keys(fields).length === 0
    ? client.get<MapLimitsAnswer>('/api/maps/limits')
    : client.post<SetLimitsAnswer>('/api/maps/set-limits', { ...fields, map }));
  const { schedules, jobs, maps = {} } = answer;
  const own = Object.entries(maps).filter(([name]) => !isOwn || name === map);
  if (isOwn && own.length === 0) say(`the map ${showText(map)} has no limits of its own`);
  const rows = [
    ...rowsOf('', answer),
    ...rowsOf(' of schedules', schedules),
    ...rowsOf(' of jobs and finished dates', jobs),
    ...own.flatMap(([name, quota]) => rowsOf(` of map ${showText(name)}`, quota)),
  ];
  print(given, answer, tableOf([['LIMIT', 'USED', 'MAX', 'SHARE'], ...rows]));
  for (const { message, remedy } of answer.warnings ?? []) say(`warning: ${message}: ${remedy}`);
  if (isFull(answer)) say('warning: the maps are full: delete keys, or raise the limit');
  if (isFull(schedules)) say('warning: the quota of schedules is used up: remove some, or raise the limit');
  if (isFull(jobs)) say('warning: the quota of jobs is used up: handle or cancel some, or raise the limit');
  for (const [name, quota] of own)
    if (isFull(quota)) say(`warning: the map ${showText(name)} is full: delete keys, or raise its limit with --map`);
}

const isFull = (quota: MapLimitsAnswer | undefined): boolean =>
  quota !== undefined && (quota.keyCount >= quota.keysMax || quota.bytes >= quota.bytesMax);

function rowsOf(suffix: string, quota: MapLimitsAnswer | undefined): string[][] {
  if (quota === undefined) return [];
  const { keyCount, keysMax, bytes, bytesMax } = quota;
  const count = (number: number): string => Math.round(number).toLocaleString('en');
  const share = (used: number, max: number): string => `${Math.floor((100 * used) / max)} %`;
  const sizes =
    bytesMax < 16 * mebibyte
      ? [count(bytes), count(bytesMax)]
      : [`${(bytes / mebibyte).toFixed(1)} MiB`, `${count(bytesMax / mebibyte)} MiB`];
  return [
    [`keys${suffix}`, count(keyCount), count(keysMax), share(keyCount, keysMax)],
    [`bytes${suffix}`, ...sizes, share(bytes, bytesMax)],
  ];
}

const keysOf = (text: string, isOwn: boolean): number =>
  integerOf({ name: '--keys', text: text.replace(/[,_](?=\d{3}(?!\d))/g, '') }, isOwn ? 1 : 65_536, 4_000_000);

function bytesOf(text: string, isOwn: boolean): number {
  const [, count, unit = ''] = /^(\d+(?:\.\d+)?) ?([a-z]*)$/.exec(text.toLowerCase()) ?? [];
  const bytes = Math.round(Number(count) * (units[unit] ?? Number.NaN));
  if (bytes >= (isOwn ? 1 : 64 * mebibyte) && bytes <= 2_048 * mebibyte) return bytes;
  throw new UsageError(
    `--bytes is ${showText(text)}: use a size in MiB, GiB, MB or GB, from ${isOwn ? '1 byte' : '64MiB'} to 2GiB`,
  );
}
