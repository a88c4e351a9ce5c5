import { InvalidError, isPaxakosError, showText } from '@paxakos/core/contracts';
import { checkedInteger, checkNames } from '@paxakos/core/plugin-kit';
import { checkedSignal } from '../../shared/shared-call.ts';
import type { KeyAddress } from '../../state/entries/key-selection.ts';
import { isLibraryMap, lowestLimits, type MapLimits, type MapUsage } from '../../state/table/map-quotas.ts';
import { isNote, noteOf, unlimited } from '../../state/table/own-limits.ts';
import type { CallParts } from './call-parts.ts';
import type { DefaultLimits } from './cluster-map.ts';
import { oversizedLimits } from './oversized-limits.ts';

/** The options of `getLimits` and `setLimits`. */
export interface MapLimitsOptions {
  /** Aborts the call. If the `effect` of the error is `'unknown'`, the limits may still change. */
  readonly signal?: AbortSignal;
}

/** The part of `node.maps` that reads and changes the limits of all maps. */
export interface MapLimitCalls {
  /**
   * Resolves to the limits and their use. It sees every earlier change.
   *
   * @example
   * ```ts
   * const { keyCount, keysMax } = await replica.maps.getLimits();
   * ```
   */
  getLimits(options?: MapLimitsOptions): Promise<MapUsage>;
  /**
   * Sets the limits for the whole cluster, and resolves to them. They are part of the state, so they survive restarts and are in backups. A
   * limit that you leave out stays. A limit below the present use deletes nothing, but the maps cannot grow.
   *
   * With `map`, they apply to that map alone, beside the limits of all maps. They can then be as low as 1, and `Infinity` removes one. If
   * one map may then take all the space that the maps share, the process logs a warning.
   *
   * @throws `InvalidError` (`PAXAKOS_INVALID`) unless `keysMax` is from 65,536 to 4,000,000, and `bytesMax` from 64 MiB to 2 GiB.
   * @example
   * ```ts
   * await node.maps.setLimits({ keysMax: 1_000_000, bytesMax: 1024 ** 3 });
   * await node.maps.setLimits({ map: 'sessions', keysMax: 50_000 });
   * ```
   */
  setLimits(limits: Partial<MapLimits> & { readonly map?: string }, options?: MapLimitsOptions): Promise<MapUsage>;
}

/** The pseudo key under which `authorize` sees a client read or set the limits. */
export const limitsKey: KeyAddress = { map: 'paxakos/limits', key: 'maps' };

const highestLimits: MapLimits = { keysMax: 4_000_000, bytesMax: 2 * 1024 ** 3 };

type Change = MapLimits & { readonly map?: string };

function signalOf(call: string, options: MapLimitsOptions): AbortSignal | undefined {
  checkNames(call, options, ['signal']);
  return checkedSignal(call, options.signal);
}

/** Returns `getLimits` and `setLimits`. If `names` lists the maps of this process, `setLimits` warns about a map that is unlisted and empty. */
export function limitCalls(parts: CallParts, names?: readonly string[]): MapLimitCalls {
  const { store } = parts;
  return {
    getLimits: async (options = {}) => withoutNotes(await store.usage(signalOf('getLimits', options))),
    async setLimits(limits, options = {}) {
      const signal = signalOf('setLimits', options);
      const change = checkedLimits(limits);
      const { map, keysMax, bytesMax } = change;
      // The state forgets a map once its limits are removed, so a later `setDefaultLimits` would set them again. To prevent that, the same entry
      // stores a `lifted` note, which records that the application has removed a limit.
      const isLifted = map !== undefined && [keysMax, bytesMax].includes(unlimited);
      await Promise.all([
        commitLimits(parts, change, signal),
        isLifted && setNote(parts, noteOf('lifted', map), true, signal),
      ]);
      if (map !== undefined && names?.includes(map) === false) await warnIfUnused(parts, map, signal);
      // The limits have changed, so a failure of the read must not claim that the call had no effect.
      const usage = await store
        .usage(signal)
        .then(withoutNotes, (error: Error) => Promise.reject(Object.assign(error, { effect: 'unknown' })));
      warnIfOversized(parts, limits, usage);
      return usage;
    },
  };
}

