import { exceedsAsJson } from '@paxakos/core/plugin-kit';
import { andThen } from '../../shared/and-then.ts';
import { contentOf, plainCopyOf } from '../../shared/plain-values.ts';
import { valueBytesMax } from '../../state/entries/is-transaction.ts';
import { predecessorsOf } from './item-pairs.ts';
import type { Attempt } from './map-schema.ts';
import { type MissingField, marksOf, missingFields, valuesAt } from './missing-fields.ts';

type Fields = Record<string, unknown>;
/** Runs the schema on a copy of this value. */
type Trial = (value: unknown) => Attempt | Promise<Attempt>;

/** A dropped field, and the object of the stored value that has it with the same content. */
interface Match {
  readonly field: MissingField;
  readonly holder: Fields;
}

/** A write runs the schema for at most this many names of fields. It keeps the further ones. */
const namesMax = 16;

/** A schema that passes this field on drops no unknown one, so it has removed the others on purpose. */
const strangeKey = 'paxakos/unknown';

/** The places themselves can be countless, because the keys of a record are data. */
const nameOf = ({ field }: Match): string => `${field.place.length} ${field.key}`;

/**
 * The fields that a schema drops from a value. During a reload, an old process reads a value with a field of the next release, and writes
 * it back. Such a field must stay. A field that a caller makes up must not get in, and one that the schema knows and removes must go (H118).
 */
export class DroppedValues {
  readonly #output: unknown;
  /** The values are copied at once, because the caller may change its object during the read of the stored value. */
  readonly #fields: readonly MissingField[];

  /** `output` must be a copy of the schema's output. */
  constructor(input: unknown, output: unknown) {
    this.#output = output;
    this.#fields = missingFields(input, output)
      .filter(({ value }) => !exceedsAsJson(value, valueBytesMax) && contentOf(value) !== undefined)
      .map((field) => ({
        ...field,
        value: andThen(
          () => plainCopyOf(field.value),
          (copy) => copy,
          () => undefined,
        ),
      }));
  }

  /** Returns the output with each field that the schema does not know, and that is stored with the same content; `undefined` without one. */
  keptFrom(stored: unknown, trial: Trial): unknown {
    const matches = this.#matchesIn(stored);
    if (matches.length === 0) return undefined;
    return andThen(
      () => unknownOf(matches, stored, trial),
      (kept) => {
        for (const { field, holder } of kept) field.owner[field.key] = holder[field.key];
        return kept.length === 0 ? undefined : this.#output;
      },
    );
  }

  #matchesIn(stored: unknown): readonly Match[] {
    const items = new Set(this.#fields.map(({ item }) => item).filter((item) => item !== this.#output));
    const known = new Map(Array.from(items, (item) => [item, marksOf(item)]));
    // The dropped fields help to recognise an item that the caller has moved and changed.
    for (const { owner, key, value } of this.#fields) owner[key] = value;
    const paired = new Set<string>();
    const predecessors = new Map<unknown, unknown>([[this.#output, stored]]);
    const matches = this.#fields.flatMap((field) => {
      const { place, item, key, value } = field;
      const ofItems = place.slice(0, place.lastIndexOf(null) + 1);
      if (ofItems.length > 0 && paired.size < paired.add(JSON.stringify(ofItems)).size) {
        const all = valuesAt(this.#output, ofItems);
        for (const [at, each] of predecessorsOf(all, valuesAt(stored, ofItems), known).entries())
          predecessors.set(all[at], each);
      }
      const [holder] = valuesAt(predecessors.get(item), place.slice(ofItems.length, -1));
      const isSame = valuesAt(holder, [key]).some((former) => contentOf(former) === contentOf(value));
      return isSame ? [{ field, holder: holder as Fields }] : [];
    });
    for (const { owner, key } of this.#fields) delete owner[key];
    return matches;
  }
}

/** Returns the fields that the schema drops from the stored value too, and whose content it ignores there. */
function unknownOf(
  matches: readonly Match[],
  stored: unknown,
  trial: Trial,
): readonly Match[] | Promise<readonly Match[]> {
  return andThen(
    () => trial(stored),
    (result) => {
      const dropped =
        result === undefined || result.issues !== undefined ? matches : droppedOf(matches, stored, result.value);
      // A transform removes a field that the schema has checked before, so only a wrong content shows the difference.
      const areIgnored = (some: readonly Match[]): boolean | Promise<boolean> =>
        andThen(
          () => withWrongContent(some, () => trial(stored)),
          (other) => isUnmoved(result, other, some),
        );
      if (dropped.length === 0) return dropped;
      return andThen(
        () => areIgnored(dropped),
        (areAll) => (areAll ? dropped : ignoredOf(dropped, areIgnored)),
      );
    },
  );
}

/** The schema may have refused one of these fields before, so the number of issues does not suffice. */
function isUnmoved(before: Attempt, after: Attempt, changed: readonly Match[]): boolean {
  // A failure of another service must not cost a field.
  if (before === undefined || after === undefined) return true;
  if (after.issues === undefined && contentOf(after.value)?.includes(`"${strangeKey}":`)) return false;
  const names = new Set(changed.map(nameOf));
  const isNamed = (issue: object): boolean =>
    [...(Object(issue).path ?? [])].some((step, at) => names.has(`${at + 1} ${String(Object(step).key ?? step)}`));
  return before.issues?.length === after.issues?.length && after.issues?.some(isNamed) !== true;
}

function droppedOf(matches: readonly Match[], stored: unknown, output: unknown): readonly Match[] {
  const keys = new Map<unknown, Set<string>>();
  for (const { holder, key } of missingFields(stored, output))
    keys.set(holder, (keys.get(holder) ?? new Set()).add(key));
  return matches.filter(({ field, holder }) => keys.get(holder)?.has(field.key));
}

function ignoredOf(
  matches: readonly Match[],
  areIgnored: (some: readonly Match[]) => boolean | Promise<boolean>,
): readonly Match[] | Promise<readonly Match[]> {
  const names = [...new Set(matches.map(nameOf))].slice(0, namesMax);
  if (names.length === 1) return [];
  const answers = names.map((name) => areIgnored(matches.filter((each) => nameOf(each) === name)));
  const ignored = (all: readonly unknown[]): readonly Match[] =>
    matches.filter((each) => all[names.indexOf(nameOf(each))] !== false);
  return answers.some((each) => each instanceof Promise)
    ? Promise.all(answers.map(async (each) => each)).then(ignored)
    : ignored(answers);
}

/** Runs `work` while these stored fields have a value of another type, and an unknown neighbour. */
function withWrongContent<Result>(matches: readonly Match[], work: () => Result): Result {
  const former = matches.map(({ field, holder }) => holder[field.key]);
  for (const { field, holder } of matches) holder[field.key] = Array.isArray(holder[field.key]) ? false : [[{}]];
  for (const { holder } of matches) holder[strangeKey] = true;
  try {
    return work();
  } finally {
    for (const { holder } of matches) delete holder[strangeKey];
    for (const [at, { field, holder }] of matches.entries()) holder[field.key] = former[at];
  }
}
