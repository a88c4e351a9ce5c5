// Gives the `authorize` hook access to the application's state.
import type { Authorize, ClientsOptions } from '@paxakos/client';
import type { Features } from '../preset/features.ts';
import type { DefinedMember } from './member-definition.ts';
import { chainOf } from './member-versions.ts';

export const clientsOf = (features: Pick<Features, 'clients'> | undefined): ClientsOptions | undefined =>
  typeof features?.clients === 'object' ? features.clients : undefined;

/** Returns the features with `authorize` wrapped, or `undefined` if they have no `authorize`. The wrapper keeps the function's `length`. */
export function aroundAuthorize(
  features: Features | undefined,
  wrap: (given: Authorize) => Authorize,
): Features | undefined {
  const clients = clientsOf(features);
  if (typeof clients?.authorize !== 'function') return undefined;
  const authorize = Object.defineProperty(wrap(clients.authorize), 'length', { value: clients.authorize.length });
  return { ...features, clients: { ...clients, authorize } };
}

/** Returns the features with `authorize` wrapped, so that it receives only the application's state, and not the combined state with locks and maps. */
export function withOwnState(features: Features): Features {
  return (
    aroundAuthorize(features, (given) => (request, explain, state) => given(request, explain, Object(state).own)) ??
    features
  );
}

/**
 * Returns true if the library may thaw throwaway copies of the state to test it. That is unsafe if an `authorize` has no `state` parameter: it may
 * instead read the last state that `thaw` returned, and a throwaway copy must never decide about access.
 */
export function mayCopyState(member: DefinedMember, features: Features): boolean {
  const defined = chainOf(member).flatMap(({ authorize }) => authorize ?? []);
  const guards = defined.length > 0 ? defined : [clientsOf(features)?.authorize];
  return guards.every((guard) => typeof guard !== 'function' || guard.length >= 3);
}
