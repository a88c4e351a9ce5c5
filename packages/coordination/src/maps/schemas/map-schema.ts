import type { Clock } from '@paxakos/core/contracts';
import { endWithin, runSchema } from '@paxakos/core/plugin-kit';
import { andThen } from '../../shared/and-then.ts';
import { type AsyncContext, loadAsyncHooks } from '../../shared/async-hooks.ts';
import { contentOf } from '../../shared/plain-values.ts';
import type { WarnOnce } from '../../shared/warn-once.ts';
import { AsyncReads, defaultsMsMax, type Verdict } from './async-reads.ts';
import { ValueDefaults } from './value-defaults.ts';
import type { SchemaResult, ValueSchema } from './value-schema.ts';
import { withoutChecks } from './without-checks.ts';

/** What a schema needs of its map. */
export interface SchemaParts {
  readonly map: string;
  readonly clock: Clock;
  readonly warn: WarnOnce;
  decode(this: void, bytes: Uint8Array): unknown;
}

/** The first writes, and then one in this many, show whether the schema changes its own output. The price 0 does not show it. */
const trialWrites = 100;

const hooks = /* @__PURE__ */ loadAsyncHooks();
/** Marks the reads that an asynchronous schema makes for a read. If those ran a schema in turn, they might never end. */
const withinSchema: AsyncContext<true> | undefined = hooks && new hooks.AsyncLocalStorage();
let openReads = 0;

/** `undefined` if the schema has thrown or rejected. */
export type Attempt = SchemaResult<unknown> | undefined;

const attempted = (validate: () => Attempt | Promise<Attempt>): Attempt | Promise<Attempt> =>
  andThen<Attempt, Attempt>(
    validate,
    (result) => result,
    () => undefined,
  );

const outputIn = (result: Attempt): unknown =>
  result !== undefined && result.issues === undefined ? result.value : undefined;

/** The schema of one map, which checks what is written, and completes what is read. */
export class MapSchema<Value> {
  readonly #schema: ValueSchema<Value>;
  readonly #parts: SchemaParts;
  readonly #defaults: ValueDefaults;
  readonly #asyncReads: AsyncReads;
  #writes = 0;
  /** Takes the place of an asynchronous schema in reads, while it is synchronous itself. */
  #unchecked: ValueSchema | undefined;
  /** `undefined` before the first result. */
  #hasReturnedPromise: boolean | undefined;
  #openPromises = 0;
  /** A synchronous schema that throws may return a promise too. Only one that fulfils proves that a schema is asynchronous. */
  #isAsync = false;

  constructor(schema: ValueSchema<Value>, parts: SchemaParts) {
    this.#schema = schema;
    this.#parts = parts;
    this.#defaults = new ValueDefaults({
      decode: parts.decode,
      outputOf: (bytes) => andThen(() => this.attemptStored(() => this.#parts.decode(bytes)), outputIn),
      onUnsteady: (place) =>
        this.#warn(
          `gives the field ${JSON.stringify(place)} another default on each call, so a read leaves it out of the values that lack it: set each of these values again`,
        ),
    });
    this.#asyncReads = new AsyncReads({
      clock: parts.clock,
      decode: parts.decode,
      verdictOf: (bytes) => this.#verdictForRead(bytes),
      complete: (bytes, output) => this.#defaults.complete(parts.decode(bytes), bytes, output),
      onSkipped: () =>
        this.#warn(
          'is asynchronous, so reads run it on only some of the values with the same fields, and may omit a default that only the others get, as in a union of many variants: use a synchronous one, or set the stored values again after you add such a default',
        ),
    });
  }

  validate(value: unknown, isProbe = false): SchemaResult<Value> | Promise<SchemaResult<Value>> {
    const result = runSchema(this.#schema, value, this.#hasReturnedPromise, isProbe);
    if ('then' in result && !this.#hasReturnedPromise) this.#unchecked = withoutChecks(this.#schema);
    this.#hasReturnedPromise ||= 'then' in result;
    if (!('then' in result)) return result as SchemaResult<Value>;
    this.#openPromises += 1;
    // The promise may come from another realm, for example in a test runner.
    return Promise.resolve(result)
      .then((outcome) => {
        this.#isAsync = true;
        return outcome as SchemaResult<Value>;
      })
      .finally(() => {
        this.#openPromises -= 1;
      });
  }

  /** Runs the schema on a stored value, without its refinements if that spares a wait. It may change each copy that `copy` returns. */
  attemptStored(copy: () => unknown): Attempt | Promise<Attempt> {
    const validate = (): Attempt | Promise<Attempt> => this.validate(copy(), !this.#hasReturnedPromise);
    const whole = this.#unchecked === undefined ? attempted(validate) : undefined;
    // That call may have shown that the schema is asynchronous.
    const unchecked = this.#unchecked;
    if (unchecked === undefined) return whole;
    const result = attempted(() => runSchema(unchecked, copy(), false));
    if (result instanceof Promise) this.#unchecked = undefined;
    return result;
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

  /** For a transaction, which cannot wait for an asynchronous schema. */
  readAtOnce(bytes: Uint8Array): unknown {
    const stored = this.#parts.decode(bytes);
    if (typeof stored !== 'object' || stored === null) return stored;
    const isSkipped = this.#unchecked === undefined && (this.#isAsync || this.#openPromises > 0);
    const completed = isSkipped ? undefined : this.#completed(stored, bytes);
    if (!isSkipped && !(completed instanceof Promise)) return completed;
    const warn = (): void => {
      if (this.#isAsync)
        this.#warn('is asynchronous, so a transaction reads its values without defaults: use a synchronous one');
    };
    void andThen(() => completed, warn);
    return this.#parts.decode(bytes);
  }

  #completed(stored: unknown, bytes: Uint8Array): unknown {
    return andThen(
      () => this.#verdictForRead(bytes),
      (verdict) => (typeof verdict === 'string' ? stored : this.#defaults.complete(stored, bytes, verdict.value)),
    );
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

  #verdictForRead(bytes: Uint8Array): Verdict | Promise<Verdict> {
    return andThen<Attempt, Verdict>(
      () => this.attemptStored(() => this.#parts.decode(bytes)),
      (result) => {
        if (result !== undefined && result.issues === undefined) return result;
        const effect = 'a stored value, so a read has returned it without defaults';
        if (result === undefined)
          this.#warn(
            `has thrown or rejected for ${effect}: let it return an issue, and ask other services before set()`,
          );
        else
          this.#warn(
            `refuses ${effect}: find such values with paxakos check, and test rules that depend on the time before set()`,
          );
        return result === undefined ? 'failed' : 'refused';
      },
    );
  }

  #warn(problem: string): void {
    const reason = `the schema of map ${this.#parts.map} ${problem}`;
    this.#parts.warn(reason, reason);
  }
}
