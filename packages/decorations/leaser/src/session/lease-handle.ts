import type { Clock, NodeId } from '@paxakos/core/contracts';
import { whenAborted } from '@paxakos/core/plugin-kit';
import { LeaseLostError } from '@paxakos/errors';
import type { Lease } from '../lease.ts';
import type { ClaimRequest } from '../table/lease-entry.ts';
import { type LeaseEnd, leaseEnds } from './lease-end.ts';

/** The part of a `SessionKeeper` that a lease uses. */
export interface HandleSession {
  readonly holder: NodeId;
  readonly clock: Clock;
  readonly durationMs: number;
  /** The end of the session, in milliseconds on the node's clock. */
  readonly expiresAt: number;
  readonly leftMs: number;
  /** Ends all leases of the session if it has expired. A timer does this, too, but may be late. */
  checkExpiry(): void;
  /** Ends a lease that was revoked or held for too long: starts its grace period, and reports the loss. */
  cutShort(handle: LeaseHandle, end: LeaseEnd): void;
  /** Called once the holder has given up the lease. Resolves when the claim is removed, or when that has taken too long. */
  onReleased(handle: LeaseHandle): Promise<void>;
  /** Called instead if the lease had already ended. */
  onReleasedLate(handle: LeaseHandle): void;
}

/**
 * Describes the code that calls `takeLease`. While a node stops, it refuses new calls, except those from code that still holds a lease in its grace
 * period.
 */
export interface LeaseCaller {
  /** The leases under which the calling code runs. */
  readonly within: readonly Lease[];
  /** Returns true if the `takeLease` calls of this lease's holder can be recognised, because they list the lease in `within`. */
  isTraced(lease: Lease): boolean;
  /** The call that the application has made, such as `using`. A refusal names it instead of `takeLease`. */
  readonly call?: string;
  /** If a library takes the lease for the application: what the lease stands for, such as `the term in the election "x"`. Messages name it instead. */
  readonly purpose?: string | undefined;
  /**
   * If true, the claim of an expired lease stays in the table until `release` is called, or until a member clears it. So the holder can take a shared
   * lease again without a gap.
   */
  readonly keepsExpiredClaim?: boolean;
  /** True for the lease under which a job or a tick runs. A stop or `endSignal` aborts its signal at the end of `graceMs`, and not at the beginning. */
  readonly isRun?: boolean;
}

/** A call to `takeLease`. */
export interface TakeLeaseCall {
  readonly caller: LeaseCaller | undefined;
  readonly graceMs: number | undefined;
  readonly onGraceEnd: ((lease: Lease) => void) | undefined;
  readonly holdMsMax: number;
  readonly endSignal: AbortSignal | undefined;
  resolve(lease: Lease): void;
  reject(error: unknown): void;
  /** Cancels the timer of the call, and removes its listeners. */
  stop(): void;
}

/** The time between the call of `onGraceEnd` and the end of the wait for the holder, in milliseconds. The holder can use it for a last write. */
export const lastWriteMs: number = 2_000;
/** A stop waits this many milliseconds for the release of a lease that has no `graceMs`. */
const stopGraceMs = 2_000;

/**
 * One claim of this node, from the call to `takeLease` until the lease has ended.
 *
 * The phase goes from `waiting` to `held` (`grant`) to `over` (`release` or `lose`), or from `waiting` to `over` (`refuse`). `windDown` starts a
 * grace period: the holder sees the lease as ended, but the claim is still renewed. A run sees that end only once the period is over. Invariant:
 * once `isHeld` has changed from true to false, it stays false.
 */
export class LeaseHandle implements Lease {
  readonly request: ClaimRequest;
  /** Set when the grace period starts: the time on the node's clock at which that period ends. */
  graceEndsAt: number | undefined;
  readonly #session: HandleSession;
  readonly #call: TakeLeaseCall;
  /** The abort controller and the error are created lazily, because they cost more than taking and releasing a lock. */
  #lost: AbortController | undefined;
  #error: LeaseLostError | undefined;
  #phase: 'waiting' | 'held' | 'over' = 'waiting';
  #token = 0;
  /** The reason why the holder must no longer use the lease. During the grace period, its phase is still `'held'`. */
  #end: LeaseEnd | undefined;
  /** The value of `expiresAt` at the moment when the lease ended. */
  #expiredAt: number | undefined;
  #released: Promise<void> | undefined;
  #woundDown: Promise<void> | undefined;
  #onOver: (() => void) | undefined;
  #over: PromiseWithResolvers<void> | undefined;
  #unwatch: (() => void) | undefined;
  #cancelLimit: (() => void) | undefined;

  constructor(session: HandleSession, request: ClaimRequest, call: TakeLeaseCall) {
    this.#session = session;
    this.request = request;
    this.#call = call;
  }

  get name(): string {
    return this.names[0] as string;
  }

  get names(): readonly string[] {
    return this.request.names;
  }

  get token(): number {
    return this.#token;
  }

  get holder(): NodeId {
    return this.#session.holder;
  }

  get value(): unknown {
    return this.request.value;
  }

  get signal(): AbortSignal {
    this.#session.checkExpiry();
    this.#lost ??= new AbortController();
    this.reportLoss();
    return this.#lost.signal;
  }

  get isHeld(): boolean {
    this.#session.checkExpiry();
    return this.#phase === 'held' && this.#end === undefined;
  }

  get expiresAt(): number {
    return this.#expiredAt ?? this.#session.expiresAt;
  }

