import { type ApplyContext, type Codec, SnapshotError, type StateFactory } from '../contracts/index.ts';
import { syncResult } from '../plugin-kit/state-results.ts';
import { MapCheck } from '../values/check-maps-encoded.ts';
import { jsonCodec, unshared } from '../values/json-codec.ts';
import { ValueCopy } from '../values/value-copy.ts';

/** The part of a state that a node uses. Every `State` matches this type, whatever entries it handles. */
export interface AnyState {
  apply(entry: never, context: ApplyContext<never>): unknown;
  freeze(): unknown;
  /** The types of the entries that `apply` handles. */
  readonly entryTypes?: readonly string[];
}

/** The limits of one step of `detach`: the values that it copies, or the bytes that it encodes. Either takes about 2 ms. */
const stepValues = 16_384;
const stepBytes = 131_072;

/**
 * A state as it was at one moment, encoded in parts. A small state is encoded immediately. A large one is first copied, because the result of
 * `freeze` may share objects with the live state. Its parts are then encoded from the copy each time they are read.
 *
 * Call `detach` until it returns true, and then read `parts`. The state must not change until `detach` has completed the copy (H82).
 */
export class FrozenState {
  readonly #codec: Codec;
  readonly #maps: MapCheck;
  /** The remaining steps of `detach`. */
  #steps: Iterator<void> | undefined;
  /** The copy of the frozen value. Unused if `#encoded` has all parts. */
  #value: unknown;
  #encoded: readonly Uint8Array[] | undefined;
  #failure: SnapshotError | undefined;
  #readers = 1;

  /** Freezes a state. Throws a `SnapshotError` if that fails, or if `factory` could not restore the maps of the state. */
  constructor(state: AnyState, codec: Codec, factory?: StateFactory<AnyState>) {
    this.#codec = codec;
    this.#maps = new MapCheck(codec, factory);
    try {
      const value = syncResult('freeze', state.freeze());
      const whole = onlyPart(this.#encode(value));
      if (whole === undefined) this.#steps = this.#detach(value);
      else this.#encoded = [whole];
      if (whole !== undefined) this.#maps.check(value);
    } catch (cause) {
      throw notFrozen(cause);
    }
  }

  /** True once this object no longer reads the live state, so that the state may change again. */
  get isDetached(): boolean {
    return this.#steps === undefined;
  }

  /** Does a short step of copying the state, so that this object no longer depends on it. Returns true if no work remains. Never throws. */
  detach(): boolean {
    try {
      if (this.#steps?.next().done === false) return false;
    } catch (cause) {
      this.#failure = notFrozen(cause);
    }
    this.#steps = undefined;
    return true;
  }

  /** Registers one more reader of the parts. */
  share(): this {
    this.#readers += 1;
    return this;
  }

  /**
   * Unregisters a reader that will not read the parts. If no reader remains, the copying is cancelled, because the node
   * applies no entries while it runs.
   */
  release(): void {
    this.#readers -= 1;
    if (this.#readers === 0) this.#steps = undefined;
  }

  /** Yields the encoded state. Equal states are encoded to equal parts. Throws a `SnapshotError` if the codec fails. */
  *parts(): Generator<Uint8Array> {
    while (!this.detach());
    if (this.#failure !== undefined) throw this.#failure;
    try {
      yield* this.#encoded ?? this.#encode(this.#value);
    } catch (cause) {
      throw notFrozen(cause);
    }
  }

  /** Call this after `detach`. Rejects with a `SnapshotError` if an asynchronous `thaw` cannot restore the maps of the state. */
  async checked(): Promise<void> {
    await this.#maps.lateResult?.catch((cause: unknown) => Promise.reject(notFrozen(cause)));
  }

  *#encode(value: unknown): Generator<Uint8Array> {
    for (const part of this.#maps.encode(value)) yield unshared(this.#codec, part);
  }

  *#detach(value: unknown): Generator<void> {
    const copy = new ValueCopy(value);
    while (!copy.advance(stepValues)) yield;
    if (copy.isShared || (copy.mayHaveMaps && !this.#maps.isKnownToCodec()))
      yield* this.#maps.search(value, stepValues);
    // Encode from the copy later if the copy shares nothing that can change. That is always safe with the default codec: it refuses any object that
    // could not be copied, and its error names the path.
    if (!(copy.isShared || this.#maps.hasMaps) || this.#codec === jsonCodec) {
      this.#value = copy.value;
      return;
    }
    // The value contains an object that cannot be copied, or a map that the codec may skip. So encode it now, and keep the parts instead of a copy.
    const parts: Uint8Array[] = [];
    let bytes = 0;
    for (const part of this.#encode(value)) {
      parts.push(part);
      bytes += part.length;
      if (bytes < stepBytes) continue;
      bytes = 0;
      yield;
    }
    this.#maps.check(value);
    this.#encoded = parts;
  }
}

function onlyPart(parts: Iterable<Uint8Array>): Uint8Array | undefined {
  let only: Uint8Array | undefined;
  for (const part of parts) {
    if (only !== undefined) return undefined;
    only = part;
  }
  return only;
}

function notFrozen(cause: unknown): SnapshotError {
  // Engines throw such an error if a string or an array would be too long.
  const isTooLarge = cause instanceof RangeError && /length|allocation/i.test(cause.message);
  const remedy =
    'the codec encodes too much of it at once: split up its largest value, or use a codec with encodeParts';
  return new SnapshotError(`the state could not be frozen${isTooLarge ? `, because ${remedy}` : ''}`, { cause });
}

/** Throws a `SnapshotError` if the code of a node would misread the state of a snapshot (H109). */
export function checkStateVersion(
  { state, version }: { readonly state: StateFactory<AnyState>; readonly version: number },
  { isMigrated, version: needed = 1 }: { readonly isMigrated?: boolean; readonly version?: number },
): void {
  if (isMigrated !== true || (version >= needed && state.versionOf !== undefined)) return;
  const has = version < needed ? `version ${version}` : 'no member definition of that version';
  throw new SnapshotError(
    `the state has version ${needed}, but this node has ${has}: run the newer definition, because a switch cannot be undone`,
  );
}

/** Creates a state from the parts of its encoded form. Rejects with a `SnapshotError` if that fails. */
export async function thawState(
  { codec, state: factory }: { readonly codec: Codec; readonly state: StateFactory<AnyState> },
  parts: AsyncIterable<Uint8Array>,
): Promise<AnyState> {
  let isComplete = false;
  const sourceErrors: unknown[] = [];
  const all = async function* (): AsyncGenerator<Uint8Array> {
    try {
      for await (const part of parts) yield unshared(codec, part);
      isComplete = true;
    } catch (error) {
      sourceErrors.push(error);
      throw error;
    }
  };
  try {
    const frozen = await (codec.decodeParts?.(all()) ?? decodeWhole(codec, all()));
    // The snapshot is not known to be intact until its last part has been read.
    if (!isComplete) throw new Error('decodeParts() has not read all parts');
    return await Promise.resolve(factory.thaw(frozen));
  } catch (cause) {
    throw sourceErrors.length > 0 ? sourceErrors[0] : new SnapshotError('the state could not be thawed', { cause });
  }
}

async function decodeWhole(codec: Codec, parts: AsyncIterable<Uint8Array>): Promise<unknown> {
  const all: Uint8Array[] = [];
  for await (const part of parts) all.push(part);
  const [whole] = all;
  if (whole === undefined || all.length > 1)
    throw new Error(
      `the state was encoded in ${all.length} parts, but this codec has no decodeParts(): use the codec that encoded it`,
    );
  return codec.decode(whole);
}
