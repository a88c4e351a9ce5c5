import { InvalidError } from '@paxakos/core/contracts';
import { checkedInteger, checkNames } from '@paxakos/core/plugin-kit';
import { warnInTransaction } from '../../shared/running-transaction.ts';
import { checkedSignal } from '../../shared/shared-call.ts';
import type { KeyAddress } from '../../state/key-selection.ts';
import { defaultLimits, isLibraryMap, type MapLimits, type MapUsage } from '../../state/map-room.ts';
import { unlimited } from '../../state/own-limits.ts';
import type { MapParts } from '../map-parts.ts';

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
   * Sets the limits for the whole cluster, and resolves to them. They are part of the state, so they outlast restarts and are in backups. A
   * limit that you leave out stays. A limit below the present use deletes nothing, but the maps cannot grow.
   *
   * With `map`, they apply to that map alone, beside the limits of all maps. They can then be as low as 1, and `Infinity` removes one.
   *
   * @throws `InvalidError` (`PAXAKOS_INVALID`) unless `keysMax` is from 65,536 to 4,000,000, and `bytesMax` from 64 MiB to 2 GiB.
   * @throws `AppendError` (`PAXAKOS_UPGRADE`) if a member is too old. Nothing has changed.
   * @example
   * ```ts
   * await node.maps.setLimits({ keysMax: 1_000_000, bytesMax: 1024 ** 3 });
   * await node.maps.setLimits({ map: 'sessions', keysMax: 50_000 });
   * ```
   */
  setLimits(limits: Partial<MapLimits> & { readonly map?: string }, options?: MapLimitsOptions): Promise<MapUsage>;
}

/** `authorize` sees the limits as this key, which a client reads or sets. */
export const limitsKey: KeyAddress = { map: 'paxakos/limits', key: 'maps' };

const highestLimits: MapLimits = { keysMax: 4_000_000, bytesMax: 2 * 1024 ** 3 };

export function limitCalls({ store, writer }: MapParts): MapLimitCalls {
  const signalOf = (call: string, options: MapLimitsOptions): AbortSignal | undefined => {
    warnInTransaction('maps', call);
    checkNames(call, options, ['signal']);
    return checkedSignal(call, options.signal);
  };
  return {
    getLimits: async (options = {}) => store.usage(signalOf('getLimits', options)),
    async setLimits(limits, options = {}) {
      const signal = signalOf('setLimits', options);
      const step = { kind: 'limits', ...checkedLimits(limits) } as const;
      await writer.commit({ conditions: [], operations: [], step }, signal);
      // The limits have changed, so a failure of the read must not claim that the call had no effect.
      return store.usage(signal).catch((error: Error) => Promise.reject(Object.assign(error, { effect: 'unknown' })));
    },
  };
}

function checkedLimits(limits: Partial<MapLimits> & { readonly map?: string }): MapLimits & { readonly map?: string } {
  if (limits?.keysMax === undefined && limits?.bytesMax === undefined)
    throw new InvalidError('setLimits', limits, 'pass keysMax, bytesMax or both, such as { keysMax: 1_000_000 }');
  checkNames('setLimits', limits, ['map', 'keysMax', 'bytesMax']);
  const { map = '' } = limits;
  // A name that is `undefined` by mistake must not change the limits of all maps.
  const isOwn = 'map' in limits;
  if (isOwn && !(typeof map === 'string' && /^.{1,255}$/s.test(map) && !isLibraryMap(map) && map !== '__proto__'))
    throw new InvalidError('setLimits.map', limits.map, 'pass the name of one of your maps, or leave the option out');
  const checked = (name: keyof MapLimits): number => {
    if (limits[name] === undefined) return 0;
    if (isOwn && limits[name] === Number.POSITIVE_INFINITY) return unlimited;
    return checkedInteger(`setLimits.${name}`, limits[name], isOwn ? 1 : defaultLimits[name], highestLimits[name]);
  };
  return { keysMax: checked('keysMax'), bytesMax: checked('bytesMax'), ...(isOwn && { map }) };
}
