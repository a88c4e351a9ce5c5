import type { ClusterLink, QueryOptions } from '@paxakos/link';
import { endOfCall } from '../shared/end-of-call.ts';
import { followRemote } from '../shared/follow-remote.ts';
import type { LockHolder, LockStatus } from './locks-api.ts';
import type { HoldersRequest, StatusAnswer, StatusRequest } from './serve-locks.ts';
export async function holdersOf(
  link: ClusterLink,
  request: HoldersRequest,
  options: QueryOptions,
): Promise<readonly LockHolder[]> {
  const answer = await link.query<readonly LockHolder[]>('locks/holders', request, options);
  return answer.value.map(({ node, token, value }) => ({ node, token, value }));
}

/** Yields the first holder of a lock, and yields again after each change. Ends when `signal` is aborted or the process stops. */
export function watchHolder(
  link: ClusterLink,
  name: string,
  signal: AbortSignal | undefined,
): AsyncIterableIterator<LockHolder | undefined> {
  let seen = -1;
  const fetch = async (end: AbortSignal): Promise<readonly (LockHolder | undefined)[]> => {
    const [holder] = await holdersOf(link, { name, seen }, { mode: 'waiting', isShared: true, signal: end });
    seen = holder?.token ?? 0;
    return [holder];
  };
  return followRemote(fetch, [signal, endOfCall(link)]);
}

export async function statusOf(
  link: ClusterLink,
  request: StatusRequest,
  options: QueryOptions,
): Promise<StatusAnswer> {
  return (await link.query<StatusAnswer>('locks/status', request, options)).value;
}

/** Yields the status of a lock, and again after each change. The first status is at least as recent as any earlier answer on this link. */
export function watchStatus(
  link: ClusterLink,
  name: string,
  signal: AbortSignal | undefined,
): AsyncIterableIterator<LockStatus> {
  let seen = '';
  const fetch = async (end: AbortSignal): Promise<readonly LockStatus[]> => {
    const { mark, status } = await statusOf(link, { name, seen }, { mode: 'waiting', isShared: true, signal: end });
    seen = mark;
    return [status];
  };
  return followRemote(fetch, [signal, endOfCall(link)]);
}
