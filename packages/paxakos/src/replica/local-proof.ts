import { aroundAuthorize } from '../member/authorize-state.ts';
import type { Features } from '../preset/features.ts';
import { isReplica } from './machine-bus.ts';
import type { MemberOptions } from './replica-options.ts';

/**
 * Wraps `authorize`, so that it sees requests from this machine's replicas as authenticated. Returns `undefined` without an `authorize`.
 * This is safe because only users of the directory can reach the local socket, and `MachineBus` must drop replica ids that arrive from
 * the network.
 */
export function withLocalProof(features: MemberOptions['features']): MemberOptions['features'] {
  return aroundAuthorize(
    features as Features | undefined,
    (given) =>
      (request, ...more) =>
        given(isReplica({ id: request.client }) ? { ...request, isProven: true, isLocal: true } : request, ...more),
  );
}
