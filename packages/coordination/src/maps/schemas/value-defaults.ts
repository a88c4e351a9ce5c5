import { realTime } from '@paxakos/core/plugin-kit';
import { andThen } from '../../shared/and-then.ts';
import { contentOf, plainCopyOf } from '../../shared/plain-values.ts';
import { type MissingField, missingFields, textOf } from './missing-fields.ts';

/** What the defaults of one map need. */
export interface DefaultsParts {
  decode(bytes: Uint8Array): unknown;
  /** Returns the schema's output for a stored value; `undefined` if the schema refuses it. */
  outputOf(bytes: Uint8Array): unknown;
  /** Called with each path whose default differs from call to call. */
  onUnsteady(path: string): void;
}

/** The defaults that the schema adds to one stored value, by the path of their field. */
type Defaults = ReadonlyMap<string, readonly MissingField[]>;

/** A stored value, and the default that the schema has given it. */
interface Sample {
  readonly bytes: Uint8Array;
  readonly content: string;
}

/** Whether a second run of the schema on the same value has given the same default; `undefined` if that run has given none, which proves nothing. */
type Answer = boolean | undefined | Promise<boolean | undefined>;

/**
 * The maximum number of field paths for which this module remembers whether the default is constant. A path can contain the keys of a
 * record, such as user ids, so their number has no bound. Further paths are tested again in each read.
 */
const pathsMax = 64;

const contentAt = (defaults: Defaults, path: string): string =>
  contentOf(defaults.get(path)?.map(({ value }) => value)) ?? '';

function defaultsIn(output: unknown, stored: unknown): Defaults {
  const defaults = new Map<string, MissingField[]>();
  for (const field of missingFields(output, stored)) {
    const path = textOf(field.path);
    defaults.getOrInsert(path, []).push(field);
  }
  return defaults;
}

const firstAnswerOf = ([first, ...others]: readonly (() => Answer)[]): Answer =>
  first && andThen(first, (answer) => answer ?? firstAnswerOf(others));

/** A time this many milliseconds from the present counts as the present. */
const presentMs = 2_000;

/** Returns true for the present time as a `Date`, a text, or Unix milliseconds or seconds. Two quick calls of a schema would give the same one. */
function isPresent(value: unknown, now: number): boolean {
  if (typeof value === 'number') return [value, value * 1_000].some((ms) => Math.abs(ms - now) < presentMs);
  if (typeof value === 'string' || value instanceof Date) return isPresent(new Date(value).getTime(), now);
  return typeof value === 'object' && value !== null && Object.values(value).some((each) => isPresent(each, now));
}

/** Waits for the next millisecond, so that a default which is computed from the clock differs in the next call. Fake timers may stop that clock. */
function awaitNextMs(): void {
  const [now, until] = [Date.now(), realTime.now() + 2];
  while (Date.now() === now && realTime.now() < until);
}

/**
 * Adds the defaults of a schema to the values that were stored before their fields existed. It leaves out a default that differs on each
 * call, such as a new id, because each process and each read would get another value for the same version.
 */
export class ValueDefaults {
  readonly #parts: DefaultsParts;
  readonly #samples = new Map<string, Sample | 'unsteady'>();

  constructor(parts: DefaultsParts) {
    this.#parts = parts;
  }

  /** Adds the defaults in the schema's `output` to `stored`, which is the decoded form of `bytes`. Returns a promise only if the schema does. */
  complete(stored: unknown, bytes: Uint8Array, output: unknown): unknown {
    const add = (fields: readonly MissingField[]): unknown => {
      // Copy each default, because a schema may return the same object each time, and the reader may change it.
      for (const { owner, key, value } of fields) owner[key] = plainCopyOf(value);
      return stored;
    };
    const defaults = defaultsIn(output, stored);
    if (defaults.size === 0) return stored;
    const steady = Array.from(defaults.keys(), (path) => this.#steadyAt(path, defaults, bytes));
    if (!steady.some((each) => each instanceof Promise)) return add((steady as MissingField[][]).flat());
    return Promise.all(steady.map(async (each) => each)).then((all) => add(all.flat()));
  }

  /**
   * Returns the default fields at a path, or none if the default varies between calls. Different values may get different defaults, because a
   * default can depend on other fields. So a default counts as varying only if the same value gets two different ones.
   */
  #steadyAt(
    path: string,
    defaults: Defaults,
    bytes: Uint8Array,
  ): readonly MissingField[] | Promise<readonly MissingField[]> {
    const known = this.#samples.get(path);
    if (known === 'unsteady') return [];
    const [fields = [], content] = [defaults.get(path), contentAt(defaults, path)];
    if (known?.content === content) return fields;
    if (known === undefined && this.#samples.size < pathsMax) awaitNextMs();
    const sample = { bytes: bytes.slice(), content };
    // Use the first test that gives an answer, because a rule of the schema may refuse the remembered sample by now.
    const trials = [
      () => (fields.some(({ value }) => isPresent(value, Date.now())) ? false : undefined),
      () => known && this.#repeats(known, path),
      () => this.#repeats(sample, path),
    ];
    return andThen(
      () => firstAnswerOf(trials),
      (repeats) => {
        // Check `#samples` again, because another read may have found meanwhile that this default varies.
        const isSteady = repeats !== false && this.#samples.get(path) !== 'unsteady';
        // Keep this value as the next sample, because it may be another variant of a union, with a different default than the old sample.
        if (this.#samples.has(path) || this.#samples.size < pathsMax)
          this.#samples.set(path, isSteady ? sample : 'unsteady');
        if (!isSteady) this.#parts.onUnsteady(path);
        return isSteady ? fields : [];
      },
    );
  }

  /** Returns whether the schema gives the sample the same default again. */
  #repeats({ bytes, content }: Sample, path: string): Answer {
    return andThen(
      () => this.#parts.outputOf(bytes),
      (output) => {
        const again = defaultsIn(output, this.#parts.decode(bytes));
        return again.has(path) ? contentAt(again, path) === content : undefined;
      },
    );
  }
}
