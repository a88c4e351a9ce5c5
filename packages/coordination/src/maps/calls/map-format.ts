import { type Codec, InvalidError } from '@paxakos/core/contracts';
import { binaryCodecOf, copyOfArgument, decodeWith, encodeWithin, longMsMax } from '@paxakos/core/internal';
import { checkedMs } from '@paxakos/core/plugin-kit';
import { issuesText } from '@paxakos/schemas/internal';
import { andThen } from '../../shared/and-then.ts';
import { plainCopyOf } from '../../shared/plain-values.ts';
import { type WarnOnce, warnOnce } from '../../shared/warn-once.ts';
import { writesJsonNumbers } from '../../state/entries/counter-bytes.ts';
import { keyLengthMax, valueBytesMax } from '../../state/entries/is-transaction.ts';
import type { CallOperation, Increment, MapChange, MapCondition, MapItem } from '../../state/entries/map-entry.ts';
import { checkNoDate } from '../../state/jobs/date-doubts.ts';
import type { MapStore } from '../map-store.ts';
import { DroppedValues } from '../schemas/dropped-values.ts';
import { type Attempt, MapSchema } from '../schemas/map-schema.ts';
import { missingFields } from '../schemas/missing-fields.ts';
import type { SchemaResult, ValueSchema } from '../schemas/value-schema.ts';
import type { KeyChange, KeyValue, SetOptions } from './cluster-map.ts';

type Expiry = Pick<Increment, 'ttlMs' | 'keepTtl'>;

type FormatHost = Pick<MapStore, 'clock' | 'warn'>;

/** Returns the value that a key has before a change. */
type ReadStored = () => Uint8Array | undefined | Promise<Uint8Array | undefined>;

/** Checks the keys and values of one map, and converts its values to bytes and back. */
export class MapFormat<Value> {
  readonly name: string;
  readonly #codec: Codec;
  readonly #schema: MapSchema<Value> | undefined;
  readonly #host: FormatHost;
  readonly #warn: WarnOnce;
  #isCountedInState: boolean | undefined;

  constructor(name: string, codec: Codec, schema: ValueSchema<Value> | undefined, host: FormatHost) {
    this.name = name;
    this.#codec = codec;
    this.#host = host;
    this.#warn = warnOnce((reason) => host.warn(reason));
    const onProblem = (problem: string, remedy: string): void => {
      const reason = `the schema of map ${name} ${problem}: ${remedy}`;
      this.#warn(reason, reason);
    };
    this.#schema = schema && new MapSchema(schema, { clock: host.clock, onProblem, decode: this.#decode });
  }

  /** Returns the lifetime that the options of a call ask for. Throws an `InvalidError` if it is invalid. */
  checkedExpiry(call: string, { ttlMs, keepTtl = false }: Pick<SetOptions, 'ttlMs' | 'keepTtl'>): Expiry {
    if (ttlMs !== undefined) checkNoDate(`${call}.ttlMs`, checkedMs(`${call}.ttlMs`, ttlMs, 1, longMsMax));
    if (typeof keepTtl !== 'boolean') throw new InvalidError(`${call}.keepTtl`, keepTtl, 'pass true or false');
    return { ttlMs, keepTtl };
  }

  get hasSchema(): boolean {
    return this.#schema !== undefined;
  }

  /** True if the state machine can apply an increment itself. That needs a map without a schema, and a codec that writes numbers as JSON does. */
  get isCountedInState(): boolean {
    this.#isCountedInState ??= this.#schema === undefined && writesJsonNumbers(this.#codec);
    return this.#isCountedInState;
  }

