import type { ErrorAnswer } from '@paxakos/admin';
import { CommandError, exitCodes } from '../command-error.ts';
import type { AdminClient } from './admin-client.ts';

const newFields: readonly string[] = ['request.reverse', 'request.restartTtl'];

/** Awaits work with a route or field that an older member lacks. Rejects with `PAXAKOS_UPGRADE` if the member is that old. */
export async function withNewMember<Result>(client: AdminClient, map: string, work: Promise<Result>): Promise<Result> {
  try {
    return await work;
  } catch (error) {
    if (!(error instanceof CommandError && (await isTooOld(client, map, error)))) throw error;
    const message = `the member at ${client.url} is too old for this command: upgrade paxakos there`;
    throw new CommandError(message, { cause: error, code: 'PAXAKOS_UPGRADE', exitCode: exitCodes.refused });
  }
}

/** Awaits the check of these lines. Release 0.7.3 refuses `expiresAt` as an unknown field, so its error is replaced by the advice to upgrade. */
export async function withDatesAdvice<Result>(
  client: AdminClient,
  map: string,
  lines: readonly string[],
  checking: Promise<Result>,
): Promise<Result> {
  try {
    return await checking;
  } catch (error) {
    // A member that knows `restartTtl` also knows `expiresAt`. An older member rejects this request, which `withNewMember` then explains.
    if (Object(error).code === 'PAXAKOS_INVALID' && lines.some(hasDate))
      await client.post('/api/map/check-import', { map, lines: [], restartTtl: true });
    throw error;
  }
}

function hasDate(line: string): boolean {
  try {
    return 'expiresAt' in JSON.parse(line);
  } catch {
    return false;
  }
}

async function isTooOld(client: AdminClient, map: string, { cause, code }: CommandError): Promise<boolean> {
  if (code === 'PAXAKOS_INVALID') return newFields.includes((cause as Partial<ErrorAnswer> | undefined)?.option ?? '');
  if (code !== 'PAXAKOS_ADMIN_NOT_FOUND') return false;
  // An unknown map and a wrong URL give the same code as an unknown route. If an old route works for this map, the new route is what is missing.
  return client.get('/api/map/list', { map, limit: 1, stale: true }).then(
    () => true,
    () => false,
  );
}
