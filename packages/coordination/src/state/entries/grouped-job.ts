import { jobsMap, type MapOperation } from './map-entry.ts';

/** Each job with a group begins with these bytes, so that other jobs need not be parsed. */
const groupedStart = new TextEncoder().encode('{"format":2,');

export const isGrouped = (value: Uint8Array | undefined): boolean =>
  value !== undefined && groupedStart.every((byte, at) => value[at] === byte);

export const storesGroupedJob = ({ map, value }: MapOperation): boolean => map === jobsMap && isGrouped(value);
