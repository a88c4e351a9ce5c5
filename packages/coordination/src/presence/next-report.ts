import { pause } from '@paxakos/core/plugin-kit';
import type { ClusterLink } from '@paxakos/link';
import { lacksService } from '@paxakos/link/internal';
import { groupOf } from '../recipe/index.ts';
import type { GroupClaim } from './presence-claim.ts';
import type { GroupReport } from './roster.ts';
import type { ChangesRequest } from './serve-presence.ts';

/** A member that has locks but no presence cannot report changes. A watch then reads all claims at this interval, in milliseconds. */
const pollMs = 1_000;

/** Waits for the changes of a group after `cursor`, which is empty at first. */
export async function nextReport(
  link: ClusterLink,
  lock: string,
  cursor: string,
  signal: AbortSignal,
): Promise<GroupReport> {
  const options = { mode: 'waiting', isShared: true, signal } as const;
  try {
    const request: ChangesRequest = { group: groupOf(lock) as string, cursor };
    return (await link.query<GroupReport>('presence/changes', request, options)).value;
  } catch (error) {
    if (!lacksService(error)) throw error;
  }
  if (cursor !== '') await pause(link.clock, pollMs, signal);
  const { value: claims } = await link.query<readonly GroupClaim[]>('locks/holders', { name: lock }, options);
  return { cursor: 'polled', claims };
}
