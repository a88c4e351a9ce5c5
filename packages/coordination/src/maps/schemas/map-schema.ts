import { type Clock, InvalidError } from '@paxakos/core/contracts';
import { endWithin } from '@paxakos/core/plugin-kit';
import { runSchema } from '@paxakos/schemas/internal';
import { andThen } from '../../shared/and-then.ts';
import { type AsyncContext, loadAsyncHooks } from '../../shared/async-hooks.ts';
import { contentOf } from '../../shared/plain-values.ts';
import { AsyncReads, defaultsMsMax, type SchemaOutcome } from './async-reads.ts';
import { ValueDefaults } from './value-defaults.ts';
import type { SchemaResult, ValueSchema } from './value-schema.ts';
import { withoutChecks } from './without-checks.ts';

/** Returns the schema that an option names, or `undefined` for `true`. Throws an `InvalidError` for any other value. */
export function checkedSchema(
  option: string,
  schema: boolean | Partial<ValueSchema> | undefined,
): ValueSchema | undefined {
  if (schema === true) return undefined;
  if (schema && typeof schema['~standard']?.validate === 'function') return schema as ValueSchema;
  throw new InvalidError(option, schema, 'pass true, or a schema that implements Standard Schema');
}

/** What a schema needs of its map, or of its kind of jobs. */
export interface SchemaParts {
  readonly clock: Clock;
  /** Reports a mistake in the schema. `problem` continues a sentence whose subject is the schema. */
  onProblem(this: void, problem: string, remedy: string): void;
  decode(this: void, bytes: Uint8Array): unknown;
}

/**
 * Writes check whether the schema changes its own output: each of the first `trialWrites` writes, and after that one in every `trialWrites`. One
 * check is not enough: a schema that multiplies a price leaves 0 unchanged.
 */
const trialWrites = 100;

const hooks = /* @__PURE__ */ loadAsyncHooks();
/**
 * An async context that is set while an asynchronous schema runs for a read. If that schema itself reads a map, the inner read skips its schema,
 * which could otherwise recurse forever.
 */
const withinSchema: AsyncContext<true> | undefined = hooks && new hooks.AsyncLocalStorage();

/** The result of running a schema; `undefined` if it has thrown or rejected. */
export type Attempt = SchemaResult<unknown> | undefined;

const attempted = (validate: () => Attempt | Promise<Attempt>): Attempt | Promise<Attempt> =>
  andThen<Attempt, Attempt>(
    validate,
    (result) => result,
    () => undefined,
  );

const outputIn = (result: Attempt): unknown =>
  result !== undefined && result.issues === undefined ? result.value : undefined;

/**
 * Applies the Standard Schema of one map. A schema is a black box: it does not list its fields, and may be asynchronous.
 *
 * A write calls `validate`, stores the output, and then calls `noteWrite`, which samples whether the schema is idempotent. A read calls `read`, or
 * `readAtOnce` inside a transaction. It runs the schema on the stored value only to learn the defaults of absent fields. Once the schema has
 * returned a promise, reads use a synchronous copy without refinements if one can be made (Zod), and otherwise `AsyncReads`.
 *
 * Invariant: a read only adds defaults to the stored value. If the schema refuses the value, throws or is too slow, the read warns and returns the
 * value as it is stored.
 */
export class MapSchema<Value> {
  readonly #schema: ValueSchema<Value>;
  readonly #parts: SchemaParts;
  readonly #defaults: ValueDefaults;
  readonly #asyncReads: AsyncReads;
  #writes = 0;
  /** A synchronous copy of an asynchronous schema, without its refinements, for reads. Absent if no such copy can be made. */
  #unchecked: ValueSchema | undefined;
  /** True once `validate` has seen a promise; `undefined` before the first call. */
  #hasReturnedPromise: boolean | undefined;
  #openPromises = 0;
  /**
   * True once a promise of the schema has fulfilled. A rejected one proves nothing, because a synchronous schema that throws may also return a
   * promise.
   */
  #isAsync = false;

