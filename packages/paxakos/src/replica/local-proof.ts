import type { Authorize } from '@paxakos/client';
import { isReplica } from './machine-bus.ts';
import type { MemberOptions } from './replica-options.ts';

/**
 * Returns the features of a member whose `authorize` sees the replicas of its machine as proven; `undefined` if it has no `authorize`. Only
 * the users of the directory can reach their socket, and the `MachineBus` must keep their ids off the other bus.
 */
export function withLocalProof(features: MemberOptions['features']): MemberOptions['features'] {
  const clients = typeof features?.clients === 'object' ? features.clients : undefined;
  const given = clients?.authorize;
  if (typeof given !== 'function') return undefined;
  const authorize: Authorize = (request, explain) =>
    given(isReplica({ id: request.client }) ? { ...request, isProven: true, isLocal: true } : request, explain);
  return { ...features, clients: { ...clients, authorize } };
}
