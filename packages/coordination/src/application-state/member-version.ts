import type { AnyLogEntry, DecorationHost } from '@paxakos/core/contracts';
import type { StateVersion } from '../state/combined/migration.ts';
import { type VersionedState, versionedIn } from '../state/combined/versioned-state.ts';
import type { QueryFunctions } from './query-api.ts';

/** Validates an entry with the schema of its type. Returns the schema's output, or throws an `InvalidError`. */
export type EntryCheck = (entry: AnyLogEntry) => AnyLogEntry | Promise<AnyLogEntry>;

/** One version of a member definition: the state, queries and schemas that are replaced when the cluster switches to the next version. */
export interface MemberVersion extends StateVersion {
  readonly queries: QueryFunctions;
  readonly checks: ReadonlyMap<string, EntryCheck>;
}

/** Returns the versioned state of a node; `undefined` if it has none, or cannot read it now. */
export function versionedStateOf({ node }: DecorationHost): VersionedState | undefined {
  let found: VersionedState | undefined;
  const keep = (state: unknown): void => {
    found = versionedIn(state);
  };
  node.read(keep, { consistency: 'stale' }).catch(() => {});
  return found;
}