  constructor(schema: ValueSchema<Value>, parts: SchemaParts) {
    this.#schema = schema;
    this.#parts = parts;
    this.#defaults = new ValueDefaults({
      decode: parts.decode,
      outputOf: (bytes) => andThen(() => this.attemptStored(() => this.#parts.decode(bytes)), outputIn),
      onUnsteady: (path) =>
        this.#parts.onProblem(
          `gives the field ${JSON.stringify(path)} another default on each call, so a read leaves it out of the values that lack it`,
          'set each of these values again',
        ),
    });
    this.#asyncReads = new AsyncReads({
      clock: parts.clock,
      decode: parts.decode,
      outcomeOf: (bytes) => this.#outcomeForRead(bytes),
      complete: (bytes, output) => this.#defaults.complete(parts.decode(bytes), bytes, output),
      onSkipped: () =>
        this.#parts.onProblem(
          'is asynchronous, so reads run it on only some of the values with the same fields, and may omit a default that only the others get, as in a union of many variants',
          'use a synchronous one, or set the stored values again after you add such a default',
        ),
    });
  }

  validate(value: unknown, isProbe = false): SchemaResult<Value> | Promise<SchemaResult<Value>> {
    const result = runSchema(this.#schema, value, this.#hasReturnedPromise, isProbe);
    if ('then' in result && !this.#hasReturnedPromise) this.#unchecked = withoutChecks(this.#schema);
    this.#hasReturnedPromise ||= 'then' in result;
    if (!('then' in result)) return result as SchemaResult<Value>;
    this.#openPromises += 1;
    // Wrap the schema's promise, so that `instanceof Promise` is true even if it comes from another realm, for example in a test runner.
    return Promise.resolve(result)
      .then((outcome) => {
        this.#isAsync = true;
        return outcome as SchemaResult<Value>;
      })
      .finally(() => {
        this.#openPromises -= 1;
      });
  }

  /**
   * Runs the schema on a stored value, without its refinements if that avoids waiting. `copy` must return a fresh copy each time, because the
   * schema may mutate it.
   */
  attemptStored(copy: () => unknown): Attempt | Promise<Attempt> {
    const validate = (): Attempt | Promise<Attempt> => this.validate(copy(), !this.#hasReturnedPromise);
    const whole = this.#unchecked === undefined ? attempted(validate) : undefined;
    // Read `#unchecked` again: the call above sets it if the schema turns out to be asynchronous.
    const unchecked = this.#unchecked;
    if (unchecked === undefined) return whole;
    const result = attempted(() => runSchema(unchecked, copy(), false));
    if (result instanceof Promise) this.#unchecked = undefined;
    return result;
  }

  /**
   * Warns if the schema changes or refuses its own output `bytes`, because reading the value and writing it back would then alter it or fail. Only
   * some writes are checked.
   */
  noteWrite(bytes: Uint8Array): void {
    this.#writes += 1;
    if (this.#writes > trialWrites && this.#writes % trialWrites !== 0) return;
    const compare = (output: unknown): void => {
      if (output === undefined)
        return this.#parts.onProblem(
          'refuses its own output, so its values get no defaults, cannot be written back, and fail paxakos check',
          'convert the value before set(), and let the schema only check it',
        );
      if (contentOf(output) === contentOf(this.#parts.decode(bytes))) return;
      this.#parts.onProblem(
        'changes its own output, so a value changes again whenever a program reads it and writes it back',
        'convert the value before set(), and let the schema only check it',
      );
    };
    void andThen(
      () => attempted(() => this.validate(this.#parts.decode(bytes))),
      (result) => compare(outputIn(result)),
    );
  }

  /** Returns a stored value with the defaults of its absent fields, or a promise of that. Never throws because of the schema. */
  read(bytes: Uint8Array): unknown {
    const stored = this.#parts.decode(bytes);
    if (typeof stored !== 'object' || stored === null || withinSchema?.getStore()) return stored;
    if (this.#hasReturnedPromise && this.#unchecked === undefined)
      return this.#readLater(bytes, () => this.#asyncReads.read(bytes));
    const completed = this.#completed(stored, bytes);
    return completed instanceof Promise ? this.#readLater(bytes, () => completed) : completed;
  }

  /** Like `read`, but always synchronous, for transactions. If the schema would have to be awaited, returns the value without defaults. */
  readAtOnce(bytes: Uint8Array): unknown {
    const stored = this.#parts.decode(bytes);
    if (typeof stored !== 'object' || stored === null) return stored;
    const isSkipped = this.#unchecked === undefined && (this.#isAsync || this.#openPromises > 0);
    const completed = isSkipped ? undefined : this.#completed(stored, bytes);
    if (!isSkipped && !(completed instanceof Promise)) return completed;
    const warn = (): void => {
      if (this.#isAsync)
        this.#parts.onProblem(
          'is asynchronous, so a transaction reads its values without defaults',
          'use a synchronous one',
        );
    };
    void andThen(() => completed, warn);
    return this.#parts.decode(bytes);
  }

  #completed(stored: unknown, bytes: Uint8Array): unknown {
    return andThen(
      () => this.#outcomeForRead(bytes),
      (outcome) => (typeof outcome === 'string' ? stored : this.#defaults.complete(stored, bytes, outcome.value)),
    );
  }

  async #readLater(bytes: Uint8Array, complete: () => unknown): Promise<unknown> {
    const completing = Promise.resolve(withinSchema === undefined ? complete() : withinSchema.run(true, complete));
    const hasEnded = await endWithin(this.#parts.clock, defaultsMsMax, completing);
    if (hasEnded) return completing;
    this.#parts.onProblem(
      'has taken more than 5 s, so a read has returned a value without defaults',
      'make it end sooner',
    );
    return this.#parts.decode(bytes);
  }

  #outcomeForRead(bytes: Uint8Array): SchemaOutcome | Promise<SchemaOutcome> {
    return andThen<Attempt, SchemaOutcome>(
      () => this.attemptStored(() => this.#parts.decode(bytes)),
      (result) => {
        if (result !== undefined && result.issues === undefined) return result;
        const effect = 'a stored value, so a read has returned it without defaults';
        if (result === undefined)
          this.#parts.onProblem(
            `has thrown or rejected for ${effect}`,
            'let it return an issue, and ask other services before set()',
          );
        else
          this.#parts.onProblem(
            `refuses ${effect}`,
            'find such values with paxakos check, and test rules that depend on the time before set()',
          );
        return result === undefined ? 'failed' : 'refused';
      },
    );
  }
}
