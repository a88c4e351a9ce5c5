// An asynchronous schema usually calls another service. A read needs only the schema's defaults, so this file runs the schema as rarely as
// possible.
import type { Clock } from '@paxakos/core/contracts';
import { endWithin } from '@paxakos/core/plugin-kit';
import { contentOf, isRecord, plainCopyOf } from '../../shared/plain-values.ts';
import { missingFields } from './missing-fields.ts';

/** The result of running a schema on a stored value. `'refused'`: it has returned issues. `'failed'`: it has thrown or rejected. */
export type SchemaOutcome = { readonly value: unknown } | 'refused' | 'failed';

export interface AsyncReadsParts {
  readonly clock: Clock;
  decode(bytes: Uint8Array): unknown;
  /** Runs the schema for a read. Never rejects. */
  outcomeOf(bytes: Uint8Array): SchemaOutcome | Promise<SchemaOutcome>;
  /** Returns the decoded `bytes`, plus the defaults that the schema has added in its `output`. */
  complete(bytes: Uint8Array, output: unknown): unknown;
  /** Is called if a read skips the schema, because other values with the same fields have needed no default. */
  onSkipped(): void;
}

/** What is known about one "kind" of stored values. Values are of the same kind if they have the same fields. */
interface Kind {
  /** True if the schema adds a default to a value of this kind; `undefined` until it has accepted one such value. */
  lacksDefaults?: boolean;
  /** A running call of the schema, whose result the other reads of this kind wait for. */
  trial?: Promise<unknown> | undefined;
  failures: number;
  failedAt: number;
}

/** A call of the schema for one value. */
interface Run {
  readonly completed: Promise<unknown>;
  failedAt: number;
}

/** A read waits this many milliseconds for the schema. */
export const defaultsMsMax = 5_000;
/**
 * After the schema has failed this many times in a row for values with the same fields, reads of such values skip it for `restMs` milliseconds. A
 * single failure may be caused by one bad value.
 */
const failuresMax = 3;
const restMs = 5_000;
/**
 * The remembered results of the schema are dropped after `memoryMs`, because a service that the schema asks may answer differently by then. They
 * are also dropped once their keys have `memoryLengthMax` characters in total.
 */
const memoryMs = 600_000;
const memoryLengthMax = 4 * 1024 * 1024;
/**
 * Values that differ in the content of a field are tested separately, because that field may select the variant of a union. This holds for the
 * first `variantsMax` distinct contents of each field.
 */
const variantsMax = 8;
const depthMax = 500;

/** Adds the schema's defaults to the values that are read from a map whose schema is asynchronous. */
export class AsyncReads {
  readonly #parts: AsyncReadsParts;
  readonly #kinds = new Map<string, Kind>();
  readonly #variants = new Map<string, Set<unknown>>();
  /**
   * The calls of the schema, by the content of the value. Each value that needs defaults gets its own call, because a default may depend on other
   * fields.
   */
  readonly #runs = new Map<string, Run>();
  #length = 0;
  #forgetAt = Number.NEGATIVE_INFINITY;

  constructor(parts: AsyncReadsParts) {
    this.#parts = parts;
  }

  /** Resolves to the stored value with its defaults. */
  async read(bytes: Uint8Array): Promise<unknown> {
    const { clock } = this.#parts;
    const stored = this.#parts.decode(bytes);
    this.#forgetIfDue();
    const kind = this.#kindOf(this.#shapeOf(stored, ''));
    while (kind.trial !== undefined) await kind.trial;
    const content = contentOf(stored) ?? '';
    let run = this.#runs.get(content);
    if (kind.lacksDefaults === false) {
      // Other values with the same fields have needed no default, so assume that this value needs none either. That is a guess: only running the
      // schema could show whether the value is another variant of a union.
      if (run === undefined) this.#parts.onSkipped();
      return stored;
    }
    if (run === undefined || clock.now() >= run.failedAt + restMs) {
      if (kind.failures >= failuresMax && clock.now() < kind.failedAt + restMs) return stored;
      run = this.#run(bytes, kind);
      this.#runs.set(content, run);
      this.#length += content.length;
    }
    for (const { owner, key, value } of missingFields(await run.completed, stored)) owner[key] = plainCopyOf(value);
    return stored;
  }

  #run(bytes: Uint8Array, kind: Kind): Run {
    const { clock } = this.#parts;
    const fail = (): void => {
      kind.failures += 1;
      kind.failedAt = run.failedAt = clock.now();
    };
    const completed = Promise.resolve(this.#parts.outcomeOf(bytes)).then((outcome) => {
      if (outcome === 'failed') return fail();
      kind.failures = 0;
      if (outcome === 'refused') return undefined;
      kind.lacksDefaults ||= missingFields(outcome.value, this.#parts.decode(bytes)).length > 0;
      return this.#parts.complete(bytes, outcome.value);
    });
    const run: Run = { completed, failedAt: Number.POSITIVE_INFINITY };
    const isTrial = kind.lacksDefaults === undefined || kind.failures > 0;
    const ended = endWithin(clock, defaultsMsMax, completed).then((hasEnded) => {
      if (!hasEnded) fail();
      if (isTrial) kind.trial = undefined;
    });
    if (isTrial) kind.trial = ended;
    return run;
  }

  #kindOf(name: string): Kind {
    const known = this.#kinds.get(name);
    if (known !== undefined) return known;
    const kind = { failures: 0, failedAt: 0 };
    this.#kinds.set(name, kind);
    this.#length += name.length;
    return kind;
  }

  /** Returns the same text for values with the same fields. The number and the order of the items of an array do not count. */
  #shapeOf(value: unknown, path: string, depth = 0): string {
    if (depth > depthMax) return '';
    if (Array.isArray(value))
      return `[${[...new Set(value.map((item) => this.#shapeOf(item, `${path}[]`, depth + 1)))].sort().join()}]`;
    if (isRecord(value)) {
      const field = (key: string): string =>
        `${JSON.stringify(key)}:${this.#shapeOf(value[key], `${path}.${key}`, depth + 1)}`;
      return `{${Object.keys(value).sort().map(field).join()}}`;
    }
    const text = typeof value === 'object' && value !== null ? '' : JSON.stringify(String(value).slice(0, 64));
    const variants = this.#variants.get(path) ?? new Set();
    if (variants.size < variantsMax && !variants.has(text)) {
      this.#variants.set(path, variants.add(text));
      this.#length += path.length + text.length;
    }
    return variants.has(text) ? text : value === null ? 'null' : typeof value;
  }

  #forgetIfDue(): void {
    const now = this.#parts.clock.now();
    if (now < this.#forgetAt && this.#length < memoryLengthMax) return;
    for (const known of [this.#kinds, this.#variants, this.#runs]) known.clear();
    this.#length = 0;
    this.#forgetAt = now + memoryMs;
  }
}
