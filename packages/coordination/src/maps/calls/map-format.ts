import { type Codec, InvalidError } from '@paxakos/core/contracts';
import { checkedMs, encodeWithin, longMsMax } from '@paxakos/core/plugin-kit';
import { writesJsonNumbers } from '../../state/counter-bytes.ts';
import type { CallOperation, Increment, MapChange, MapCondition } from '../../state/map-entry.ts';
import { keyLengthMax, valueBytesMax } from '../../state/map-table.ts';
import type { SchemaResult, ValueSchema } from './value-schema.ts';
import type { KeyChange, SetOptions } from './versioned-map.ts';

type Expiry = Pick<Increment, 'ttlMs' | 'keepTtl'>;

const yearMs = 365 * 86_400_000;

/** True for a result of `Date.now()` from 2023 to 2049, unless it is a whole number of years. */
const isLikeDate = (ms: number): boolean => ms > 1.7e12 && ms < 2.5e12 && ms % yearMs !== 0;

/** Checks the keys and values of one map, and converts its values to bytes and back. */
export class MapFormat<Value> {
  readonly name: string;
  readonly #codec: Codec;
  readonly #schema: ValueSchema<Value> | undefined;
  #warnOnce: ((reason: string) => void) | undefined;
  #isCountedInState: boolean | undefined;

  constructor(name: string, codec: Codec, schema: ValueSchema<Value> | undefined, warn?: (reason: string) => void) {
    this.name = name;
    this.#codec = codec;
    this.#schema = schema;
    this.#warnOnce = warn;
  }

  /** Returns the lifetime that the options of a call ask for. Throws an `InvalidError` if it is invalid. */
  checkedExpiry(call: string, { ttlMs, keepTtl = false }: Pick<SetOptions, 'ttlMs' | 'keepTtl'>): Expiry {
    if (ttlMs !== undefined && isLikeDate(checkedMs(`${call}.ttlMs`, ttlMs, 1, longMsMax))) {
      const readings = `counts as ${Math.round(ttlMs / yearMs)} years, and not as the date ${new Date(ttlMs).toISOString()}`;
      this.#warnOnce?.(
        `${call}.ttlMs is ${ttlMs} in map ${this.name}, which ${readings}: for that date, subtract Date.now()`,
      );
      this.#warnOnce = undefined;
    }
    if (typeof keepTtl !== 'boolean') throw new InvalidError(`${call}.keepTtl`, keepTtl, 'pass true or false');
    return { ttlMs, keepTtl };
  }

  /** True if the state can add to a value by itself. It knows neither the schema nor the codec. */
  get isCountedInState(): boolean {
    this.#isCountedInState ??= this.#schema === undefined && writesJsonNumbers(this.#codec);
    return this.#isCountedInState;
  }

  /** Returns the operation that sets a valid value. */
  set(key: string, value: unknown, expiry: Expiry): CallOperation | Promise<CallOperation> {
    this.checkKey(key);
    const result = this.#schema?.['~standard'].validate(value) ?? { value: value as Value };
    // The promise may come from another realm, for example in a test runner.
    if ('then' in result) return Promise.resolve(result).then((late) => this.#encoded(key, late, expiry));
    return this.#encoded(key, result, expiry);
  }

  #encoded(key: string, result: SchemaResult<Value>, { ttlMs, keepTtl }: Expiry): CallOperation {
    const what = (): string => `value of ${JSON.stringify(key)} in map ${this.name}`;
    if (result.issues !== undefined)
      throw new InvalidError(what(), undefined, result.issues.map(({ message }) => message).join('; '), 'is refused');
    const value = encodeWithin(this.#codec, result.value, valueBytesMax);
    if (value === undefined)
      throw new InvalidError(what(), undefined, 'a value can be up to 1 MiB', 'has too many bytes');
    const operation = { map: this.name, key, value };
    const timed = ttlMs === undefined ? operation : { ...operation, ttlMs };
    return keepTtl ? { ...timed, keepTtl } : timed;
  }

  /** Returns the condition that the `if` option of a call states, if there is one. */
  conditionOf(call: string, key: string, options: Pick<SetOptions, 'if'>): MapCondition | undefined {
    if (!('if' in options)) return undefined;
    // A key that does not exist has the version `undefined` in the results of `get` and in a `MapConflictError`.
    const { if: condition = 'absent' } = options;
    const version = condition === 'absent' ? 0 : condition;
    if (!Number.isSafeInteger(version) || version < 0)
      throw new InvalidError(`${call}.if`, version, "pass a version that get() or set() returned, or 'absent'");
    return { map: this.name, key, version };
  }

  checkKey(key: unknown): void {
    if (typeof key === 'string' && key !== '' && key.length <= keyLengthMax) return;
    throw new InvalidError(`key of map ${this.name}`, key, `pass a string of 1 to ${keyLengthMax} characters`);
  }

  /** Returns a format whose values are functions that decode them. */
  deferred(): MapFormat<() => Value> {
    const format = new MapFormat<() => Value>(this.name, this.#codec, undefined);
    format.decoded = (change) => {
      const { key, value, version } = change;
      return { key, value: value && (() => this.decoded(change).value as Value), version };
    };
    return format;
  }

  /** Returns a change or an item with its decoded value. */
  decoded({ key, value, version }: MapChange): KeyChange<Value> {
    // Decodes a copy, because some codecs return parts of their input, and the caller may change the result.
    return { key, value: value && (this.#codec.decode(new Uint8Array(value)) as Value), version };
  }
}
