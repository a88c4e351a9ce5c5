// Exports and imports a map in pages. A stream would time out if its reader paused, and could not report how far an import has come.
import { isDeepStrictEqual } from 'node:util';
import { operatedMap } from '@paxakos/coordination/internal';
import { InvalidError, isPaxakosError } from '@paxakos/core/contracts';
import type {
  CheckedLine,
  ImportNotes,
  LineWarning,
  MapCheckImportAnswer,
  MapExportAnswer,
  MapImportAnswer,
} from '../answers.ts';
import { answerOf, Refusal } from '../http/refusal.ts';
import type { Call, Route } from '../http/route.ts';
import { inTimeSlice } from '../http/time-slice.ts';
import { type KeyLine, keyLineOf, lineOf } from './key-lines.ts';
import { lineError } from './line-errors.ts';
import { remainingMsOf } from './line-expiry.ts';
import { mapIn, readOptions, trySet } from './map-routes.ts';
import { needsForce, writtenMap } from './usable-maps.ts';

/** The maximum number of lines in one import request. Their changes fit into one log entry. */
const linesMax = 1_024;

async function exportPage(call: Call): Promise<MapExportAnswer> {
  const { fields, signal } = call;
  // The cursor is the last key of the previous page, in base64url. A URL cannot hold every key as it is, such as one with a lone surrogate.
  const after = Buffer.from(fields.text('cursor', ''), 'base64url').toString('utf16le');
  const range = { prefix: fields.text('prefix', ''), after, limit: 2 * linesMax };
  const { items, hasMore } = await operatedMap(mapIn(call)).page(range, await readOptions(call));
  const readAt = Date.now();
  const lines = await inTimeSlice(signal, () => items.map((item) => lineOf(item, readAt)));
  const cursor = Buffer.from(items.at(-1)?.key ?? '', 'utf16le').toString('base64url');
  return { lines, isStale: fields.flag('stale'), ...(hasMore && { cursor }) };
}

/** Warns of the lines that have a time to live but no date. They are valid, because other programs may export no dates. */
function warningsOf(lines: readonly KeyLine[], restartsTtl: boolean): readonly LineWarning[] {
  const undated = lines.filter(({ ttlMs, deadline }) => ttlMs !== undefined && deadline === undefined);
  const line = undated[0]?.line;
  if (line === undefined || restartsTtl) return [];
  const problem = 'has no "expiresAt", so its time to live starts again, even if its deadline has passed';
  const message = `line ${line} ${problem}: add that date, or export the map again`;
  return [{ code: 'undated', message, line, count: undated.length }];
}

/** Calls `work` concurrently for all unexpired lines, so that their changes share a log entry. Rejects with the error of the first failed line. */
async function eachLine<Result>(
  call: Call,
  work: (line: KeyLine, ttlMs: number | undefined) => Promise<Result>,
): Promise<ImportNotes & { readonly results: readonly Result[] }> {
  const { fields, node, signal } = call;
  const texts = fields.any('lines');
  if (!Array.isArray(texts) || texts.length > linesMax || !texts.every((text) => typeof text === 'string'))
    throw new InvalidError('lines', undefined, 'pass an array of up to 1,024 strings', 'is no list of lines');
  const firstLine = fields.integer('firstLine', 1, 2 ** 48) ?? 1;
  const lines = await inTimeSlice(signal, () => texts.flatMap((text, at) => keyLineOf(text, firstLine + at) ?? []));
  await node.demandMajority(signal);
  const restartsTtl = fields.flag('restartTtl');
  const live = lines
    .map((line) => ({ line, ttlMs: remainingMsOf(line, restartsTtl) }))
    .filter(({ ttlMs = 1 }) => ttlMs > 0);
  const settled = await inTimeSlice(signal, () => Promise.allSettled(live.map(({ line, ttlMs }) => work(line, ttlMs))));
  const liveLines = live.map(({ line }) => line);
  const results = settled.map((result, at) => {
    if (result.status === 'fulfilled') return result.value;
    if (!isPaxakosError(result.reason, 'PAXAKOS_INVALID')) throw result.reason;
    const { line } = liveLines[at] as KeyLine;
    throw lineError(line, `is refused (${result.reason.message})`, 'correct or remove the line');
  });
  return { results, expiredCount: lines.length - live.length, warnings: warningsOf(liveLines, restartsTtl) };
}

/** Returns true if `whole` differs from `part` only by further fields of objects. */
function contains(whole: unknown, part: unknown): boolean {
  if (Array.isArray(whole) && Array.isArray(part))
    return whole.length === part.length && part.every((item, at) => contains(whole[at], item));
  if (!isRecord(whole) || !isRecord(part)) return isDeepStrictEqual(whole, part);
  return Object.entries(part).every(([name, field]) => contains(whole[name], field));
}

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

async function checkImport(call: Call): Promise<MapCheckImportAnswer> {
  const map = operatedMap(mapIn(call));
  const keepsExisting = call.fields.flag('keepExisting');
  const check = async ({ line, key, value }: KeyLine): Promise<CheckedLine> => {
    const { isNew, addedBytes, output } = await trySet(map, key, value);
    if (keepsExisting && !isNew) return { line, key, isNew, addedBytes: 0 };
    if (output === undefined) return { line, key, isNew, addedBytes };
    const stored = output();
    if (isDeepStrictEqual(stored, value)) return { line, key, isNew, addedBytes };
    return { line, key, isNew, addedBytes, isChanged: true, ...(!contains(stored, value) && { isConverted: true }) };
  };
  const { results, ...notes } = await eachLine(call, check);
  return { keys: results, ...notes, ...(needsForce(call, call.fields.text('map')) && { needsForce: true }) };
}

async function importLines(call: Call): Promise<MapImportAnswer> {
  const map = writtenMap(call);
  const { signal } = call;
  const condition = call.fields.flag('keepExisting') ? ({ if: 'absent' } as const) : {};
  const counts = { setCount: 0, keptCount: 0 };
  const set = async ({ key, value }: KeyLine, ttlMs: number | undefined): Promise<void> => {
    try {
      await map.set(key, value, { ...condition, ...(ttlMs !== undefined && { ttlMs }), signal });
      counts.setCount += 1;
    } catch (error) {
      if (!isPaxakosError(error, 'PAXAKOS_MAP_CONFLICT')) throw error;
      counts.keptCount += 1;
    }
  };
  const { expiredCount, warnings } = await eachLine(call, set).catch((error: unknown) => {
    if (counts.setCount === 0) throw error;
    const { code, message, remedy } = answerOf(error, true);
    throw new Refusal(code, message, remedy, 'unknown');
  });
  return { ...counts, expiredCount, warnings };
}

/** The settings of both import routes. A body may have 9 MiB, because a line has up to 4 MiB, and escaping it as a JSON string can double that. */
const importing = {
  method: 'POST',
  access: 'token',
  fields: ['map', 'lines', 'firstLine', 'keepExisting', 'restartTtl', 'force'],
  bodyMibMax: 9,
} as const;

export const mapTransferRoutes: readonly Route[] = [
  {
    method: 'GET',
    path: '/api/map/export',
    access: 'token',
    fields: ['map', 'prefix', 'cursor', 'stale'],
    answer: exportPage,
  },
  { ...importing, path: '/api/map/check-import', answer: checkImport },
  { ...importing, path: '/api/map/import', answer: importLines },
];
