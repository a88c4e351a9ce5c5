import { excessOf } from './change-history.ts';
import { idOf } from './key-selection.ts';
import type { MapCall, MapOperation } from './map-entry.ts';

/** The maximum length of a key or a map name, in characters. */
export const keyLengthMax = 1_024;
/** The maximum size of an encoded value, in bytes. */
export const valueBytesMax: number = 1024 * 1024;

/** Returns true if a transaction is well-formed. */
export function isTransaction({ conditions, operations }: Omit<MapCall, 'step'>, hasRanges = false): boolean {
  return (
    Array.isArray(conditions) &&
    conditions.every(
      (each) => (hasRanges && each.range !== undefined ? isKey(each.map) : isAddress(each)) && isCount(each.version),
    ) &&
    Array.isArray(operations) &&
    operations.every(
      (each) =>
        isAddress(each) &&
        (each.value === undefined || (each.value instanceof Uint8Array && each.value.length <= valueBytesMax)) &&
        (each.ttlMs === undefined || (typeof each.ttlMs === 'number' && each.ttlMs > 0)),
    ) &&
    excessOf(operations) === undefined &&
    (operations.length < 2 || new Set(operations.map(idOf)).size === operations.length)
  );
}

export function isAddress(each: Partial<MapOperation> | null | undefined): boolean {
  return isKey(each?.map) && isKey(each?.key);
}

function isCount(value: unknown): boolean {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

function isKey(value: unknown): boolean {
  return typeof value === 'string' && value !== '' && value.length <= keyLengthMax;
}
