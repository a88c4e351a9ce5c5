import { aroundAuthorize } from '../member/authorize-state.ts';
import type { Features } from '../preset/features.ts';
import { isReplica } from './machine-bus.ts';
import type { MemberOptions } from './replica-options.ts';

/**
 * Returns the features of a member whose `authorize` sees the replicas of its machine as proven; `undefined` if it has no `authorize`. Only
 * the users of the directory can reach their socket, and the `MachineBus` must keep their ids off the other bus.
 */
export function withLocalProof(features: MemberOptions['features']): MemberOptions['features'] {
  return aroundAuthorize(
    features as Features | undefined,
    (given) =>
      (request, ...more) =>
        given(isReplica({ id: request.client }) ? { ...request, isProven: true, isLocal: true } : request, ...more),
  );
}
