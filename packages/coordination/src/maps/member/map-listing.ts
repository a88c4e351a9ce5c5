import { combinedState } from '../../state/combined/coordinated.ts';
import type { RoomUsage } from '../../state/table/map-quotas.ts';

/** The size of a map, and its first keys in their order. */
export interface MapOutline {
  readonly name: string;
  readonly keyCount: number;
  /** Exists if the map has limits of its own. */
  readonly limits?: RoomUsage;
  readonly first: readonly { readonly key: string; readonly version: number; readonly valueBytes: number }[];
}

/** Returns the names of the maps that have a key, also those of recipes, in no order. Call it inside `node.read`. */
export const mapNamesIn = (state: unknown): Iterable<string> => combinedState(state).maps.names();

/** Outlines a map with at most `limit` of its keys, and decodes nothing. Call it inside `node.read`. */
export function mapOutlineIn(state: unknown, name: string, limit: number): MapOutline {
  const { maps } = combinedState(state);
  const items = [...maps.range({ map: name, prefix: '', after: '', limit })];
  const first = items.map(({ key, value, version }) => ({ key, version, valueBytes: value.length }));
  const limits = maps.ownLimits.usageOf(name, maps.room.usage);
  return { name, keyCount: maps.sizeOf(name), ...(limits && { limits }), first };
}
