import type { Clock } from '@paxakos/core/contracts';
import { endWithin } from '@paxakos/core/plugin-kit';
import { type AsyncContext, loadAsyncHooks } from '../../shared/async-hooks.ts';
import { andThen } from '../../shared/in-order.ts';
import { contentOf } from '../../shared/plain-values.ts';
import type { WarnOnce } from '../../shared/warn-once.ts';
import type { SchemaResult, ValueSchema } from '../calls/value-schema.ts';
import { ValueDefaults } from './value-defaults.ts';

/** What a schema needs of its map. */
export interface SchemaParts {
  readonly map: string;
  readonly clock: Clock;
  readonly warn: WarnOnce;
  decode(this: void, bytes: Uint8Array): unknown;
}

/** The first writes, and then one in this many, show whether the schema changes its own output. The price 0 does not show it. */
const trialWrites = 100;
/** A read waits this many milliseconds for an asynchronous schema. */
const defaultsMsMax = 5_000;

const hooks = /* @__PURE__ */ loadAsyncHooks();
/** Marks the reads that an asynchronous schema makes for a read. If those ran a schema in turn, they might never end. */
const withinSchema: AsyncContext<true> | undefined = hooks && new hooks.AsyncLocalStorage();
let openReads = 0;

/** The schema of one map, which checks what is written, and completes what is read. */
export class MapSchema<Value> {
  readonly #schema: ValueSchema<Value>;
  readonly #parts: SchemaParts;
  readonly #defaults: ValueDefaults;
  #writes = 0;
  /** A synchronous schema of Zod that throws returns a promise too. Only one that fulfils proves that a schema is asynchronous. */
  #hasReturnedPromise = false;
  #isAsync = false;

  constructor(schema: ValueSchema<Value>, parts: SchemaParts) {
    this.#schema = schema;
    this.#parts = parts;
    this.#defaults = new ValueDefaults({
      decode: parts.decode,
      outputOf: (bytes) => this.#outputOf(bytes),
      onUnsteady: (place) =>
        this.#warn(
          `gives the field ${JSON.stringify(place)} another default on each call, so a read leaves it out of the values that lack it: set each of these values again`,
        ),
    });
  }

  validate(value: unknown): SchemaResult<Value> | Promise<SchemaResult<Value>> {
    const result = this.#schema['~standard'].validate(value);
    if (!('then' in result)) return result;
    this.#hasReturnedPromise = true;
    // The promise may come from another realm, for example in a test runner.
    return Promise.resolve(result).then((outcome) => {
      this.#isAsync = true;
      return outcome;
    });
  }

  /** Warns if writing this value back would change it. */
  noteWrite(bytes: Uint8Array): void {
    this.#writes += 1;
    if (this.#writes > trialWrites && this.#writes % trialWrites !== 0) return;
    const compare = (output: unknown): void => {
      if (output === undefined)
        return this.#warn(
          'refuses its own output, so its values get no defaults, cannot be written back, and fail paxakos check: convert the value before set(), and let the schema only check it',
        );
      if (contentOf(output) === contentOf(this.#parts.decode(bytes))) return;
      this.#warn(
        'changes its own output, so a value changes again whenever a program reads it and writes it back: convert the value before set(), and let the schema only check it',
      );
    };
    void andThen(() => this.#outputOf(bytes), compare);
  }

  /** Returns a stored value with the defaults of its absent fields, or a promise of that. Never throws because of the schema. */
  read(bytes: Uint8Array): unknown {
    const stored = this.#parts.decode(bytes);
    if (typeof stored !== 'object' || stored === null || withinSchema?.getStore()) return stored;
    if (this.#hasReturnedPromise) return this.#readLater(bytes, () => this.#defaults.complete(stored, bytes));
    const completed = this.#defaults.complete(stored, bytes);
    return completed instanceof Promise ? this.#readLater(bytes, () => completed) : completed;
  }

  /** For a transaction, which cannot wait for an asynchronous schema. */
  readAtOnce(bytes: Uint8Array): unknown {
    const stored = this.#parts.decode(bytes);
    if (typeof stored !== 'object' || stored === null) return stored;
    const completed = this.#isAsync ? undefined : this.#defaults.complete(stored, bytes);
    if (!this.#isAsync && !(completed instanceof Promise)) return completed;
    const warn = (): void => {
      if (this.#isAsync)
        this.#warn('is asynchronous, so a transaction reads its values without defaults: use a synchronous one');
    };
    void andThen(() => completed, warn);
    return this.#parts.decode(bytes);
  }

  async #readLater(bytes: Uint8Array, complete: () => unknown): Promise<unknown> {
    openReads += 1;
    const completing = Promise.resolve(withinSchema === undefined ? complete() : withinSchema.run(true, complete));
    const hasEnded = await endWithin(this.#parts.clock, defaultsMsMax, completing);
    openReads -= 1;
    // Before Node.js 24, an enabled context slows down every promise of the process.
    if (openReads === 0) withinSchema?.disable();
    if (hasEnded) return completing;
    this.#warn('has taken more than 5 s, so a read has returned a value without defaults: make it end sooner');
    return this.#parts.decode(bytes);
  }

  /** The schema gets a copy of its own, which it may change. */
  #outputOf(bytes: Uint8Array): unknown {
    const { parseAsync } = this.#schema as { readonly parseAsync?: (value: unknown) => Promise<unknown> };
    // Zod's `validate` first makes a synchronous attempt, and drops its promise. If that rejected, a mere read would end the process.
    if (this.#isAsync && Object(this.#schema['~standard']).vendor === 'zod' && typeof parseAsync === 'function')
      return parseAsync.call(this.#schema, this.#parts.decode(bytes)).catch(() => undefined);
    return andThen<SchemaResult<Value>, unknown>(
      () => this.validate(this.#parts.decode(bytes)),
      (result) => (result.issues === undefined ? result.value : undefined),
      () => undefined,
    );
  }

  #warn(problem: string): void {
    const reason = `the schema of map ${this.#parts.map} ${problem}`;
    this.#parts.warn(reason, reason);
  }
}
