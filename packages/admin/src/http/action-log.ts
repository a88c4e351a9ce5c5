// Writes a line to the node's logger for each change that an operator requests.
import type { IncomingMessage } from 'node:http';
import { showText } from '@paxakos/core/contracts';
import type { ErrorAnswer } from '../answers.ts';
import type { AdminNode } from '../cluster/admin-node.ts';
import type { Fields } from './fields.ts';
import type { Route } from './route.ts';

/**
 * Requests to these routes are too frequent to log. Programs renew their locks every second. The status page calls `check-set`, which changes
 * nothing, for each edit of a value.
 */
const routinePaths: readonly string[] = [
  '/api/locks/hold',
  '/api/locks/renew',
  '/api/locks/release',
  '/api/map/check-set',
];
/** Only these fields of a request are logged, so the values of maps never appear in the log. */
const loggedFields = [
  'kind',
  'map',
  'name',
  'id',
  'member',
  'to',
  'key',
  'group',
  'prefix',
  'state',
  'if',
  'unlessPlannedAfter',
  'token',
  'force',
];
const loggedResults = ['isChanged', 'isRemoved', 'count', 'refusedCount', 'version'];

export type ActionEnd = { readonly answer: unknown } | { readonly error: ErrorAnswer };

function factsOf(source: unknown, names: readonly string[]): string {
  const facts = names.flatMap((name) => {
    const given: unknown = Reflect.get(Object(source), name);
    // Of a member, log only the id, because its address may contain a password.
    const value: unknown = name === 'member' && typeof given === 'object' ? Reflect.get(Object(given), 'id') : given;
    if (typeof value === 'string') return `${name} ${showText(value)}`;
    return typeof value === 'number' || typeof value === 'boolean' ? `${name} ${value}` : [];
  });
  return facts.length === 0 ? '' : ` (${facts.join(', ')})`;
}

/** Describes the outcome of a request for the log. Of an error, it gives only the code, because the message can quote a value of the application. */
function outcomeOf(end: ActionEnd): string {
  if ('answer' in end) return `done${factsOf(end.answer, loggedResults)}`;
  return `${end.error.effect === 'unknown' ? 'outcome unknown' : 'failed'} (${end.error.code})`;
}

/**
 * Returns the function that logs the outcome of a request, or `undefined` if the request is not logged. An action on the status page is logged
 * as a warning, because the default logger prints nothing less severe. Other callers get `info`: they may be scripts that change keys all day.
 */
export function actionLogOf(
  node: AdminNode | undefined,
  { headers, socket }: IncomingMessage,
  { method, path }: Route,
  fields: Fields,
): ((end: ActionEnd) => void) | undefined {
  if (node === undefined || method !== 'POST' || routinePaths.includes(path)) return undefined;
  const isPage = headers.origin !== undefined;
  const caller = `${isPage ? 'the status page' : 'a caller'} at ${socket.remoteAddress ?? 'this machine'}`;
  const action = path.slice('/api/'.length).replaceAll('/', ' ') + factsOf(fields.some(...loggedFields), loggedFields);
  return (end) => node.logAction(isPage ? 'warn' : 'info', `${caller} has requested ${action}: ${outcomeOf(end)}`);
}
