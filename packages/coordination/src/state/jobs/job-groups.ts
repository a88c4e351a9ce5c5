import { isGrouped } from '../entries/grouped-job.ts';
import { recipeCodec } from '../entries/recipe-codec.ts';

/** Returns the id of a job's group, which is its kind, a line break, and its name. */
export function groupIdOf(key: string, value: Uint8Array | undefined): string | undefined {
  const { group } = fieldsOf(value);
  return typeof group === 'string' ? key.slice(0, key.indexOf('\n') + 1) + group : undefined;
}

const fieldsOf = (value: Uint8Array | undefined): { readonly group?: unknown; readonly holdsGroup?: unknown } =>
  isGrouped(value) ? Object(recipeCodec.decode(value as Uint8Array)) : {};

export type FrozenHold = readonly [key: string, group: string];

/**
 * Records which job holds each group (H121). A job holds its group from its first start until it succeeds, is cancelled or is replaced. So no other
 * job of the group can overtake a retry, even if a worker fetched that job long ago.
 */
export class GroupHolds {
  /** The id of each held group, by the stored key of its job. */
  readonly #groups: Map<string, string>;
  readonly #held: Set<string>;

  constructor(frozen: readonly FrozenHold[] = []) {
    this.#groups = new Map(frozen);
    this.#held = new Set(this.#groups.values());
  }

  admits(key: string, group: string): boolean {
    return !this.#held.has(group) || this.#groups.get(key) === group;
  }

  take(key: string, group: string): void {
    this.#groups.set(key, group);
    this.#held.add(group);
  }

  /** Call this with each change of a job. It frees the group that the job holds, unless the job's new value has `holdsGroup`. */
  follow(key: string, value: Uint8Array | undefined): void {
    const group = this.#groups.get(key);
    if (group === undefined || fieldsOf(value).holdsGroup === true) return;
    this.#groups.delete(key);
    this.#held.delete(group);
  }

  freeze(): readonly FrozenHold[] {
    return [...this.#groups];
  }
}
