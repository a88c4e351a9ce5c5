import { andThen } from '../../shared/and-then.ts';
import { contentOf, plainCopyOf } from '../../shared/plain-values.ts';
import { type MissingField, missingFields, textOf } from './missing-fields.ts';

/** What the defaults of one map need. */
export interface DefaultsParts {
  decode(bytes: Uint8Array): unknown;
  /** Returns the schema's output for a stored value; `undefined` if the schema refuses it. */
  outputOf(bytes: Uint8Array): unknown;
  /** Gets each place whose default differs on each call. */
  onUnsteady(place: string): void;
}

/** The missing fields of a value, by their place. */
type Defaults = ReadonlyMap<string, readonly MissingField[]>;

/** A stored value, and the default that the schema has given it. */
interface Sample {
  readonly bytes: Uint8Array;
  readonly content: string;
}

/** `undefined` if the schema has given no default, which proves nothing. */
type Answer = boolean | undefined | Promise<boolean | undefined>;

/** The keys of a record can be data, so only this many places are remembered. Each further one is tried in each read. */
const placesMax = 64;

const contentAt = (defaults: Defaults, place: string): string =>
  contentOf(defaults.get(place)?.map(({ value }) => value)) ?? '';

function defaultsIn(output: unknown, stored: unknown): Defaults {
  const defaults = new Map<string, MissingField[]>();
  for (const field of missingFields(output, stored)) {
    const place = textOf(field.place);
    const fields = defaults.get(place);
    if (fields === undefined) defaults.set(place, [field]);
    else fields.push(field);
  }
  return defaults;
}

const firstAnswerOf = ([first, ...others]: readonly (() => Answer)[]): Answer =>
  first && andThen(first, (answer) => answer ?? firstAnswerOf(others));

/** More than a year, and another day, hour, minute and second. */
const earlierMs = 400 * 86_400_000 + 3_661_001;

/** Runs synchronous work at another time. Otherwise, two calls in a row would make a default such as today's date look steady. */
function muchEarlier<Result>(work: () => Result): Result {
  const real = globalThis.Date;
  const now = (): number => real.now() - earlierMs;
  const date = new Proxy(real, {
    construct: (_, given) => Reflect.construct(real, given.length === 0 ? [now()] : given),
    get: (_, name) => (name === 'now' ? now : Reflect.get(real, name)),
  });
  Reflect.set(globalThis, 'Date', date);
  try {
    return work();
  } finally {
    Reflect.set(globalThis, 'Date', real);
  }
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
      // A schema may return the same default object each time.
      for (const { owner, key, value } of fields) owner[key] = plainCopyOf(value);
      return stored;
    };
    const defaults = defaultsIn(output, stored);
    if (defaults.size === 0) return stored;
    const steady = Array.from(defaults.keys(), (place) => this.#steadyAt(place, defaults, bytes));
    if (!steady.some((each) => each instanceof Promise)) return add((steady as MissingField[][]).flat());
    return Promise.all(steady.map(async (each) => each)).then((all) => add(all.flat()));
  }

  /** A default may follow from other fields. So another content proves nothing, until the same value gets another one too. */
  #steadyAt(
    place: string,
    defaults: Defaults,
    bytes: Uint8Array,
  ): readonly MissingField[] | Promise<readonly MissingField[]> {
    const known = this.#samples.get(place);
    if (known === 'unsteady') return [];
    const [fields = [], content] = [defaults.get(place), contentAt(defaults, place)];
    if (known?.content === content) return fields;
    const sample = { bytes: bytes.slice(), content };
    // A rule such as `at <= Date.now()` refuses a value at the earlier time, and another rule may refuse the known sample by now.
    const trials = [
      () => known && this.#repeats(known, place),
      () => muchEarlier(() => this.#repeats(sample, place)),
      () => this.#repeats(sample, place),
    ];
    return andThen(
      () => firstAnswerOf(trials),
      (repeats) => {
        // Another read may have ended its trial meanwhile.
        const isSteady = repeats !== false && this.#samples.get(place) !== 'unsteady';
        // The next trial takes this value, because its variant may have another default than that of the known sample.
        if (this.#samples.has(place) || this.#samples.size < placesMax)
          this.#samples.set(place, isSteady ? sample : 'unsteady');
        if (!isSteady) this.#parts.onUnsteady(place);
        return isSteady ? fields : [];
      },
    );
  }

  /** Returns whether the schema gives the sample the same default again. */
  #repeats({ bytes, content }: Sample, place: string): Answer {
    return andThen(
      () => this.#parts.outputOf(bytes),
      (output) => {
        const again = defaultsIn(output, this.#parts.decode(bytes));
        return again.has(place) ? contentAt(again, place) === content : undefined;
      },
    );
  }
}
