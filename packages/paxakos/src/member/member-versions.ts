import type { MemberVersion } from '@paxakos/coordination/internal';
import { entryChecks } from '@paxakos/schemas/internal';
import { type DefinedMember, entryTypesOf, type MemberParts } from './member-definition.ts';

/** Returns a definition and those before it, the oldest first. */
export function chainOf(definition: MemberParts): readonly MemberParts[] {
  const previous = definition.previous as unknown as DefinedMember | undefined;
  return previous === undefined ? [definition] : [...chainOf(previous), definition];
}

/** Returns the types of entries that any version of a definition handles; `undefined` if one does not list them. */
export function handledTypesOf(definition: MemberParts): readonly string[] | undefined {
  const lists = chainOf(definition).map(({ state }) => entryTypesOf(state));
  return lists.includes(undefined) ? undefined : [...new Set(lists.flatMap((types) => types ?? []))];
}

export function versionsOf(definition: MemberParts): readonly MemberVersion[] {
  return chainOf(definition).map(({ migrate, queries = {}, schemas = {}, state, version = 1 }) => ({
    // A definition without a state always counts as version 1, because it has no state that a version switch could convert.
    version: state === undefined ? 1 : version,
    state: state as MemberVersion['state'],
    types: entryTypesOf(state),
    migrate,
    queries,
    checks: entryChecks(schemas),
  }));
}
