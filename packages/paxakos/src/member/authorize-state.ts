// Gives the `authorize` hook access to the application's state.
import type { Authorize } from '@paxakos/client';
import type { Features } from '../preset/features.ts';
import type { DefinedMember } from './member-definition.ts';
import { chainOf } from './member-versions.ts';

const clientsOf = (features: Features | undefined) =>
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

/** Lets `authorize` see the application's own part of a state with locks or maps. */
export function withOwnState(features: Features): Features {
  return (
    aroundAuthorize(features, (given) => (request, explain, state) => given(request, explain, Object(state).own)) ??
    features
  );
}

/**
 * Returns true if trial copies of the state are safe. An `authorize` without a `state` parameter may instead read the last state that
 * `thaw` returned, and a trial copy must never decide about access.
 */
export function mayCopyState(member: DefinedMember, features: Features): boolean {
  const defined = chainOf(member).flatMap(({ authorize }) => authorize ?? []);
  const guards = defined.length > 0 ? defined : [clientsOf(features)?.authorize];
  return guards.every((guard) => typeof guard !== 'function' || guard.length >= 3);
}
