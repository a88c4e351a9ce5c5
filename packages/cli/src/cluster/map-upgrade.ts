import type { ErrorAnswer } from '@paxakos/admin';
import { CommandError, exitCodes } from '../command-error.ts';
import type { AdminClient } from './admin-client.ts';

const newFields: readonly string[] = ['request.reverse', 'request.restartTtl'];

/** Awaits `work`, which uses a route or a field that older members lack. If it fails for that reason, rejects with `PAXAKOS_UPGRADE`. */
export async function withNewMember<Result>(client: AdminClient, map: string, work: Promise<Result>): Promise<Result> {
  try {
    return await work;
  } catch (error) {
    if (!(error instanceof CommandError && (await isTooOld(client, map, error)))) throw error;
    const message = `the member at ${client.url} is too old for this command: upgrade paxakos there`;
    throw new CommandError(message, { cause: error, code: 'PAXAKOS_UPGRADE', exitCode: exitCodes.refused });
  }
}

/**
 * Awaits `checking`, the member's check of these lines of an import. Release 0.7.3 refuses a line with `expiresAt`, as if the line were wrong. For
 * such a member, this rejects with an error that `withNewMember` turns into the advice to upgrade.
 */
export async function withDatesAdvice<Result>(
  client: AdminClient,
  map: string,
  lines: readonly string[],
  checking: Promise<Result>,
): Promise<Result> {
  try {
    return await checking;
  } catch (error) {
    // Find out whether the member knows `expiresAt`, with an empty request that has `restartTtl`: a member that knows one field knows both. An older
    // member rejects this request, and `withNewMember` then advises an upgrade.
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