/** Carries out `setDefaultLimits` of a map. */
export async function setDefaultLimits(
  parts: CallParts,
  map: string,
  given: DefaultLimits,
  options: MapLimitsOptions = {},
): Promise<void> {
  const signal = signalOf('setDefaultLimits', options);
  checkNames('setDefaultLimits', given, ['keysMax', 'bytesMax', 'evicts']);
  const { evicts = false, ...limits } = given;
  if (typeof evicts !== 'boolean') throw new InvalidError('setDefaultLimits.evicts', evicts, 'pass true or false');
  const change = checkedLimits({ ...limits, map });
  const usage = await parts.store.usage(signal);
  const has = (name: string): boolean => Object.hasOwn(usage.maps ?? {}, name);
  const isNew = !has(map) && !has(noteOf('lifted', map));
  await Promise.all([
    isNew && commitLimits(parts, change, signal),
    has(noteOf('evicts', map)) !== evicts && setNote(parts, noteOf('evicts', map), evicts, signal),
  ]);
  if (isNew) warnIfOversized(parts, { ...limits, map }, usage);
}

function warnIfOversized({ store }: CallParts, change: Partial<Change>, usage: MapUsage): void {
  for (const { message, remedy } of oversizedLimits(change, usage)) store.warn(`${message}: ${remedy}`);
}

const commit = ({ writer }: CallParts, change: Change, signal: AbortSignal | undefined): Promise<unknown> =>
  writer.commit({ conditions: [], operations: [], step: { kind: 'limits', ...change } }, signal);

const isLimitTableFull = (error: unknown): boolean =>
  isPaxakosError(error, 'PAXAKOS_INVALID') && error.option === 'setLimits.map';

/**
 * Commits a change of limits. The table of per-map limits also stores notes about maps (see `noteOf`). If that table is full, this function deletes
 * a note and retries.
 */
async function commitLimits(parts: CallParts, change: Change, signal: AbortSignal | undefined): Promise<unknown> {
  for (;;) {
    try {
      return await commit(parts, change, signal);
    } catch (error) {
      const note =
        isLimitTableFull(error) && Object.keys((await parts.store.usage(signal)).maps ?? {}).findLast(isNote);
      if (!note) throw error;
      await setNote(parts, note, false, signal);
    }
  }
}

/**
 * Sets or removes a note: a flag about a map that is stored as the limit of a pseudo map (see `noteOf`). Does nothing if the table of per-map
 * limits is full.
 */
async function setNote(parts: CallParts, note: string, isSet: boolean, signal: AbortSignal | undefined): Promise<void> {
  await commit(parts, { map: note, keysMax: isSet ? 1 : unlimited, bytesMax: unlimited }, signal).catch(
    (error: unknown) => {
      if (!isLimitTableFull(error)) throw error;
    },
  );
}

function withoutNotes({ maps = {}, ...usage }: MapUsage): MapUsage {
  const limited = Object.entries(maps).filter(([name]) => !isNote(name));
  return limited.length === 0 ? usage : { ...usage, maps: Object.fromEntries(limited) };
}

/** Warns of a probable typo if the map is empty. A map with keys is no typo, because other processes may use maps that this one does not list. */
async function warnIfUnused({ store }: CallParts, map: string, signal: AbortSignal | undefined): Promise<void> {
  const first = await store
    .range({ map, prefix: '', after: '', limit: 1 }, { consistency: 'linearizable', ...(signal && { signal }) })
    .catch(() => []);
  if (first.length === 0)
    store.warn(
      `setLimits.map is ${showText(map)}, but the option maps lacks this name, and the map is empty: check its spelling`,
    );
}

function checkedLimits(limits: Partial<MapLimits> & { readonly map?: string }): Change {
  if (limits?.keysMax === undefined && limits?.bytesMax === undefined)
    throw new InvalidError('setLimits', limits, 'pass keysMax, bytesMax or both, such as { keysMax: 1_000_000 }');
  checkNames('setLimits', limits, ['map', 'keysMax', 'bytesMax']);
  const { map = '' } = limits;
  // `{ map: undefined }` is probably a mistake, and must not change the limits of all maps. So test for the property, and not for its value.
  const isOwn = 'map' in limits;
  if (isOwn && !(typeof map === 'string' && /^.{1,255}$/s.test(map) && !isLibraryMap(map) && map !== '__proto__'))
    throw new InvalidError('setLimits.map', limits.map, 'pass the name of one of your maps, or leave the option out');
  const checked = (name: keyof MapLimits): number => {
    if (limits[name] === undefined) return 0;
    if (isOwn && limits[name] === Number.POSITIVE_INFINITY) return unlimited;
    return checkedInteger(`setLimits.${name}`, limits[name], isOwn ? 1 : lowestLimits[name], highestLimits[name]);
  };
  return { keysMax: checked('keysMax'), bytesMax: checked('bytesMax'), ...(isOwn && { map }) };
}
