import { idOf, isSelected, type KeyAddress, type KeySelection } from '../entries/key-selection.ts';

/** The limits of the list: a number of keys, and the length of their names. Beyond them, the oldest eighth is removed. */
const keysMax = 8_192;
const textMax = 2 * 1024 * 1024;

interface ForgottenChange extends KeyAddress {
  readonly version: number;
}

/** The result of `ForgottenKeys.freeze`. */
export interface FrozenForgotten {
  readonly floor: number;
  readonly keys: readonly (readonly [map: string, key: string, version: number])[];
}

/**
 * Remembers the keys that have lost a change without a trace: the change has dropped out of the table's history, and the key was deleted or set
 * again, so no current item shows it. Each key has the version of its last such change. A watch that has fallen behind the history can still
 * continue if it selects none of these keys.
 */
export class ForgottenKeys {
  /** The list is complete for all versions after this one. */
  floor: number;
  readonly #changes = new Map<string, ForgottenChange>();
  #text = 0;

  constructor({ floor, keys }: FrozenForgotten) {
    this.floor = floor;
    for (const [map, key, version] of keys) this.add({ map, key, version }, idOf({ map, key }));
  }

  /** `id` is the result of `idOf` for the key. */
  add({ map, key, version }: ForgottenChange, id: string): void {
    this.delete(id);
    this.#changes.set(id, { map, key, version });
    this.#text += id.length;
    if (this.#changes.size <= keysMax && this.#text <= textMax) return;
    for (const [oldest, change] of this.#changes) {
      if (this.#changes.size <= (keysMax * 7) / 8 && this.#text <= (textMax * 7) / 8) return;
      this.delete(oldest);
      this.floor = Math.max(this.floor, change.version);
    }
  }

  delete(id: string): void {
    if (this.#changes.delete(id)) this.#text -= id.length;
  }

  /** Returns true if the list has a selected change after this version. */
  hasAfter(selection: KeySelection, after: number): boolean {
    if (!selection.isPrefix) return (this.#changes.get(idOf(selection))?.version ?? 0) > after;
    for (const change of this.#changes.values())
      if (change.version > after && isSelected(change, selection)) return true;
    return false;
  }

  freeze(): FrozenForgotten {
    return {
      floor: this.floor,
      keys: Array.from(this.#changes.values(), ({ map, key, version }) => [map, key, version]),
    };
  }
}
