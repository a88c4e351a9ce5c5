import type { LogAnswer, LogItem, QueryAnswer } from '@paxakos/admin';
import type { Command } from 'commander';
import { addSwitch, addText } from '../cli/options.ts';
import { integerOf } from '../cli/settings.ts';
import { UsageError } from '../command-error.ts';
import { jsonOf, print, say, tableOf } from '../terminal/output.ts';
import { addReadingCommand, type ConnectionArguments, connect, withoutMajority } from './connection.ts';
import { argumentIn, printValue } from './map-values.ts';
import { warnIfStale } from './pages.ts';

interface StateArguments extends ConnectionArguments {
  readonly text?: boolean;
  readonly from?: string;
  readonly limit?: string;
}

/** The size limit of a query's argument. It travels in the URL, where encoding can triple its size, and a Node.js server accepts 16 KiB of headers. */
const argumentBytesMax = 4_096;

/** Adds `paxakos query` and `paxakos log`. */
export function addStateCommands(program: Command): void {
  const query = addReadingCommand(
    program,
    'query <NAME> [ARGUMENT]',
    'Runs a query of the member module; the argument is JSON, or else text',
    withoutMajority,
  ).action(runQuery);
  addSwitch(query, '--text', 'Pass the argument as text, even if it looks like JSON');
  const log = addReadingCommand(program, 'log', 'Prints the latest entries of the log').action(printLog);
  addText(log, '--from <ROUND>', 'Begin with this round, or with the next one that the member has');
  addText(log, '--limit <N>', 'Number of entries, up to 1000 (Default: 100)');
}

async function runQuery(name: string, typed: string | undefined, given: StateArguments): Promise<void> {
  const argument = typed === undefined ? undefined : JSON.stringify(given.text === true ? typed : argumentIn(typed));
  if (Buffer.byteLength(argument ?? '') > argumentBytesMax)
    throw new UsageError('the argument exceeds 4 KiB: pass a smaller one, or run the query from a program');
  const answer = await (await connect(given)).get<QueryAnswer>('/api/query', { name, argument, stale: given.stale });
  warnIfStale(answer);
  if (given.json === true) print(given, answer, []);
  else printValue(answer.result, {});
}

async function printLog(given: StateArguments): Promise<void> {
  const limit = integerOf({ name: '--limit', text: given.limit ?? '100' }, 1, 1_000);
  const from = given.from === undefined ? undefined : integerOf({ name: '--from', text: given.from }, 1);
  const client = await connect(given);
  const first = await client.get<LogAnswer>('/api/log', { from, limit });
  const entries = [...first.entries];
  for (let last = entries.at(-1); last !== undefined && last.round < first.committed && entries.length < limit;) {
    const page = await client.get<LogAnswer>('/api/log', { from: last.round + 1, limit });
    entries.push(...page.entries.slice(0, limit - entries.length));
    last = page.entries.at(-1);
  }
  warnIfStale(first);
  if (from !== undefined && from > first.committed) say(`the log ends with round ${first.committed}`);
  else if (from !== undefined && entries[0]?.round !== from) say(`a snapshot has replaced round ${from}`);
  print(given, { ...first, entries }, tableOf([['ROUND', 'TYPE', 'ENTRY'], ...entries.map(rowOf)]));
}

function rowOf({ round, kind, type, entry, problem }: LogItem): readonly string[] {
  return [`${round}`, type || `(${kind})`, entry ? jsonOf({ ...entry, type: undefined }) : (problem ?? '')];
}
