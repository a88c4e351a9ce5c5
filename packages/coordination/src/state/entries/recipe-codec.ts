import { type Codec, InvalidError } from '@paxakos/core/contracts';
import { isPlain, writingJson } from '@paxakos/core/internal';
import { hasLostProperty } from '@paxakos/leaser/internal';

/** The maximum nesting of a value. It is far below the depth at which the stack overflows. */
const depthMax = 500;
const [encoder, decoder] = [new TextEncoder(), new TextDecoder()];
const usePlainData = 'use only null, booleans, finite numbers, strings, arrays and plain objects';

/**
 * The codec of the maps of recipes: JSON without extensions, which every release reads alike. It refuses a value that JSON would change. It
 * leaves out a property that is `undefined`, because that reads back the same. Bytes that are no JSON decode to `null`.
 */
export const recipeCodec: Codec = {
  encode: writingJson((value) => encoder.encode(textOf(value, [], false))),
  decode: (bytes): unknown => {
    try {
      return JSON.parse(decoder.decode(bytes));
    } catch {
      return null;
    }
  },
};

/** Writes raw JSON as an object with the field `rawJSON`, as `recipeCodec` did in the entries below format 11. */
export const rawAsObjectCodec: Codec = {
  ...recipeCodec,
  encode: writingJson((value) => encoder.encode(textOf(value, [], true))),
};

type Path = (string | number)[];

function textOf(value: unknown, path: Path, isRawAnObject: boolean): string {
  // Write -0 by hand, because `JSON.stringify` drops its sign, although `JSON.parse` would read it.
  if (Number.isFinite(value)) return Object.is(value, -0) ? '-0' : String(value);
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return JSON.stringify(value);
  if (typeof value !== 'object') throw refused(value, path, usePlainData);
  const isRaw = JSON.isRawJSON(value);
  if (isRaw ? !isRawAnObject : !Array.isArray(value) && !isPlain(value)) {
    const kind = isRaw ? 'raw JSON' : value.constructor?.name || 'instance of a class';
    throw refused(value, path, `${usePlainData}, and no ${kind}`);
  }
  if (path.length >= depthMax)
    throw refused(value, path.slice(0, 16), `it must not be circular, or nested deeper than ${depthMax} levels`);
  if (hasLostProperty(value))
    throw refused(value, path, 'JSON keeps neither symbol keys nor the extra properties of an array: remove them');
  const inner = (item: unknown, step: string | number): string => {
    path.push(step);
    const text = textOf(item, path, isRawAnObject);
    path.pop();
    return text;
  };
  if (Array.isArray(value)) return `[${Array.from(value, inner).join(',')}]`;
  let text = '';
  for (const key of Object.keys(value)) {
    const item: unknown = Reflect.get(value, key);
    if (item !== undefined) text += `${text && ','}${JSON.stringify(key)}:${inner(item, key)}`;
  }
  return `{${text}}`;
}

function refused(value: unknown, path: Path, remedy: string): InvalidError {
  const place = path.map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`)).join('');
  return new InvalidError(`value${place}`, value, remedy);
}
