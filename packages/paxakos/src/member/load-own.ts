import type { AnyState, StateFactory } from '@paxakos/core';
import { type DefinedMember, entryTypesOf } from './member-definition.ts';

/** What a definition adds to a node. */
interface OwnParts {
  /** The decorations that belong below `clients`, and those that belong above `maps`. */
  readonly below: readonly never[];
  readonly above: readonly never[];
  guarded(this: void, factory: StateFactory<AnyState>): StateFactory<AnyState>;
}

/** `state` is the application's own state. Without a definition, this loads nothing. */
export async function loadOwn(
  member: DefinedMember | undefined,
  state: StateFactory<AnyState, never> | undefined,
): Promise<OwnParts> {
  if (member === undefined) return { below: [], above: [], guarded: (factory) => factory };
  const { ownQueries, typeGate } = await import('@paxakos/coordination');
  const { below, above, guarded } = typeGate(entryTypesOf(state as never));
  const queries = ownQueries(state as StateFactory<AnyState, never>, (member.queries ?? {}) as never);
  // `createNode` refuses a missing state.
  return {
    below: [below as never],
    above: [above as never, queries as never],
    guarded: (factory) => factory && guarded(factory),
  };
}
