import type { ErrorAnswer } from '@paxakos/admin';
import { CommandError, exitCodes } from '../command-error.ts';
import type { AdminClient } from './admin-client.ts';

/** Awaits work with a route or field that paxakos 0.6 lacks. Rejects with `PAXAKOS_UPGRADE` if the member is that old. */
export async function withNewMember<Result>(client: AdminClient, map: string, work: Promise<Result>): Promise<Result> {
  try {
    return await work;
  } catch (error) {
    if (!(error instanceof CommandError && (await isTooOld(client, map, error)))) throw error;
    const message = `the member at ${client.url} is too old for this command: upgrade paxakos there`;
    throw new CommandError(message, { cause: error, code: 'PAXAKOS_UPGRADE', exitCode: exitCodes.refused });
  }
}

async function isTooOld(client: AdminClient, map: string, { cause, code }: CommandError): Promise<boolean> {
  if (code === 'PAXAKOS_INVALID') return (cause as Partial<ErrorAnswer>).option === 'request.reverse';
  if (code !== 'PAXAKOS_ADMIN_NOT_FOUND') return false;
  // An unknown map and a wrong URL have the same code as an unknown route.
  return client.get('/api/map/list', { map, limit: 1, stale: true }).then(
    () => true,
    () => false,
  );
}
