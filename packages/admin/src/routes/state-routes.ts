// Shows the application's own state, and the entries that have led to it.
import { InvalidError } from '@paxakos/core/contracts';
import type { LoggedEntry } from '@paxakos/core/internal';
import type { LogAnswer, LogItem, QueryAnswer } from '../answers.ts';
import { refuseLosses } from '../http/fields.ts';
import { jsonOf } from '../http/json.ts';
import { Refusal } from '../http/refusal.ts';
import type { Call, Route } from '../http/route.ts';
import { inTimeSlice } from '../http/time-slice.ts';
import { boundedPage } from './bounded-page.ts';
import { isStaleNow } from './listing-routes.ts';
import { readOptions } from './map-routes.ts';

const readBytesMax = 1_024 * 1_024;
/** The sizes in bytes above which a log entry is shown without its content. `alone` applies if the request has a limit of 1, `listed` otherwise. */
const shownBytesMax = { listed: 64 * 1_024, alone: 4 * 1_024 * 1_024 };

async function query(call: Call): Promise<QueryAnswer> {
  const { fields, node, signal } = call;
  const [name, argument] = [fields.text('name'), argumentIn(call)];
  const queries = node.host.uses.ownQueries;
  if (queries === undefined) {
    const remedy = 'pass queries to defineMember(), and start the member with that module';
    throw new Refusal('PAXAKOS_ADMIN_NOT_FOUND', 'this member has no queries', remedy, 'none');
  }
  const options = await readOptions(call);
  const result: unknown = await inTimeSlice(signal, () => queries.query(name, argument, options));
  return { result: result ?? null, isStale: fields.flag('stale') };
}

function argumentIn({ fields }: Call): unknown {
  if (fields.any('argument') === undefined) return undefined;
  let argument: unknown;
  try {
    argument = JSON.parse(fields.text('argument'));
  } catch {
    throw new InvalidError('argument', fields.any('argument'), 'pass JSON, in which a text has quotes');
  }
  refuseLosses('argument', fields.text('argument'));
  return argument;
}

async function log(call: Call): Promise<LogAnswer> {
  const { fields, node, signal } = call;
  const limit = fields.integer('limit', 1, 1_000) ?? 100;
  const wanted = fields.integer('from', 1, Number.MAX_SAFE_INTEGER);
  const isStale = await isStaleNow(call);
  const [{ committed }, { retainedFrom, readLog }] = [node.host.node, node.host];
  const from = await firstKept(call, Math.max(wanted ?? committed - limit + 1, retainedFrom), committed);
  const found = await readLog({ from, to: Math.min(from + limit - 1, committed) }, readBytesMax);
  const bytesMax = shownBytesMax[limit === 1 ? 'alone' : 'listed'];
  const { items } = await inTimeSlice(signal, () => boundedPage(found, limit, (each) => itemOf(each, bytesMax)));
  return { entries: items, retainedFrom, committed, isStale };
}

/**
 * Returns the first round at or after `from` that the log has. Installing a peer's snapshot leaves a gap in the log, and a binary search finds the
 * end of that gap.
 */
async function firstKept({ node, signal }: Call, from: number, last: number): Promise<number> {
  let [low, high] = [from, last + 1];
  for (let round = from; low < high; round = Math.floor((low + high) / 2)) {
    signal.throwIfAborted();
    if ((await node.host.readLog({ from: round, to: round }, 0)).length > 0) high = round;
    else low = round + 1;
  }
  return low;
}

function itemOf({ round, kind, type, bytesLength, entry: decode }: LoggedEntry, bytesMax: number): LogItem {
  const item = { round, kind, type, bytes: bytesLength };
  if (bytesLength > shownBytesMax.alone) return { ...item, problem: 'it exceeds 4 MiB' };
  if (bytesLength > bytesMax) return { ...item, problem: 'it exceeds 64 KiB: ask for its round with a limit of 1' };
  try {
    const entry = decode();
    // Convert the entry to JSON inside the `try`, so that an entry that JSON cannot hold, such as one with a cycle, does not fail the whole page.
    return entry === undefined ? item : { ...item, entry: JSON.parse(jsonOf(entry)) as object };
  } catch (error) {
    return { ...item, problem: `it cannot be decoded: ${String(error).slice(0, 200)}` };
  }
}

export const stateRoutes: readonly Route[] = [
  { method: 'GET', path: '/api/query', access: 'token', fields: ['name', 'argument', 'stale'], answer: query },
  { method: 'GET', path: '/api/log', access: 'token', fields: ['from', 'limit'], runningMax: 8, answer: log },
];
