// An asynchronous schema usually asks another service. A read only needs its defaults, so it calls the schema as seldom as it can.
import type { Clock } from '@paxakos/core/contracts';
import { endWithin } from '@paxakos/core/plugin-kit';
import { contentOf, isRecord, plainCopyOf } from '../../shared/plain-values.ts';
import { missingFields } from './missing-fields.ts';

/** What a schema makes of a stored value. `'failed'`: it has thrown or rejected. */
export type Verdict = { readonly value: unknown } | 'refused' | 'failed';

export interface AsyncReadsParts {
  readonly clock: Clock;
  decode(bytes: Uint8Array): unknown;
  /** Runs the schema for a read. Never rejects. */
  verdictOf(bytes: Uint8Array): Verdict | Promise<Verdict>;
  /** Returns the stored value with the defaults that are in this output. */
  complete(bytes: Uint8Array, output: unknown): unknown;
  /** Is called if a read skips the schema, because other values with the same fields have needed no default. */
  onSkipped(): void;
}

/** What is known of the values that have the same fields. */
interface Kind {
  /** `undefined` until the schema has accepted one of them. */
  lacksDefaults?: boolean;
  /** The call that the other reads of this kind wait for. */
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
/** After this many failures in a row, the reads of a kind go without the schema for `restMs`. One failure may be due to its value. */
const failuresMax = 3;
const restMs = 5_000;
/** All is forgotten after this time, because the service may answer differently, or once it has this many characters. */
const memoryMs = 600_000;
const memoryLengthMax = 4 * 1024 * 1024;
/** The first values of a field tell kinds apart, because they may select the variant of a union. Further ones do not. */
const variantsMax = 8;
const depthMax = 500;

/** Completes the values of a map whose schema is asynchronous. */
export class AsyncReads {
  readonly #parts: AsyncReadsParts;
  readonly #kinds = new Map<string, Kind>();
  readonly #variants = new Map<string, Set<unknown>>();
  /** By content. Values that lack a default pass the schema one by one, because a default may follow from other fields. */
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
      // Only a call for each value could tell a further variant from a further name, so this result is a guess.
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
    const completed = Promise.resolve(this.#parts.verdictOf(bytes)).then((verdict) => {
      if (verdict === 'failed') return fail();
      kind.failures = 0;
      if (verdict === 'refused') return undefined;
      kind.lacksDefaults ||= missingFields(verdict.value, this.#parts.decode(bytes)).length > 0;
      return this.#parts.complete(bytes, verdict.value);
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
