import { exceedsAsJson } from '@paxakos/core/internal';
import { andThen } from '../../shared/and-then.ts';
import { contentOf, plainCopyOf } from '../../shared/plain-values.ts';
import { valueBytesMax } from '../../state/entries/is-transaction.ts';
import { predecessorsOf } from './item-pairs.ts';
import type { Attempt } from './map-schema.ts';
import { type MissingField, marksOf, missingFields, valuesAt } from './missing-fields.ts';

type Fields = Record<string, unknown>;
/** Runs the map's schema on a copy of `value`, and returns the schema's result. */
type Trial = (value: unknown) => Attempt | Promise<Attempt>;

/**
 * `field` is a field that the schema has dropped from the value being written. `holder` is the object within the key's stored value that has an
 * equal field.
 */
interface Match {
  readonly field: MissingField;
  readonly holder: Fields;
}

/**
 * To find out which dropped fields the schema knows, a write runs the schema once for each of at most this many field names. Further dropped fields
 * are kept untested.
 */
const namesMax = 16;

/**
 * The name of a probe field that no schema knows. If the probe appears in a schema's output, that schema keeps unknown fields. Any field that it
 * drops is then a known one, which it removes on purpose.
 */
const strangeKey = 'paxakos/unknown';

/** Identifies a field by its depth and name. Full paths could be countless, because the keys of a record are data. */
const nameOf = ({ field }: Match): string => `${field.path.length} ${field.key}`;

/**
 * Decides which of the fields that a schema drops from a written value must be stored anyway (H118).
 *
 * During a rolling reload, an old process may read a value with a field of the next release, and write it back. That field must survive. But a
 * field that the caller has made up must not be stored, and neither must one that the schema knows and removes. So `keptFrom` keeps a field only if
 * the key's stored value has that field with the same content, and the schema does not know the field.
 */
export class DroppedValues {
  readonly #output: unknown;
  /**
   * The fields that the schema has dropped from the written value. Their contents are copies, because the caller may change its object while the
   * stored value is being read.
   */
  readonly #fields: readonly MissingField[];

  /**
   * `input` is the value that the caller writes, and `output` is the schema's result for it. `output` must be a copy, because `keptFrom` changes
   * it.
   */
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

  /**
   * Returns the schema's output plus each dropped field that the schema does not know and that `stored` has with the same content; `undefined` if
   * there is no such field.
   */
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
    // Put the dropped fields back into the output until the end of this method. They help to find the stored counterpart of an array item that the
    // caller has moved and changed.
    for (const { owner, key, value } of this.#fields) owner[key] = value;
    const paired = new Set<string>();
    const predecessors = new Map<unknown, unknown>([[this.#output, stored]]);
    const matches = this.#fields.flatMap((field) => {
      const { path, item, key, value } = field;
      const ofItems = path.slice(0, path.lastIndexOf(null) + 1);
      if (ofItems.length > 0 && paired.size < paired.add(JSON.stringify(ofItems)).size) {
        const all = valuesAt(this.#output, ofItems);
        for (const [at, each] of predecessorsOf(all, valuesAt(stored, ofItems), known).entries())
          predecessors.set(all[at], each);
      }
      const [holder] = valuesAt(predecessors.get(item), path.slice(ofItems.length, -1));
      const isSame = valuesAt(holder, [key]).some((former) => contentOf(former) === contentOf(value));
      return isSame ? [{ field, holder: holder as Fields }] : [];
    });
    for (const { owner, key } of this.#fields) delete owner[key];
    return matches;
  }
}

/**
 * Returns those `matches` whose fields the schema does not know. A field counts as unknown if it passes two tests on `stored`, the key's present
 * value: the schema's output lacks the field, and the schema raises no new issue if the field's content is replaced with an invalid one. If the
 * schema refuses `stored`, only the second test applies.
 */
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
      // A schema drops unknown fields, but also known fields that a transform removes. It validates only the known ones. So give the fields invalid
      // contents: if the schema does not object, it does not know them.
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

/**
 * Returns true if the schema has ignored the invalid contents that the fields in `changed` were given. `before` and `after` are its results without
 * and with these contents. Counting the issues is not enough, because the schema may have refused such a field before too. So no issue may name one
 * of these fields either.
 */
function isUnmoved(before: Attempt, after: Attempt, changed: readonly Match[]): boolean {
  // If the schema has thrown, for example because a service is down, keep the field.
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
    keys.getOrInsertComputed(holder, () => new Set()).add(key);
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

/**
 * Runs `work` while each matched field of the stored value has a content of the wrong type, and its object has the extra field `strangeKey`.
 * Restores the stored value afterwards.
 */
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
