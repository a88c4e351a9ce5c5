import { showText } from '@paxakos/core/contracts';
import type { MapLimits, MapUsage } from '../../state/table/map-quotas.ts';
import { amountOf } from './amount-text.ts';

const units = { keysMax: 'keys', bytesMax: 'bytes' } as const;
/** After a change of the limits that all maps share, at most this many maps get a warning for each limit. */
const namedMax = 3;

/**
 * Returns a warning for each limit in `change` that lets one map use up the whole shared quota. `usage` is the usage after the change. Applications
 * do not need this function.
 */
export function oversizedLimits(
  change: Partial<MapLimits> & { readonly map?: string },
  usage: MapUsage,
): readonly { readonly message: string; readonly remedy: string }[] {
  return (['keysMax', 'bytesMax'] as const).flatMap((name) => {
    const [given, shared] = [change[name], usage[name]];
    if (given === undefined || given === Number.POSITIVE_INFINITY) return [];
    // `usage` reports the shared limit for a map that has none of its own. So warn of a map's limit that equals the shared one only if `change`
    // itself sets it.
    const oversized: (readonly [map: string, limit: number])[] =
      change.map === undefined
        ? Object.entries(usage.maps ?? {}).flatMap(([map, use]) => (use[name] > shared ? [[map, use[name]]] : []))
        : given >= shared
          ? [[change.map, given]]
          : [];
    return oversized.slice(0, namedMax).map(([map, limit]) => ({
      message: `the map ${showText(map)} may have ${amountOf(limit, units[name])}, but all maps together may have ${amountOf(shared, units[name])}, so it can leave no space for the others`,
      remedy: `lower its ${name}, or raise that of all maps with maps.setLimits() or "paxakos map limits"`,
    }));
  });
}
