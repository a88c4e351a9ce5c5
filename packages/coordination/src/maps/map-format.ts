import { type Codec, InvalidError } from '@paxakos/core/contracts';
import type { MapChange, MapOperation } from './map-entry.ts';
import { keyLengthMax, valueBytesMax } from './map-table.ts';
import type { SchemaResult, ValueSchema } from './value-schema.ts';
import type { KeyChange } from './versioned-map.ts';

/** Checks the keys and values of one map, and converts its values to bytes and back. */
export class MapFormat<Value> {
  readonly name: string;
  readonly #codec: Codec;
  readonly #schema: ValueSchema<Value> | undefined;

  constructor(name: string, codec: Codec, schema: ValueSchema<Value> | undefined) {
    this.name = name;
    this.#codec = codec;
    this.#schema = schema;
  }

  /** Returns the operation that sets a valid value. */
  set(key: string, value: Value): MapOperation | Promise<MapOperation> {
    this.checkKey(key);
    const result = this.#schema?.['~standard'].validate(value) ?? { value };
    return result instanceof Promise ? result.then((late) => this.#encoded(key, late)) : this.#encoded(key, result);
  }

  #encoded(key: string, result: SchemaResult<Value>): MapOperation {
    const what = `value of ${JSON.stringify(key)} in map ${this.name}`;
    if (result.issues !== undefined)
      throw new InvalidError(what, undefined, result.issues.map(({ message }) => message).join('; '), 'is refused');
    const value = this.#codec.encode(result.value);
    if (value.length > valueBytesMax)
      throw new InvalidError(what, undefined, 'a value can be up to 1 MiB', `has ${value.length} bytes`);
    // Keeps a copy, because some codecs reuse their output buffer.
    return { map: this.name, key, value: new Uint8Array(value) };
  }

  checkKey(key: unknown): void {
    if (typeof key === 'string' && key !== '' && key.length <= keyLengthMax) return;
    throw new InvalidError(`key of map ${this.name}`, key, `pass a string of 1 to ${keyLengthMax} characters`);
  }

  /** Returns a change or an item with its decoded value. */
  decoded({ key, value, version }: MapChange): KeyChange<Value> {
    // Decodes a copy, because some codecs return parts of their input, and the caller may change the result.
    return { key, value: value && (this.#codec.decode(new Uint8Array(value)) as Value), version };
  }
}
