import { type Codec, InvalidError } from '@paxakos/core/contracts';
import { encodeWithin } from '@paxakos/core/internal';

/** The limit of an outcome, in bytes. The members keep no larger one for a repeated append. */
const outcomeBytesMax = 16 * 1024 * 1024;
/**
 * Of several concurrent appends, one may exceed `outcomeBytesMax`, up to this size, which is about as much as a message can carry. The exception
 * exists because release 0.4 and earlier delivered such outcomes.
 */
const loneBytesMax = 63 * 1024 * 1024;

/** Encodes outcomes for clients. Stops encoding an outcome as soon as it exceeds the size limit (H114). */
export class OutcomeEncoder {
  readonly #codec: Codec;
  #excesses = 0;

  constructor(codec: Codec) {
    this.#codec = codec;
  }

  /** The number of times that an outcome was encoded beyond the limit. */
  get excesses(): number {
    return this.#excesses;
  }

  /**
   * Encodes an outcome. `excessesBefore` is the value of `excesses` when the append arrived. If it has grown since, a concurrent append has used the
   * higher limit `loneBytesMax`, so `outcomeBytesMax` applies. Throws an `InvalidError` if the outcome is too large.
   */
  encode(outcome: unknown, excessesBefore: number): Uint8Array | undefined {
    if (outcome === undefined) return undefined;
    const isLone = this.#excesses === excessesBefore;
    const bytes = encodeWithin(this.#codec, outcome, isLone ? loneBytesMax : outcomeBytesMax);
    if (isLone && (bytes === undefined || bytes.length > outcomeBytesMax)) this.#excesses += 1;
    if (bytes !== undefined) return bytes;
    const remedy = 'the entry was applied, but an outcome can be up to 16 MiB; return less, and read the rest in pages';
    throw new InvalidError('outcome', undefined, remedy, 'has too many bytes');
  }
}