  get remainingMs(): number {
    return this.isHeld ? Math.max(0, this.#session.leftMs) : 0;
  }

  /** The phase, without checking the clock. */
  get phase(): 'waiting' | 'held' | 'over' {
    return this.#phase;
  }

  /** True if the holder has been told that the lease has ended. Does not check the clock. */
  get hasEnded(): boolean {
    return this.#end !== undefined;
  }

  get graceMs(): number {
    return this.#call.graceMs ?? 0;
  }

  get hasGrace(): boolean {
    return this.graceMs > 0 || this.#call.onGraceEnd !== undefined;
  }

  get isRun(): boolean {
    return this.caller?.isRun === true && this.hasGrace;
  }

  /** Resolves once the lease is released or lost. */
  get over(): Promise<void> {
    this.#over ??= Promise.withResolvers();
    if (this.#phase === 'over') this.#over.resolve();
    return this.#over.promise;
  }

  get caller(): LeaseCaller | undefined {
    return this.#call.caller;
  }

  // `check` and `release` are arrow functions, so that they still work if a caller destructures the lease.
  readonly check = (): void => {
    if (!this.isHeld) throw this.#errorOfEnd();
  };

  readonly release = (options?: { readonly signal?: AbortSignal }): Promise<void> => {
    if (this.#released === undefined) {
      this.#session.checkExpiry();
      const wasHeld = this.#phase === 'held';
      this.lose(leaseEnds.released);
      this.#released = wasHeld ? this.#session.onReleased(this) : Promise.resolve(this.#session.onReleasedLate(this));
      this.reportLoss();
    }
    const signal = options?.signal;
    return signal instanceof AbortSignal ? untilAborted(this.#released, signal) : this.#released;
  };

  [Symbol.asyncDispose](): Promise<void> {
    return this.release();
  }

  /** Resolves the call, because the claim has acquired its leases. */
  grant(token: number): void {
    this.#phase = 'held';
    this.#token = token;
    this.#call.stop();
    this.#call.resolve(this);
    const { endSignal, holdMsMax } = this.#call;
    if (holdMsMax < Number.POSITIVE_INFINITY)
      this.#cancelLimit = this.#session.clock.after(holdMsMax, () => this.#session.cutShort(this, leaseEnds.overdue));
    if (endSignal === undefined) return;
    // If the call says nothing about a grace period, the abort of `endSignal` is the holder's way to release the lease.
    const late = this.hasGrace || this.#call.graceMs !== undefined ? 'expire' : 'release';
    const end = (): void =>
      void this.#windDown({ ...leaseEnds.withdrawn, cause: endSignal.reason }, this.graceMs, late);
    this.#unwatch = whenAborted(endSignal, end);
    if (endSignal.aborted) end();
  }

  /** Rejects the call if it is waiting. */
  refuse(error: unknown): void {
    if (this.#phase !== 'waiting') return;
    this.#phase = 'over';
    this.#call.stop();
    this.#call.reject(error);
  }

  /** Ends the lease if it is held. Call `reportLoss` once all leases that are lost together have ended. */
  lose(end: LeaseEnd): void {
    if (this.#phase !== 'held') return;
    this.#noteEnd(end);
    this.#phase = 'over';
    this.#unwatch?.();
    this.#cancelLimit?.();
    this.#onOver?.();
    this.#over?.resolve();
  }

  /** Ends the lease for its holder, and releases it after `graceMs` even if the holder goes on. That is the purpose of a revocation. */
  takeAway(end: LeaseEnd): void {
    void this.#windDown(end, this.graceMs, 'release');
  }

  /** Ends the lease for its holder, because the process stops. Resolves once the lease is released or lost, or its grace period is over. */
  windDown(end: LeaseEnd): Promise<void> {
    return this.#windDown(end, this.#call.graceMs ?? stopGraceMs, 'expire');
  }

  /**
   * Ends the lease for its holder, but keeps and renews the claim, so that nobody else gets the lease yet. `late` says what happens if the holder
   * still has the lease after `graceMs`. With `'expire'`, the claim stays for another `durationMs`, as that of a dead process does (H26).
   */
  async #windDown(end: LeaseEnd, graceMs: number, late: 'release' | 'expire'): Promise<void> {
    this.#session.checkExpiry();
    if (this.#phase !== 'held') return;
    const tellHolder = (): void => {
      this.#noteEnd(end);
      this.reportLoss();
    };
    this.graceEndsAt ??= this.#session.clock.now() + graceMs;
    this.#woundDown ??= new Promise((resolve) => {
      const { clock, durationMs } = this.#session;
      const { onGraceEnd } = this.#call;
      const giveUp = (): void => {
        if (late === 'release') return void this.release();
        cancel = clock.after(durationMs, () => void this.release());
        resolve();
      };
      let cancel = clock.after(graceMs, () => {
        if (onGraceEnd === undefined) return giveUp();
        cancel = clock.after(lastWriteMs, giveUp);
        tellHolder();
        onGraceEnd(this);
      });
      this.#onOver = () => {
        cancel();
        resolve();
      };
    });
    if (!this.isRun || late === 'release') tellHolder();
    await this.#woundDown;
  }

  #noteEnd(end: LeaseEnd): void {
    this.#end ??= end;
    this.#expiredAt ??= this.#session.expiresAt;
  }

  #errorOfEnd(): LeaseLostError {
    const { reason, why, cause } = this.#end as LeaseEnd;
    const options = { ...(cause !== undefined && { cause }), subject: this.caller?.purpose };
    this.#error ??= new LeaseLostError(this.names, this.token, why, options, reason);
    return this.#error;
  }

  /** Aborts the signal if the lease has ended. */
  reportLoss(): void {
    if (this.#end !== undefined) this.#lost?.abort(this.#errorOfEnd());
  }
}

function untilAborted(work: Promise<void>, signal: AbortSignal): Promise<void> {
  if (signal.aborted) return Promise.resolve();
  return new Promise((resolve) => {
    const unwatch = whenAborted(signal, resolve);
    void work.then(unwatch).then(resolve);
  });
}
