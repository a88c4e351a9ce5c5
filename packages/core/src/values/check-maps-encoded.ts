import { type Codec, InvalidError, type StateFactory } from '../contracts/index.ts';
import { findMaps, type Sized } from './find-maps.ts';
import { jsonCodec, unshared } from './json-codec.ts';
import { isReadWhole, type MapReads, mapReads } from './map-reads.ts';

/** What the checks of one node share. `verdict` has the sizes of the skipped maps, and of the encoded state, in the last trial that has passed. */
export interface CheckParts {
  readonly codec: Codec;
  readonly factory?: StateFactory<{ freeze(): unknown }> | undefined;
  verdict?: { readonly sizes: readonly number[]; readonly bytes: number };
}

/**
 * Encodes a frozen state, and finds out whether the result lacks a `StateMap` or a `BytesMap`, which most libraries encode as `{}`. Call `encode`
 * and `search`. If the codec has skipped a map, the state is suspect. The map may only be an index, so a *trial* decides: it thaws the parts.
 */
export class MapCheck {
  /** The size of the encoded state, once `encode` has ended. */
  bytes: number | undefined;
  /** The maps of the state, once `search` has ended. The list is empty if nothing is left to check. */
  found: readonly Sized[] | undefined;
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

  /** The sizes of the maps that the codec has not read so far. An empty map counts too, because `thaw` may fail without it. */
  get skipped(): number[] {
    const maps = this.found?.filter((map) => !isReadWhole(this.#read, map) || isReadWhole(this.#readByState, map));
    return maps?.map(({ size }) => size) ?? [];
  }

  /** A verdict holds for as many skipped maps, unless one has doubled, or has grown while the state has not. A small state is cheap to try again. */
  get isSuspect(): boolean {
    const [{ skipped, bytes = 0 }, { sizes = [], bytes: former = 0 }] = [this, { ...this.#parts.verdict }];
    const isNew = (size: number, at: number): boolean => size > (sizes[at] ?? 0) * (bytes > former ? 2 : 1);
    return skipped.length > 0 && (bytes <= 4_096 || skipped.length !== sizes.length || skipped.some(isNew));
  }

  /** Rejects unless `thaw` gives a state with as many entries in its maps. After a cancelled trial, the state stays suspect. */
  async trial(decoding: Promise<unknown>): Promise<void> {
    this.isDecoding = true;
    const decoded = await decoding;
    if (!this.isDecoding) return;
    const state = this.#parts.factory?.thaw(decoded) as { freeze(): unknown };
    this.isDecoding = false;
    const thawed = new MapCheck(('freeze' in state ? state : await state).freeze(), this.#parts);
    Array.from(thawed.search());
    if (entriesOf(thawed) < entriesOf(this)) throw new Error('the thawed state has fewer entries in its maps');
    [this.#parts.verdict, this.found] = [{ sizes: this.skipped, bytes: this.bytes ?? 0 }, []];
  }
}

const entriesOf = ({ found = [] }: MapCheck): number => found.reduce((sum, { size }) => sum + size, 0);
const remedy =
  'let freeze() return the entries as an array, such as [...map], or teach the codec these classes; leave a cache out of freeze()';
export const lostMapsError = (): InvalidError =>
  new InvalidError('codec', undefined, remedy, 'leaves out the content of a StateMap or a BytesMap');
