import type { Codec, StateFactory } from '../contracts/index.ts';
import { type FoundMap, findMaps } from './find-maps.ts';
import { jsonCodec, unshared } from './json-codec.ts';
import { type MapReads, mapReads } from './map-reads.ts';

type Thawed = { freeze(): unknown };
/** What the checks of one node share. `verdict` has the skipped entries by their paths, and the size of the encoded state, in the last trial that has passed. */
export interface CheckParts {
  readonly codec: Codec;
  readonly factory?: StateFactory<Thawed> | undefined;
  verdict?: { readonly sizes: ReadonlyMap<string, number>; readonly bytes: number } | undefined;
}

/**
 * Encodes a frozen state, and finds out whether the result lacks a `StateMap` or a `BytesMap`, which most libraries encode as `{}`. Call `encode`,
 * `search` and `passes`. If the codec has skipped a map, the state is suspect. The map may only be an index, so a *trial* decides: it thaws the parts.
 */
export class MapCheck {
  /** The size of the encoded state, once `encode` has ended. */
  bytes: number | undefined;
  /** The maps of the state, once `search` has ended. The list is empty if nothing is left to check. */
  found: readonly FoundMap[] | undefined;
  /** True while a trial decodes. No entry may be applied meanwhile, because a `thaw` that sets a variable would undo it. Reset it to cancel. */
  isDecoding = false;
  readonly #frozen: unknown;
  readonly #parts: CheckParts;
  readonly #read: MapReads = new Map();
  readonly #readByState: MapReads = new Map();

  constructor(frozen: unknown, parts: CheckParts) {
    [this.#frozen, this.#parts] = [frozen, parts];
    if (parts.factory === undefined || parts.codec === jsonCodec || !mapReads.hasMaps) this.found = [];
  }

  /** Yields the parts of the codec. Reads between two parts come from other code, and do not count. */
  *encode(): Generator<Uint8Array> {
    let [{ codec }, bytes] = [this.#parts, 0];
    try {
      mapReads.current = this.#read;
      for (const part of codec.encodeParts?.(this.#frozen) ?? [codec.encode(this.#frozen)]) {
        mapReads.current = undefined;
        bytes += part.length;
        yield unshared(codec, part);
        mapReads.current = this.#read;
      }
      this.bytes = bytes;
    } finally {
      mapReads.current = undefined;
    }
  }

  *search(): Generator<void> {
    this.found ??= yield* findMaps(this.#frozen, this.#readByState);
  }

  /** Returns true if the codec has not read a map so far. An empty map counts too, because `thaw` may fail without it. */
  isSkipped({ map, size }: FoundMap): boolean {
    const isWhole = (keys?: Set<string> | 'all'): boolean => keys === 'all' || keys?.size === size;
    return !isWhole(this.#read.get(map)) || isWhole(this.#readByState.get(map));
  }

  #skippedSizes(): Map<string, number> {
    const sizes = new Map<string, number>();
    for (const each of this.found ?? [])
      if (this.isSkipped(each)) sizes.set(each.path, (sizes.get(each.path) ?? 0) + each.size);
    return sizes;
  }

  /** A verdict holds for the same paths, unless a map has doubled, or has grown while the state has not. A small state is cheap to try again. */
  passes(): boolean {
    const [{ bytes = 0 }, { sizes, bytes: former = 0 }] = [this, { ...this.#parts.verdict }];
    const sizeMaxOf = (path: string): number => (sizes?.get(path) ?? -1) * (bytes > former ? 2 : 1);
    if ([...this.#skippedSizes()].every(([path, size]) => bytes > 4_096 && size <= sizeMaxOf(path))) this.found = [];
    return this.found?.length === 0;
  }

  /** Rejects unless `thaw` gives a state with as many entries in its maps. After a cancelled trial, the state stays suspect. */
  async trial(decoding: Promise<unknown>): Promise<void> {
    this.isDecoding = true;
    const decoded = await decoding;
    if (!this.isDecoding) return;
    const state = this.#parts.factory?.thaw(decoded) as Thawed | Promise<Thawed>;
    this.isDecoding = false;
    const thawed = new MapCheck(('freeze' in state ? state : await state).freeze(), this.#parts);
    Array.from(thawed.search());
    if (entriesOf(thawed) < entriesOf(this)) throw new Error('the thawed state has fewer entries in its maps');
    [this.#parts.verdict, this.found] = [{ sizes: this.#skippedSizes(), bytes: this.bytes ?? 0 }, []];
  }
}

const entriesOf = ({ found = [] }: MapCheck): number => found.reduce((sum, { size }) => sum + size, 0);
