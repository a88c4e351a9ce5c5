// Map history: each value takes effect at most once, and never if its call has denied any effect. Versions rise.
import assert from 'node:assert/strict';
import type { ClusterMap, KeyChange } from '@paxakos/coordination';
import { jsonCodec } from '@paxakos/core';
import { type DecoratedState, tablesOf } from '../decorated-state.ts';
import type { Participant } from '../workload.ts';
import { isWithoutEffect, type Outcome, outcomeOf } from './steps.ts';

/** A value that is written only once in a run. */
export interface Unique {
  readonly id: number;
}

/** All changes of one map in the order of the log. A workload compares the results of its calls with them. */
export class MapHistory<Value extends Unique = Unique> {
  readonly changes: KeyChange<Value>[] = [];
  /** The greatest version that any node has applied. */
  version = 0;
  readonly #map: string;
  readonly #byId = new Map<number, KeyChange<Value>>();
  readonly #denied = new Set<number>();
  #ids = 0;

  constructor(map: string) {
    this.#map = map;
  }

  mapOf({ apis }: Participant): ClusterMap<Value> {
    return apis.maps[this.#map] as ClusterMap<Value>;
  }

  nextId(): number {
    this.#ids += 1;
    return this.#ids;
  }

  /** Call it from `checkState`. Returns the changes that are new. */
  update(state: DecoratedState): readonly KeyChange<Value>[] {
    const { maps } = tablesOf(state);
    if (maps.version <= this.version) return [];
    const from = this.changes.length;
    for (const { map, key, value, version } of maps.rememberedAfter(this.version)) {
      assert(version > this.version, `${map}: version ${version} follows version ${this.version}`);
      this.version = version;
      if (map === this.#map) this.#add({ key, value: value && (jsonCodec.decode(value) as Value), version });
    }
    return this.changes.slice(from);
  }

  #add(change: KeyChange<Value>): void {
    this.changes.push(change);
    if (change.value === undefined) return;
    const { id } = change.value;
    assert(!this.#byId.has(id), `${this.#map}: value ${id} takes effect twice`);
    assert(
      !this.#denied.has(id),
      `${this.#map}: value ${id} takes effect, although its call has failed without effect`,
    );
    this.#byId.set(id, change);
  }

  changeOf(id: number): KeyChange<Value> | undefined {
    return this.#byId.get(id);
  }

  /** Resolves to the outcome of a call that writes the value `id`, and checks what that outcome says about its effect. */
  async write<Result>(id: number, call: Promise<Result>): Promise<Outcome<Result>> {
    const outcome = await outcomeOf(call);
    if ('value' in outcome) assert(this.#byId.has(id), `value ${id} is acknowledged, but has had no effect`);
    else if (isWithoutEffect(outcome.error)) {
      assert(!this.#byId.has(id), `value ${id} has taken effect, but its call denies that: ${String(outcome.error)}`);
      this.#denied.add(id);
    }
    return outcome;
  }

  /** Returns the keys and values after a version, in the order of their versions. */
  itemsAt(version: number): readonly KeyChange<Value>[] {
    const items = new Map<string, KeyChange<Value>>();
    for (const change of this.changes) {
      if (change.version > version) break;
      items.delete(change.key);
      if (change.value !== undefined) items.set(change.key, change);
    }
    return [...items.values()];
  }

  /** Returns `from`, and the version of each later change. */
  versionsFrom(from: number): readonly number[] {
    return [from, ...this.changes.map(({ version }) => version).filter((version) => version > from)];
  }
}

/** Returns a short text that is the same for equal changes. */
export function textOf(changes: readonly KeyChange<Unique>[]): string {
  return changes.map(({ key, value, version }) => `${key}=${value?.id ?? 'none'}@${version} `).join('');
}
