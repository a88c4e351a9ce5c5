import type { HandlerContext } from '@paxakos/coordination';
import type { AnyLogEntry, AnyState, Codec, RoundNum, StateFactory } from '@paxakos/core';
import { decodeWith, isSmallValue, stateCodecOf, syncResult } from '@paxakos/core/internal';
import { resultDigestOf } from './value-digest.ts';

/** A recorded entry. Its fields are kept encoded in `payload`, because a handler may modify the entry object that it receives. */
export interface StoredEntry {
  readonly round: RoundNum;
  readonly id: string;
  readonly type: string;
  readonly payload: Uint8Array;
}

const ignore = (): void => {};

/** Runs `work`, and returns `undefined` if it throws. If such an error matters, the node hits it too, and reports it. */
export function attempt<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}

/**
 * Creates throwaway copies of the state for trials. A program may keep a reference to the last state that `create` or `thaw` returned. So
 * after making copies, always thaw or create the node's real state.
 */
export class StateCopies {
  readonly factory: StateFactory<AnyState>;
  readonly codec: Codec;

  constructor(factory: StateFactory<AnyState>, codec: Codec) {
    this.factory = factory;
    this.codec = stateCodecOf(codec);
  }

  /** Encodes a value with the codec. Returns `undefined` if the value is large, or if the codec refuses it. */
  encode(value: unknown): Uint8Array | undefined {
    return attempt(() => (isSmallValue(value) ? new Uint8Array(this.codec.encode(value)) : undefined));
  }

  decode(bytes: Uint8Array): unknown {
    return decodeWith(this.codec, bytes);
  }

  /** Encodes and decodes a value, as a snapshot would. For example, the codec may turn a date into a string. */
  recoded(value: unknown): unknown {
    return this.decode(this.codec.encode(value));
  }

  /** Returns the application's own state object, without any wrapper of the library. */
  viewOf(state: AnyState): AnyState {
    return (this.factory.viewOf?.(state) ?? state) as AnyState;
  }

  freeze(state: AnyState): Uint8Array | undefined {
    return attempt(() => this.encode(syncResult('freeze', state.freeze())));
  }

  /** Like `freeze`, but also for a large state. */
  freezeWhole(state: AnyState): Uint8Array | undefined {
    return attempt(() => new Uint8Array(this.codec.encode(syncResult('freeze', state.freeze()))));
  }

  thaw(bytes: Uint8Array): AnyState {
    return this.thawValue(this.decode(bytes));
  }

  /** Thaws a copy of the state. Throws if the application's `thaw` is asynchronous, because a trial on a copy cannot wait for it. */
  thawValue(frozen: unknown): AnyState {
    return syncResult('thaw', this.factory.thaw(frozen));
  }

  /** Returns the encoded initial state. Trials thaw it instead of calling `create`, because the states from `create` may share an object. */
  initial(): Uint8Array {
    return new Uint8Array(this.codec.encode(this.factory.create().freeze()));
  }

  /** Applies an entry to a copy, and returns the digest of its outcome and of the jobs that it plans or cancels. No job is stored. */
  apply(state: AnyState, { round, id, type, payload }: StoredEntry): number {
    const entry: AnyLogEntry = { id, type, ...(this.decode(payload) as object) };
    const calls: unknown[] = [];
    const context: HandlerContext = {
      round,
      change: ignore,
      setMembers: ignore,
      setConcurrency: ignore,
      plan: (kind, key, options = {}) => void calls.push(['plan', kind, key, options]),
      cancel: (kind, key) => void calls.push(['cancel', kind, key]),
    };
    return resultDigestOf(state.apply(entry as never, context), calls);
  }
}
