import { InvalidError } from '@paxakos/core/contracts';
import { checkedInteger } from '@paxakos/core/plugin-kit';
import { keyLengthMax } from '../../state/entries/is-transaction.ts';
import type { KeyRange } from '../../state/entries/key-selection.ts';
import { readKeysMax } from '../wire/key-query.ts';
import type { KeyBounds } from './cluster-map.ts';
import type { MapFormat } from './map-format.ts';

export const rangeNames: readonly string[] = ['prefix', 'after', 'before', 'reverse', 'limit'];

export function checkedText(option: string, text: unknown): string {
  if (typeof text === 'string' && text.length <= keyLengthMax) return text;
  throw new InvalidError(option, text, `pass a string of up to ${keyLengthMax} characters`);
}

/** Throws an `InvalidError` if a value is invalid. */
export function checkedRange(call: string, map: string, options: KeyBounds): KeyRange {
  const { prefix = '', after = '', before, reverse = false, limit = Number.MAX_SAFE_INTEGER } = options;
  if (typeof reverse !== 'boolean') throw new InvalidError(`${call}.reverse`, reverse, 'pass true or false');
  return {
    map,
    prefix: checkedText(`${call}.prefix`, prefix),
    after: checkedText(`${call}.after`, after),
    limit: checkedInteger(`${call}.limit`, limit, 1, Number.MAX_SAFE_INTEGER),
    ...(before !== undefined && { before: checkedText(`${call}.before`, before) }),
    ...(reverse && { reverse }),
  };
}

/** Returns a copy of the argument of `getMany`. Throws an `InvalidError` if it is invalid. */
export function checkedKeys(format: Pick<MapFormat<unknown>, 'checkKey'>, keys: readonly string[]): readonly string[] {
  if (!Array.isArray(keys)) throw new InvalidError('getMany: the keys', keys, 'pass an array of keys');
  if (keys.length > readKeysMax)
    throw new InvalidError('getMany', undefined, 'pass up to 4,096 at once', `has got ${keys.length} keys`);
  const copy: readonly string[] = Array.from(keys);
  for (const key of copy) format.checkKey(key);
  return copy;
}
