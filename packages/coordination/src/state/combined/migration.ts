import type { Codec, StateFactory } from '@paxakos/core/contracts';
import { syncResult } from '@paxakos/core/internal';
import { digestOf } from './bytes-digest.ts';
import type { OwnState } from './own-state.ts';
import { isSameBytes } from './same-bytes.ts';

/** One version of the application's own state. */
export interface StateVersion {
  readonly version: number;
  readonly state: StateFactory<OwnState, never>;
  /** The types of entries that the state handles, if it lists them. */
  readonly types: readonly string[] | undefined;
  /** Converts the frozen state of the previous version. */
  readonly migrate?: ((frozen: never) => unknown) | undefined;
  /** Returns the paths in an encoded state whose values `thaw` ignores. */
  readonly lostByThaw?: (frozen: Uint8Array) => readonly string[];
}

/** Returns the state of the version `to`. `migrate` and `thaw` get copies, so `state` stays as it is, even if they throw. */
export type Migration = (state: OwnState, from: StateVersion, to: StateVersion, isTrial: boolean) => OwnState;

/** The digests of the argument and of the result of `migrate`. */
export interface MigrationDigests {
  readonly argument: string;
  readonly result: string;
}

const digests = new WeakMap<OwnState, MigrationDigests>();

/** Returns the digests of the argument and the result of the `migrate` call that has made this state; `undefined` if no such call has made it. */
export const migrationDigestsOf = (state: OwnState): MigrationDigests | undefined => digests.get(state);

export function migrationOf(versions: readonly StateVersion[], codec: Codec): Migration {
  const encoded = (value: unknown): Uint8Array => new Uint8Array(codec.encode(value));
  // Encode the initial state of each version, to recognise later a `thaw` that ignores its argument. Do so now, before the node creates its real
  // state, because a program may keep a reference to the last state that its factory returned.
  const initial = new Map(
    versions.length > 1
      ? versions.map((each) => [
          each,
          encoded(syncResult('freeze', syncResult('create', each.state.create()).freeze())),
        ])
      : [],
  );
  const isInitial = (bytes: Uint8Array, of: StateVersion): boolean => isSameBytes(bytes, initial.get(of) as Uint8Array);
  return (state, from, to, isTrial) => {
    const { migrate } = to;
    const former = encoded(state.freeze());
    const given =
      migrate === undefined ? former : encoded(checkedResult(migrate(codec.decode(former.slice()) as never)));
    const lost = (isTrial && to.lostByThaw?.(given)) || [];
    const next = syncResult('thaw', to.state.thaw(codec.decode(given.slice()) as never));
    if (migrate !== undefined) digests.set(next, { argument: digestOf(former), result: digestOf(given) });
    // The checks below are heuristics, so they run only in trials. They must not refuse a switch that is already in the log.
    if (!isTrial) return next;
    const kept = encoded(next.freeze());
    // Detect a `thaw` that fell back to its defaults. It would accept any input and lose the data, and a switch cannot be undone.
    if (isInitial(kept, to) && !isSameBytes(kept, given) && !isInitial(former, from))
      throw new Error(
        'thaw has ignored its argument, and made an initial state: let migrate return the new frozen form',
      );
    if (lost.length > 0)
      throw new Error(`thaw has ignored ${lost.join(', ')}: let migrate convert these values, or leave them out`);
    return next;
  };
}

function checkedResult(result: unknown): unknown {
  if (result === undefined) throw new Error('migrate has returned nothing: return the new frozen form');
  if (typeof Object(result).then !== 'function') return result;
  // An unhandled rejection would end the member's process.
  Promise.resolve(result).catch(() => {});
  throw new Error('migrate has returned a promise: make it synchronous');
}