  /**
   * Returns the operation that sets a valid value. If the schema drops a field of the value, calls `readStored` to find out whether that field must
   * be stored anyway (see `DroppedValues`).
   */
  set(key: string, given: unknown, expiry: Expiry, readStored?: ReadStored): CallOperation | Promise<CallOperation> {
    this.checkKey(key);
    const schema = this.#schema;
    if (schema === undefined) return this.#operation(key, this.#encode(key, given), expiry);
    // Any run of the schema may turn out to be asynchronous.
    const value = copyOfArgument(given, valueBytesMax);
    const accept = (result: SchemaResult<Value>): CallOperation | Promise<CallOperation> => {
      if (result.issues !== undefined)
        throw Object.assign(this.#refusal(key, 'is refused', issuesText(result.issues)), { issues: result.issues });
      const bytes = this.#encode(key, result.value);
      schema.noteWrite(bytes);
      if (readStored === undefined || missingFields(value, result.value).length === 0)
        return this.#operation(key, bytes, expiry);
      const dropped = new DroppedValues(value, this.#decode(bytes));
      const reading = readStored();
      const trial = (stored: unknown): Attempt | Promise<Attempt> => {
        const outcome = schema.attemptStored(() => plainCopyOf(stored));
        // Inside a transaction, the read is synchronous, so an asynchronous schema cannot be awaited.
        return outcome instanceof Promise && !(reading instanceof Promise) ? undefined : outcome;
      };
      return andThen(
        () =>
          andThen(
            () => reading,
            (stored) => stored && dropped.keptFrom(this.#decode(stored), trial),
          ),
        (whole) => this.#operation(key, whole === undefined ? bytes : this.#encode(key, whole), expiry),
      );
    };
    return andThen(() => schema.validate(value), accept);
  }

  #encode(key: string, value: unknown): Uint8Array {
    let bytes: Uint8Array | undefined;
    try {
      bytes = encodeWithin(binaryCodecOf(this.#codec), value, valueBytesMax);
    } catch (error) {
      // The codec may have refused an optional field that is `undefined`. Retry with a copy that has no such fields. Copying only now keeps the
      // usual case fast.
      const copy = andThen(
        () => plainCopyOf(value),
        (plain) => plain,
        () => value,
      );
      if (copy === value) throw error;
      bytes = encodeWithin(binaryCodecOf(this.#codec), copy, valueBytesMax);
    }
    if (bytes === undefined)
      throw this.#refusal(key, 'has too many bytes', 'a value can be up to 1,023 KiB of bytes or of JSON');
    return bytes;
  }

  #refusal(key: string, problem: string, remedy: string): InvalidError {
    return new InvalidError(`value of ${JSON.stringify(key)} in map ${this.name}`, undefined, remedy, problem);
  }

  #operation(key: string, value: Uint8Array, { ttlMs, keepTtl }: Expiry): CallOperation {
    const operation = { map: this.name, key, value };
    const timed = ttlMs === undefined ? operation : { ...operation, ttlMs };
    return keepTtl ? { ...timed, keepTtl } : timed;
  }

  /** Returns the condition that the `if` option of a call states, if there is one. */
  conditionOf(call: string, key: string, options: Pick<SetOptions, 'if'>): MapCondition | undefined {
    if (!('if' in options)) return undefined;
    // Treat `if: undefined` as `'absent'`, because `get` and `MapConflictError` give `undefined` as the version of a key that does not exist.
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

  /** Returns a view of this format that decodes lazily: each value is a function that returns the decoded value. */
  deferred(): MapFormat<() => Value> {
    const format = new MapFormat<() => Value>(this.name, this.#codec, undefined, this.#host);
    format.decoded = (change) => {
      const { key, value, version } = change;
      return { key, value: value && (() => this.decoded(change).value as Value), version };
    };
    return format;
  }

  /** Decodes a change or an item, without adding the defaults of the schema. */
  decoded({ key, value, version }: MapChange): KeyChange<Value> {
    return { key, value: value && this.#decode(value), version };
  }

  /** Returns a change or an item with the defaults of the schema. Returns a promise only if the schema does. */
  read(change: MapChange): KeyChange<Value> | Promise<KeyChange<Value>> {
    const schema = this.#schema;
    const { key, value: bytes, version } = change;
    if (schema === undefined || bytes === undefined) return this.decoded(change);
    return andThen(
      () => schema.read(bytes),
      (value) => ({ key, value: value as Value, version }),
    );
  }

  async readAll(items: readonly MapItem[]): Promise<readonly KeyValue<Value>[]> {
    const all = items.map((item) => this.read(item));
    const isAsync = all.some((each) => each instanceof Promise);
    return (isAsync ? await Promise.all(all.map(async (each) => each)) : all) as KeyValue<Value>[];
  }

  readAtOnce(bytes: Uint8Array): Value {
    return this.#schema === undefined ? this.#decode(bytes) : (this.#schema.readAtOnce(bytes) as Value);
  }

  readonly #decode = (bytes: Uint8Array): Value => decodeWith(this.#codec, bytes) as Value;
}
