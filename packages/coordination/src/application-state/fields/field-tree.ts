import { isRecord } from '../../shared/plain-values.ts';
import { depthMax } from './dropped-fields.ts';

/**
 * Once objects at one position in the entries have had this many distinct keys, they count as a dictionary, and all further keys count as one
 * field.
 */
const keysMax = 128;
/** Once a `FieldTree` has this many fields, it stops growing, and treats every field as known. */
const fieldsMax = 16_384;
const anyKey = Symbol('an item, or a key of a dictionary');

type Branch = Map<string | symbol, Branch>;

/** The fields that have occurred in the entries of one type. */
export class FieldTree {
  readonly #root: Branch = new Map();
  #size = 0;

  has(entry: object): boolean {
    return this.#visit(entry, this.#root, 0, false);
  }

  add(entry: object): void {
    this.#visit(entry, this.#root, 0, true);
  }

  #visit(value: unknown, branch: Branch, depth: number, isAdding: boolean): boolean {
    if (typeof value !== 'object' || depth > depthMax) return true;
    const enter = (key: string | symbol, item: unknown): boolean => {
      if (item === undefined || this.#size >= fieldsMax) return true;
      const name = branch.size < keysMax || branch.has(key) ? key : anyKey;
      if (isAdding && !branch.has(name)) {
        branch.set(name, new Map());
        this.#size += 1;
      }
      const inner = branch.get(name);
      return inner !== undefined && this.#visit(item, inner, depth + 1, isAdding);
    };
    if (Array.isArray(value)) return value.every((item) => enter(anyKey, item));
    if (value instanceof Map || value instanceof Set) return [...value.values()].every((item) => enter(anyKey, item));
    return !isRecord(value) || Object.keys(value).every((key) => enter(key, value[key]));
  }
}
