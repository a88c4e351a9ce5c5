import type { MapLimitsAnswer } from '@paxakos/admin';
import { showText } from '@paxakos/settings';
import type { Command } from 'commander';
import { addText } from '../cli/options.ts';
import { integerOf } from '../cli/settings.ts';
import { UsageError } from '../command-error.ts';
import { print, say, tableOf } from '../terminal/output.ts';
import { addClusterCommand, type ConnectionArguments, connect } from './connection.ts';

interface LimitsArguments extends ConnectionArguments {
  readonly keys?: string;
  readonly bytes?: string;
}

const mebibyte = 2 ** 20;
const units: Readonly<Record<string, number>> = { '': 1, mb: 1e6, gb: 1e9, mib: mebibyte, gib: 2 ** 30 };

/** Adds `paxakos map limits`. */
export function addLimitsCommand(map: Command): void {
  const limits = addClusterCommand(map, 'limits', 'Shows how full the maps are, or sets their limits').action(run);
  addText(limits, '--keys <1000000>', 'Set the number of keys that all maps together can hold');
  addText(limits, '--bytes <1GiB>', 'Set the size that all maps together can have');
}

async function run(given: LimitsArguments): Promise<void> {
  const keys = given.keys?.replace(/[,_](?=\d{3}(?!\d))/g, '');
  const fields = {
    ...(keys !== undefined && { keysMax: integerOf({ name: '--keys', text: keys }, 65_536, 4_000_000) }),
    ...(given.bytes !== undefined && { bytesMax: bytesOf(given.bytes) }),
  };
  const client = await connect(given);
  const answer = await (Object.keys(fields).length === 0
    ? client.get<MapLimitsAnswer>('/api/maps/limits')
    : client.post<MapLimitsAnswer>('/api/maps/set-limits', fields));
  const { schedules, jobs } = answer;
  const rows = [
    ...rowsOf('', answer),
    ...rowsOf(' of schedules', schedules),
    ...rowsOf(' of jobs and finished dates', jobs),
  ];
  print(given, answer, tableOf([['LIMIT', 'USED', 'MAX', 'SHARE'], ...rows]));
  if (isFull(answer)) say('warning: the maps are full: delete keys, or raise the limit');
  if (isFull(schedules)) say('warning: the room of schedules is full: remove some, or raise the limit');
  if (isFull(jobs)) say('warning: the room of jobs is full: handle or cancel some, or raise the limit');
}

const isFull = (room: MapLimitsAnswer | undefined): boolean =>
  room !== undefined && (room.keyCount >= room.keysMax || room.bytes >= room.bytesMax);

function rowsOf(suffix: string, room: MapLimitsAnswer | undefined): string[][] {
  if (room === undefined) return [];
  const { keyCount, keysMax, bytes, bytesMax } = room;
  const count = (number: number): string => Math.round(number).toLocaleString('en');
  const share = (used: number, max: number): string => `${Math.floor((100 * used) / max)} %`;
  return [
    [`keys${suffix}`, count(keyCount), count(keysMax), share(keyCount, keysMax)],
    [
      `bytes${suffix}`,
      `${(bytes / mebibyte).toFixed(1)} MiB`,
      `${count(bytesMax / mebibyte)} MiB`,
      share(bytes, bytesMax),
    ],
  ];
}

function bytesOf(text: string): number {
  const [, count, unit = ''] = /^(\d+(?:\.\d+)?) ?([a-z]*)$/.exec(text.toLowerCase()) ?? [];
  const bytes = Math.round(Number(count) * (units[unit] ?? Number.NaN));
  if (bytes >= 64 * mebibyte && bytes <= 2_048 * mebibyte) return bytes;
  throw new UsageError(`--bytes is ${showText(text)}: use a size in MiB, GiB, MB or GB, from 64MiB to 2GiB`);
}
