import type { Clock, NodeId } from '@paxakos/core/contracts';
import { leavesDoubt } from '@paxakos/requests/internal';
import type { AppendRequest, QueryRequest, RequestMessage } from '../wire/client-message.ts';
import type { Answer } from '../wire/member-message.ts';
import { blockBytesMin } from '../wire/message-weight.ts';

/** The longest wait before a request is sent again, in ticks. The wait grows, because a large request or answer may still be on its way. */
const resendTicksMax = 16;
/** For an entry above this size in bytes, the member makes the retries instead of the client, so that the entry is transferred only once. */
const attemptBytesMax = 1_024;

/**
 * A large request is resent with identical bytes, so that its transfer resumes instead of restarting. The bytes include the member's timestamp, which
 * expires. So the request gets a new timestamp once the old one is this many milliseconds old.
 */
const sameStampMs = 15_000;

/**
 * Each copy of a request echoes the member's latest timestamp (stamp). If the stamps of two copies differ by less than this many milliseconds, the
 * member runs at most one of them. That holds because a member accepts a stamp for 20 s, remembers a client for 30 s, and begins its stamps at a
 * random number after each restart.
 */
const sameCopyMs = 10_000;

export type Failure = Extract<Answer, { type: 'failure' }>;

/** A request, and the functions that receive its answers. */
export interface OpenRequest {
  readonly body: AppendRequest | QueryRequest;
  /** True if the member may wait for a change before it answers. */
  readonly isWaiting: boolean;
  /** True for a request that only tests whether the cluster works. Its answer does not count as progress of the other calls. */
  readonly isTest?: boolean;
  /**
   * Called if an attempt is still open at the sender's next tick. The caller can start its timeout here: most requests end sooner, and need no timer.
   */
  onSlow?(): void;
  /** Called once, with the final answer. `isInDoubt` is true if another copy of the request may have taken effect. */
  onAnswer(answer: Answer, member: NodeId, isInDoubt: boolean): void;
  /**
   * Called for each failure. Returns the delay in milliseconds before the request is resent to the same member. If it returns `undefined`, the
   * client looks for another member, unless the failure is final.
   */
  onFailure(failure: Failure, member: NodeId): number | undefined;
}

type Head = Pick<RequestMessage, 'id' | 'floor' | 'stamp'>;

/** One open request on its way to the members: its copies that may have taken effect, and the time of its next attempt. */
export class Transmission {
  readonly request: OpenRequest;
  readonly startedAt: number;
  /** The id of the current attempt. */
  id = 0;
  /** The number of attempts in a row that have failed because an `apply` handler has thrown on the member. */
  faults = 0;
  /** The number of copies that may have taken effect. */
  #copies = 0;
  /** The last copy that was counted in `#copies`. */
  #counted: { readonly member: NodeId; readonly id: number; readonly stamp: number } | undefined;
  /** The header with which a large request was sent. A resend uses it again, so that the bytes stay identical. */
  #head: Head | undefined;
  /** The first tick at which a resend is allowed. */
  #resendAt = 0;
  #resendTicks = 1;
  /** Set while the request waits for its next attempt. */
  #cancelPause: (() => void) | undefined;

  constructor(request: OpenRequest, startedAt: number) {
    this.request = request;
    this.startedAt = startedAt;
  }

  /** True if a copy may have taken effect. */
  get isInDoubt(): boolean {
    return this.#copies > 0;
  }

  /** Returns the message for `member`, and counts it as a copy that may take effect. */
  copyFor(member: NodeId, floor: number, stamp: number): RequestMessage {
    const { body } = this.request;
    const head = body.payload.length >= blockBytesMin ? this.#headOf(floor, stamp) : undefined;
    this.#countCopy(member, head?.stamp ?? stamp);
    const isAttempt = body.payload.length <= attemptBytesMax;
    const asked = body.type === 'append' ? { isAttempt, ...body } : body;
    if (head !== undefined) return { ...head, ...asked };
    // The spread comes last, because V8 would create a hidden class for each request if the literal began with it. That is slow.
    return { id: this.id, floor, stamp, ...asked };
  }

  /** Stops counting a copy that has certainly had no effect. */
  noteFailure({ error }: Failure): void {
    if (!leavesDoubt(error)) this.#copies -= 1;
  }

  /** Returns true if a request that the member lacks may be sent again at this tick, and then delays the resend after it. */
  takeResend(tick: number, roundTripTicks: number): boolean {
    if (this.#cancelPause !== undefined || this.#resendAt > tick) return false;
    // Allows one more round trip before the next resend, because the checks in flight will still report the request as missing.
    this.#resendAt = tick + this.#resendTicks + roundTripTicks;
    this.#resendTicks = Math.min(this.#resendTicks * 2, resendTicksMax);
    return true;
  }

  pause(clock: Clock, delayMs: number, onEnd: () => void): void {
    this.#cancelPause = clock.after(delayMs, onEnd);
  }

  /** Ends the pause of the request, if it has one. */
  endPause(tick: number): void {
    if (this.#cancelPause === undefined) return;
    this.#cancelPause();
    this.#cancelPause = undefined;
    // A check from the pause may still report the request as missing. That report must not cause a resend: with two copies, a failure of one would
    // not prove that the append has had no effect.
    this.#resendAt = Math.max(this.#resendAt, tick + 1);
  }

  #headOf(floor: number, stamp: number): Head {
    if (this.#head?.id === this.id && Math.abs(stamp - this.#head.stamp) < sameStampMs) return this.#head;
    this.#head = { id: this.id, floor, stamp };
    return this.#head;
  }

  /**
   * A resend to the same member does not count, because the member runs the request only once. If it counted, a definite failure after a resend during
   * a long transfer would be reported with an unknown effect.
   */
  #countCopy(member: NodeId, stamp: number): void {
    const counted = this.#counted;
    if (counted?.member === member && counted.id === this.id && Math.abs(stamp - counted.stamp) < sameCopyMs) return;
    this.#copies += 1;
    this.#counted = { member, id: this.id, stamp };
  }
}
