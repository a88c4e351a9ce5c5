// From format 10 on, a value of a map may be in the binary form of the default codec. A process of 0.11 uses the text form, which is JSON, until it knows its peers' formats.
import { isBinaryForm, textFormOf } from '@paxakos/core/internal';
import type { MapCall, MapOperation } from './map-entry.ts';

type Valued = Pick<MapOperation, 'value'>;

const isBinary = ({ value }: Valued): boolean => value !== undefined && isBinaryForm(value);

export const hasBinaryValue = ({ operations }: MapCall): boolean => operations.some(isBinary);

/** Returns an item, a change or an operation with its value in the text form. */
export function withTextValue<Item extends Valued>(item: Item): Item {
  return isBinary(item) ? { ...item, value: textFormOf(item.value as Uint8Array) } : item;
}
