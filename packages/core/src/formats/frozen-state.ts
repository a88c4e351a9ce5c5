import { textFormOf } from '../bytes/binary-form.ts';
import { isBytes } from '../bytes/is-bytes.ts';
import type { SpareBuffer } from '../bytes/spare-buffer.ts';
import { type ApplyContext, type Codec, InvalidError, SnapshotError, type StateFactory } from '../contracts/index.ts';
import type { DividedPart } from '../contracts/internal-host.ts';
import { syncResult } from '../internal/state-results.ts';
import { type CheckParts, MapCheck } from '../values/check-maps-encoded.ts';
import { jsonCodec, unshared } from '../values/json-codec.ts';
import { dividedTextParts, encodeJsonParts } from '../values/json-parts.ts';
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
const loss = 'leaves out the content of a StateMap or a BytesMap';
const remedy = 'let freeze() return [...map] instead, or teach the codec these classes; leave a cache out of freeze()';

/**
 * A state as it was at one moment, encoded in parts. A small state is encoded immediately. A large one is first copied, because the result of
 * `freeze` may share objects with the live state. Its parts are then encoded from the copy each time they are read.
 *
 * Call `detach` until it returns true, and then read `parts`. The state must not change until `detach` has completed the copy (H82).
 */
export class FrozenState {
  maps: MapCheck;
  /** Set this before `detach` to let the entries wait for the whole encoding. Only then can a suspect state of several parts get its trial. */
  holdsEntries = false;
  /** Resolves when the trial of a suspect state has ended, and has set `failure` if need be. */
  trial: Promise<void> | undefined;
  failure: SnapshotError | undefined;
  #detachSteps: Iterator<void> | undefined;
  #encoded: readonly Uint8Array[] | undefined;
  #readers = 1;
  readonly #hasDefaultCodec: boolean;
  /** The copy of a large state that has the default codec. Each reader encodes it in the form that it needs. */
  #copy: { readonly value: unknown } | undefined;

  /** Freezes a state. Throws a `SnapshotError` if that fails. */
  constructor(state: AnyState, parts: CheckParts) {
    this.#hasDefaultCodec = parts.codec === jsonCodec;
    try {
      const value = syncResult('freeze', state.freeze());
      this.maps = new MapCheck(value, parts);
      const [first, second] = this.#hasDefaultCodec ? encodeJsonParts(value, 'binary') : this.maps.encode();
      const isWhole = first !== undefined && second === undefined;
      this.#detachSteps = isWhole ? this.#keep([first], parts.codec) : this.#detach(value, parts);
      if (isWhole) this.detach();
    } catch (cause) {
      throw notFrozen(cause);
    }
  }

  /** True once the live state may change again. */
  get isDetached(): boolean {
    return this.#detachSteps === undefined && !this.maps.isDecoding;
  }

  /** Does a short step of copying the state, so that this object no longer depends on it. Returns `isDetached`. Never throws. */
  detach(): boolean {
    try {
      if (this.#detachSteps?.next().done === false) return false;
    } catch (cause) {
      this.failure = notFrozen(cause);
    }
    this.#detachSteps = undefined;
    return this.isDetached;
  }

  /** Registers one more reader of the parts. */
  share(): this {
    this.#readers += 1;
    return this;
  }

  /** Unregisters a reader that will not read the parts. If no reader remains, the copying is cancelled, because entries wait for it. */
  release(): void {
    if (--this.#readers === 0) this.#detachSteps = undefined;
  }

  /** Yields the encoded state for a snapshot. Throws a `SnapshotError` if the codec fails. With `spare`, each part may overwrite the one before. */
  parts(spare?: SpareBuffer): Generator<Uint8Array> {
    return this.#parts((value) => encodeJsonParts(value, 'binary', spare));
  }

  /** Like `parts`, but in the text form, in which every release computes the digest of a state (H41). */
  *comparableParts(): Generator<Uint8Array | DividedPart> {
    for (const part of this.#parts(dividedTextParts))
      yield this.#hasDefaultCodec && isBytes(part) ? textFormOf(part) : part;
  }

  *#parts<Part>(encode: (value: unknown) => Iterable<Part>): Generator<Part | Uint8Array> {
    while (this.#detachSteps !== undefined) this.detach();
    if (this.failure !== undefined) throw this.failure;
    try {
      if (this.#copy !== undefined) yield* encode(this.#copy.value);
      else yield* this.#encoded ?? this.maps.encode();
    } catch (cause) {
      throw notFrozen(cause);
    }
  }

  *#detach(value: unknown, checkParts: CheckParts): Generator<void> {
    const copy = new ValueCopy(value);
    while (!copy.advance(stepValues)) yield;
    // Encode from the copy later if the copy shares nothing that can change. That is always safe with the default codec: it refuses any object that
    // could not be copied, and its error names the path.
    if (!(copy.isShared || this.holdsEntries) || this.#hasDefaultCodec) {
      if (this.#hasDefaultCodec) this.#copy = { value: copy.value };
      this.maps = new MapCheck(copy.value, checkParts);
      return;
    }
    const parts: Uint8Array[] = [];
    let bytes = 0;
    for (const part of this.maps.encode()) {
      parts.push(part);
      bytes += part.length;
      if (bytes < stepBytes) continue;
      bytes = 0;
      yield;
    }
    yield* this.#keep(parts, checkParts.codec);
  }

  /** Keeps the parts instead of a copy, and begins their trial if they are suspect. */
  *#keep(parts: readonly Uint8Array[], codec: Codec): Generator<void> {
    yield* this.maps.search();
    this.#encoded = parts;
    if (this.maps.passes()) return;
    this.trial = this.maps.trial(decodeState(codec, parts)).catch(() => {
      [this.maps.isDecoding, this.failure] = [false, notFrozen(new InvalidError('codec', undefined, remedy, loss))];
    });
  }
}

function notFrozen(cause: unknown): SnapshotError {
  // Engines throw such an error if a string or an array would be too long.
  const isTooLarge = cause instanceof RangeError && /length|allocation/i.test(cause.message);
  const why = 'the codec encodes too much of it at once: split up its largest value, or use a codec with encodeParts';
  return new SnapshotError(`the state could not be frozen${isTooLarge ? `, because ${why}` : ''}`, { cause });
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
      yield* parts;
      isComplete = true;
    } catch (error) {
      sourceErrors.push(error);
      throw error;
    }
  };
  try {
    const frozen = await decodeState(codec, all());
    // The snapshot is not known to be intact until its last part has been read.
    if (!isComplete) throw new Error('decodeParts() has not read all parts');
    return await Promise.resolve(factory.thaw(frozen));
  } catch (cause) {
    throw sourceErrors.length > 0 ? sourceErrors[0] : new SnapshotError('the state could not be thawed', { cause });
  }
}

async function decodeState(codec: Codec, parts: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<unknown> {
  const copies = async function* (): AsyncGenerator<Uint8Array> {
    for await (const part of parts) yield unshared(codec, part);
  };
  if (codec.decodeParts !== undefined) return await codec.decodeParts(copies());
  const all: Uint8Array[] = [];
  for await (const part of copies()) all.push(part);
  const [whole] = all;
  if (whole === undefined || all.length > 1)
    throw new Error(
      `the state was encoded in ${all.length} parts, but this codec has no decodeParts(): use the codec that encoded it`,
    );
  return codec.decode(whole);
}
