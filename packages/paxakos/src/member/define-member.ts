import type { ClientRequest } from '@paxakos/client';
import type { QueryFunctions } from '@paxakos/coordination/internal';
import { type AnyState, InvalidError, jsonCodec, type StateFactory } from '@paxakos/core';
import { afterThaw } from '@paxakos/core/internal';
import { checkNames } from '@paxakos/core/plugin-kit';
import { schemas as schemasDecoration } from '@paxakos/schemas';
import { runThread } from '../replica-thread.ts';
import { callerFiles } from './caller-files.ts';
import {
  definedKey,
  type FrozenOf,
  isDefined,
  listedBy,
  type MemberDefinition,
  type MemberParts,
  type Queried,
} from './member-definition.ts';

const partNames: readonly (keyof MemberParts)[] = [
  'state',
  'schemas',
  'queries',
  'maps',
  'jobs',
  'codec',
  'authorize',
  'decorations',
  'features',
  'transport',
  'version',
  'previous',
  'migrate',
  'entryVersions',
];

/**
 * Defines what a member runs. Export the result as `member` from a module of its own. `startReplica` and `paxakos serve --member` load
 * that module, and `startNode` and `connect` take the definition itself.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if a part is unknown or invalid.
 * @example
 * ```ts
 * export const member = defineMember({ state, schemas, queries: { balance: (bank, id: string) => bank.balanceOf(id) } });
 * ```
 */
export function defineMember<
  S extends AnyState = never,
  Q extends QueryFunctions<S> = Record<never, never>,
  V extends object = never,
  I = object,
  const D extends readonly object[] = readonly [],
  P = never,
  K = unknown,
>(
  parts: MemberParts<
    S,
    Q,
    V,
    I,
    D,
    P,
    (
      request: ClientRequest,
      explain: ((reason: string) => void) | undefined,
      state: NoInfer<S>,
    ) => boolean | Promise<boolean>,
    K
  > &
    NoInfer<[FrozenOf<P>] extends [FrozenOf<S>] ? unknown : { readonly migrate: unknown }>,
): MemberDefinition<S & Queried<Q>, V, I, D, NoInfer<K>>;
export function defineMember(given: object): object {
  const parts = given as MemberParts;
  if (typeof parts !== 'object' || parts === null)
    throw new InvalidError('options', parts, 'pass an object such as { state, queries } to defineMember()');
  checkNames('defineMember', parts, partNames);
  const { state, schemas, queries, authorize, decorations = [] } = parts;
  if (state !== undefined && (typeof state?.create !== 'function' || typeof state.thaw !== 'function'))
    throw new InvalidError('state', state, 'pass an object with create and thaw');
  if (state === undefined && (queries ?? schemas) !== undefined)
    throw new InvalidError('state', state, 'queries and schemas need a state', 'is missing');
  if (authorize !== undefined && typeof authorize !== 'function')
    throw new InvalidError('authorize', authorize, 'pass a function that returns true to allow a request');
  if (!Array.isArray(decorations)) throw new InvalidError('decorations', decorations, 'pass an array of decorations');
  checkSuccession(parts);
  if (queries !== undefined) checkQueries(queries);
  if (schemas !== undefined) schemasDecoration(schemas);
  const types = Object.keys(schemas ?? {});
  return Object.freeze({
    ...parts,
    ...(state !== undefined && types.length > 0 && { state: listing(state, types) }),
    [definedKey]: { runThread, jsonCodec, source: state && { files: callerFiles(), factory: state } },
  });
}

function checkSuccession(parts: MemberParts): void {
  const { previous, migrate, state, version } = parts;
  // Refuse `previous: undefined`, which a wrong import produces. Otherwise the new code would replay the old log.
  if (!('previous' in parts) && migrate === undefined) return;
  if (!isDefined(previous)) {
    const remedy = 'pass the result of defineMember() for the former version, or delete both previous and migrate';
    throw new InvalidError('previous', previous, remedy);
  }
  const { version: former = 1 } = previous;
  if (!Number.isSafeInteger(version) || (version as number) <= former)
    throw new InvalidError('version', version, `pass an integer above ${former}, which is the version of previous`);
  if (state === undefined || previous.state === undefined) {
    const option = state === undefined ? 'state' : 'previous.state';
    throw new InvalidError(option, undefined, 'a switch needs two states; leave previous out', 'is missing');
  }
  if (Symbol.toStringTag in Object(state).thaw)
    throw new InvalidError(
      'state.thaw',
      undefined,
      'make it a plain function, because all members switch to it within one entry',
      'is async or a generator',
    );
  if ((parts.codec === undefined) !== (previous.codec === undefined))
    throw new InvalidError('codec', undefined, 'give all versions the same codec', 'differs from that of previous');
  if (migrate !== undefined && typeof migrate !== 'function')
    throw new InvalidError('migrate', migrate, 'pass a function that converts the frozen state of previous');
  if (migrate !== undefined && Symbol.toStringTag in migrate)
    throw new InvalidError(
      'migrate',
      migrate,
      'make it a plain function, because all members run it within one entry',
      'is async or a generator',
    );
}

function checkQueries(queries: QueryFunctions): void {
  if (typeof queries !== 'object' || queries === null)
    throw new InvalidError('queries', queries, 'pass an object with a function for each query');
  for (const [name, query] of Object.entries(queries)) {
    const refuse = (problem: string | undefined, remedy: string): never => {
      throw new InvalidError(`queries.${name}`, query, remedy, problem);
    };
    if (typeof query !== 'function') refuse(undefined, 'pass a function that gets the state and one argument');
    if (query.length > 2) refuse('takes several arguments', 'let it take the state and one object');
    if (Symbol.toStringTag in query)
      refuse('is async or a generator', 'make it a plain function, because entries change the state meanwhile');
  }
}

/** Adds `entryTypes` to a state with a hand-written `apply`. Without that list, old code would apply an unknown entry type instead of stopping. */
function listing<S extends AnyState, Frozen>(
  factory: StateFactory<S, Frozen>,
  types: readonly string[],
): StateFactory<S, Frozen> {
  const listed = (state: S): S => {
    if (Object.isExtensible(state) && listedBy(state) === undefined)
      Object.defineProperty(state, 'entryTypes', { value: types });
    return state;
  };
  return {
    ...factory,
    create: () => listed(factory.create()),
    thaw: (frozen) => afterThaw(factory.thaw(frozen), listed),
  };
}
