import { actionOn, isRefusal, never, refusalsMax, retryMs } from './failure-policy.ts';

/**
 * - `waiting`: another process has the directory. `doubt` is the storage's advice if it cannot determine whether that process still runs.
 * - `starting`, `hosting`: this process has the directory.
 * - `retrying`: a start has failed with an error that may be temporary.
 * - `ended`: this load of the member is over. `Standby` decides what that means for the process.
 */
export type TakeoverState =
  | { readonly type: 'waiting'; readonly doubt: string | undefined }
  | { readonly type: 'starting' | 'hosting' }
  | { readonly type: 'retrying' | 'ended'; readonly error: Error };

export type TakeoverInput =
  | { readonly type: 'time' | 'connected' | 'locked' | 'started' }
  | { readonly type: 'refused'; readonly doubt: string | undefined }
  /** The member has failed. `canRepeat` is false if it had already started, if its transport can be opened only once, or if its modules did not load. */
  | { readonly type: 'failed'; readonly error: Error; readonly canRepeat: boolean };

/**
 * The state machine that decides whether a failed start of the member is retried. Only takeovers are retried, so that a first start fails
 * fast. It is pure, and runs on the member's thread, because that thread must never wait for its parent.
 */
export class Takeover {
  /** The time of the next attempt, which begins with the input `time`. */
  dueAt: number = never;
  /** True once another process has had the directory. */
  #hasPredecessor = false;
  #refusals = 0;

  /** Processes one input. Returns the new state, or `undefined` if the input leads to no new state. */
  step(input: TakeoverInput, now: number): TakeoverState | undefined {
    switch (input.type) {
      case 'time':
        this.dueAt = never;
        return undefined;
      case 'connected':
        // A replica has connected, so an earlier host existed. The next start thus counts as a takeover, even if it finds the directory free at once.
        this.#hasPredecessor = true;
        return undefined;
      case 'refused':
        this.#hasPredecessor = true;
        return { type: 'waiting', doubt: input.doubt };
      case 'locked':
        return { type: 'starting' };
      case 'started':
        return { type: 'hosting' };
      case 'failed':
        return this.#onFailure(input.error, input.canRepeat, now);
    }
  }

  #onFailure(error: Error, canRepeat: boolean, now: number): TakeoverState {
    this.#refusals = isRefusal(error) ? this.#refusals + 1 : 0;
    const isTakeover = this.#hasPredecessor && canRepeat && this.#refusals < refusalsMax;
    if (!isTakeover || actionOn(error, 'takeover') !== 'retry') return { type: 'ended', error };
    this.dueAt = now + retryMs;
    return { type: 'retrying', error };
  }
}
