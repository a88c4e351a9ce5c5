import { exceedsAsJson } from '@paxakos/core/plugin-kit';
import { contentOf } from '../../shared/plain-values.ts';
import { valueBytesMax } from '../../state/is-transaction.ts';
import { type MissingField, missingFields, valuesAt } from './missing-fields.ts';

/**
 * The fields that a schema drops from a value. During a reload, an old process reads a value with a field of the next release, and writes
 * it back. Such a field must stay, but a field that a caller makes up must not get in (H118).
 */
export class DroppedValues {
  readonly #output: unknown;
  /** The content is taken at once, because the caller may change its object during the read of the stored value. */
  readonly #fields: readonly (readonly [field: MissingField, content: string | undefined])[];

  /** `output` must be a copy of the schema's output. */
  constructor(input: unknown, output: unknown) {
    this.#output = output;
    this.#fields = missingFields(input, output)
      .filter(({ value }) => !exceedsAsJson(value, valueBytesMax))
      .map((field) => [field, contentOf(field.value)]);
  }

  /** Returns the output with each dropped field that the stored value has with the same content; `undefined` if there is none. */
  keptFrom(stored: unknown): unknown {
    const byPlace = new Map<string, ReadonlyMap<string | undefined, unknown>>();
    let isKept = false;
    for (const [{ place, key, owner }, content] of this.#fields) {
      const id = JSON.stringify(place);
      // The caller may have moved or removed items of an array, so each of its stored items counts.
      const values = byPlace.get(id) ?? new Map(valuesAt(stored, place).map((value) => [contentOf(value), value]));
      byPlace.set(id, values);
      if (content === undefined || !values.has(content)) continue;
      owner[key] = values.get(content);
      isKept = true;
    }
    return isKept ? this.#output : undefined;
  }
}
