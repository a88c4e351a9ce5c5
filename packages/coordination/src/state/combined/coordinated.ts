import {
  type AnyLogEntry,
  type ApplyContext,
  type DecorationHost,
  InvalidError,
  type StateFactory,
} from '@paxakos/core/contracts';
import { afterThaw, syncResult } from '@paxakos/core/internal';
import { type LeaseEntry, type LeaseTable, leaseFormats } from '@paxakos/leaser';
import { type MapEntry, mapsVersion } from '../entries/map-entry.ts';
import { CombinedState, coordinationVersion, type FrozenCombination, type OwnState } from './combined-state.ts';
import { versionedIn } from './versioned-state.ts';

/** The type of the entries that a state applies. */
type EntryOf<S> = S extends OwnState
  ? Parameters<S['apply']>[0] extends infer E extends AnyLogEntry
    ? E
    : never
  : never;

/** The state of a node with locks and maps. */
export interface CoordinatedState<S = undefined> {
  /** The application's own state, or `undefined`. */
  readonly own: S;
  apply(entry: LeaseEntry | MapEntry | EntryOf<S>, context: ApplyContext<never>): unknown;
  freeze(): unknown;
}

/**
 * Creates the `state` option of a node with `locks`, `elections` or `maps`. If the application has a state of its own, pass its factory.
 * That state is then available as `own`.
 *
 * The node does not start (`PAXAKOS_INVALID`) if the application's own state handles lock or map entries itself.
 *
 * @example
 * ```ts
 * const node = await createNode({ ...options, state: coordinated() }).with(locks()).start();
 * ```
 */
export function coordinated(): StateFactory<CoordinatedState, unknown>;
export function coordinated<S extends OwnState>(
  own: StateFactory<S, ReturnType<S['freeze']>>,
): StateFactory<CoordinatedState<S>, unknown>;
export function coordinated(own?: StateFactory<OwnState>): unknown {
  const factory: StateFactory<CombinedState> = {
    formats: { ...own?.formats, ...leaseFormats, coordination: coordinationVersion, maps: mapsVersion },
    ...(own?.versionOf && { versionOf: (state) => versionedIn(state)?.last?.version }),
    laterVersions: own?.laterVersions ?? [],
    firstStateIn: (state) => (combinedState(state).isOwnUsed ? 'used' : (combinedState(state).wholeOwn ?? 'none')),
    create: () => new CombinedState(syncResult('create', own?.create())),
    thaw: (frozen) => {
      const parts = isCombination(frozen) ? frozen : { own: frozen };
      if (!('own' in parts)) return new CombinedState(syncResult('create', own?.create()), parts);
      if (own !== undefined) return afterThaw(own.thaw(parts.own), (state) => new CombinedState(state, parts));
      throw new InvalidError('state', undefined, 'pass the factory of this state to coordinated()', 'has an own part');
    },
  };
  return factory;
}

function isCombination(frozen: unknown): frozen is FrozenCombination {
  if (typeof frozen !== 'object' || frozen === null || !Object.hasOwn(frozen, 'paxakos/coordination')) return false;
  const format: unknown = (frozen as FrozenCombination)['paxakos/coordination'];
  if (format === 1 || format === 2) return true;
  const remedy = 'install the release of @paxakos/coordination that wrote it';
  throw new InvalidError('state', format, remedy, `has the unknown format ${String(format)}`);
}

/** Returns `state` if `coordinated` created it. Otherwise, throws an `InvalidError`. */
export function combinedState(state: unknown): CombinedState {
  if (state instanceof CombinedState) return state;
  throw new InvalidError('state', state, 'pass coordinated(), or coordinated(state), as the state option of the node');
}

/** Returns the current state of a node, or `undefined` if it has none that can be read. The state must be used at once. */
export function currentState({ node }: DecorationHost): CombinedState | undefined {
  let current: CombinedState | undefined;
  const keep = (state: unknown): void => {
    current = combinedState(state);
  };
  node.read(keep, { consistency: 'stale' }).catch(() => {});
  return current;
}

/** Returns the claims of all locks in a coordinated state, for the services of a recipe. The caller must only read them. */
export function leasesIn(state: unknown): LeaseTable {
  return combinedState(state).leases;
}
