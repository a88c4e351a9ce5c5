import type { Clock, Commit, CommunicatorTrouble, NodeId, RetryPolicy } from '@paxakos/core/contracts';
import { AbortedError, isPaxakosError } from '@paxakos/core/contracts';
import { indefinitely, realTime, TimeLimit, whenAborted } from '@paxakos/core/plugin-kit';
import { LeaseTableFullError, LeaseTimeoutError } from '@paxakos/errors';
import type { Lease } from '../lease.ts';
import type { TakeLeaseOptions } from '../leaser-options.ts';
import { batchEntry, type LeaseBatchEntry } from '../table/lease-batch.ts';
import type { ClaimRequest, LeaseEntry } from '../table/lease-entry.ts';
import { isPermanent, unansweredError } from './claim-failures.ts';
import { ClaimQueue } from './claim-queue.ts';
import { type LeaseEnd, leaseEnds, leasesText, lossTrouble } from './lease-end.ts';
import { type HandleSession, type LeaseCaller, LeaseHandle } from './lease-handle.ts';
import type { MajorityWatch } from './majority-watch.ts';
import type { OwnEntry } from './own-entry.ts';
import { ReleaseQueue } from './release-queue.ts';
import { type Lag, SessionStall } from './session-stall.ts';
import { SessionValidity } from './session-validity.ts';
import type { SessionView } from './session-view.ts';

/** The parts of the node that a session keeper uses. */
export interface SessionKeeperParts {
  readonly clock: Clock;
  readonly holder: NodeId;
  readonly driftMax: number;
  readonly majority: MajorityWatch;
  readonly lag: Lag;
  /** Returns an id that no other entry, claim or session has. */
  nextId(this: void): string;
  /** Returns the current table, or `undefined` if the node has no state. */
  table(this: void): SessionView | undefined;
  append(
    this: void,
    entry: LeaseEntry | LeaseBatchEntry,
    options: { readonly retry: RetryPolicy; readonly signal: AbortSignal },
  ): Promise<Commit<unknown>>;
  /** Returns true if this process may append `lease/batch` entries, because all members can apply them. */
  isBatching(this: void): boolean;
  /** Returns true once the node is stopping, and all grace periods have ended. From then on, no call gets a lease. */
  isStopping(this: void): boolean;
  /** Returns true if `PAXAKOS_EXILED` only means that this node has not been added yet. */
  mayBeAdded?(this: void): boolean;
  /** Returns true if the claim that holds this lease is being removed, because its process is gone. */
  isFreeing?(this: void, name: string): boolean;
  reportTrouble(this: void, trouble: CommunicatorTrouble): void;
  /** Called when the session has no holding or waiting claims left. */
  onEnd(this: void, keeper: SessionKeeper): void;
}

/** If a renewal has had no answer for this many milliseconds, this process's view of the lease table may be outdated. */
const unansweredMsMax = 1_000;
/** The maximum number of renewals in flight, at the usual interval. There can be two, so that a slow append does not delay the next one. */
const renewalsMax = 2;

/**
 * Maintains one lease session. The keeper makes all of this node's claims that share a duration, and renews them with a single entry every
 * `durationMs / 3` milliseconds, or more often if the cluster is slow.
 *
 * Only one entry that makes claims is in flight at a time. Calls that arrive in the meantime share the next entry. So the claims are made in the
 * order of the calls, even if appends fail, and many calls need only a few entries. A batch also carries the releases that are queued when it is
 * sent. Other releases do not wait for that batch.
 *
 * The owner calls `take` for each new claim, `onOwnEntry` for each applied entry of this session, and `onChange` for each claim that an entry has
 * changed. Invariant: a lease is held only while the table lists its claim with a token, and the session has not expired on this process's clocks.
 */
export class SessionKeeper implements HandleSession {
  readonly session: string;
  readonly durationMs: number;
  readonly #parts: SessionKeeperParts;
  readonly #retry: RetryPolicy;
  readonly #validity: SessionValidity;
  readonly #stall: SessionStall;
  /** The holding and waiting claims, keyed by id, in call order. */
  readonly #handles = new Map<string, LeaseHandle>();
  /** The ids of the expired claims that stay in the table until their holders release them. See `LeaseCaller.keepsExpiredClaim`. */
  readonly #kept = new Set<string>();
  /** The ids of the claims whose holders had not finished at `close`. The session must not be ended while it has one. */
  readonly #unfinished = new Set<string>();
  #onFinished: (() => void) | undefined;
  readonly #queue = new ClaimQueue();
  readonly #releases: ReleaseQueue;
  /** The id of the in-flight entry that makes claims. */
  #taking: string | undefined;
  /** The most recent renewals. Each has a controller that can abort its append, until that append has ended. */
  readonly #renewals: { controller: AbortController | undefined }[] = [];
  #isFlushDue = false;
  #isOver = false;
  /** True if the session was renewed and has not expired. Otherwise, none of its claims counts as held. */
  #isValid = false;
  #cancelRenewal = (): void => {};
  #cancelExpiry = (): void => {};
  /** The error of the last attempt to append, unless a renewal has succeeded since. */
  #lastError: unknown;
  /** The time of the last call of `#releaseUnused`, which releases claims that a failed release has left in the table. */
  #sweptAt: number;

  constructor(parts: SessionKeeperParts, durationMs: number, session: string = parts.nextId()) {
    this.#parts = parts;
    this.durationMs = durationMs;
    this.session = session;
    this.#sweptAt = parts.clock.now();
    const retry = indefinitely({ maxMs: durationMs / 10 });
    this.#retry = (attempt) => {
      const { code } = attempt.error;
      const awaitsAddition = code === 'PAXAKOS_EXILED' && parts.mayBeAdded?.() === true;
      if (code === 'PAXAKOS_NO_QUORUM' || awaitsAddition) this.#lastError = attempt.error;
      // If the append queue is full, retry after a random delay. With a fixed delay, the queue could always admit the renewal and refuse the release
      // after it, and the lease would never end.
      return code === 'PAXAKOS_OVERLOADED' || awaitsAddition ? (attempt.random() * durationMs) / 10 : retry(attempt);
    };
    this.#validity = new SessionValidity(parts.clock, durationMs * (1 - parts.driftMax));
    this.#stall = new SessionStall(parts.clock, parts.lag);
    const append = (entry: LeaseEntry | LeaseBatchEntry, signal: AbortSignal): Promise<unknown> =>
      parts.append(entry, { retry: this.#retry, signal });
    this.#releases = new ReleaseQueue(parts.clock, durationMs, {
      release: (claims, signal) =>
        append(
          parts.isBatching()
            ? this.#batch(parts.nextId(), claims, [])
            : { id: parts.nextId(), type: 'lease/release', version: 1, claims },
          signal,
        ),
      end: (signal) => append({ id: parts.nextId(), type: 'lease/end', version: 1, session }, signal),
    });
  }

  get holder(): NodeId {
    return this.#parts.holder;
  }

  get clock(): Clock {
    return this.#parts.clock;
  }

  get expiresAt(): number {
    return this.#validity.expiresAt;
  }

  get leftMs(): number {
    return this.#validity.leftMs;
  }

  /** Resolves once the releases so far are committed, or have failed. */
  get released(): Promise<void> {
    return this.#releases.drained;
  }

  /** The leases that are held now. */
  get held(): readonly Lease[] {
    return [...this.#handles.values()].filter(({ isHeld }) => isHeld);
  }

  /**
   * Makes a claim, and resolves once it holds its leases. If `request.queue` is false, the call does not wait for other holders, but only until its
   * entry is applied.
   */
  take(request: ClaimRequest, options: TakeLeaseOptions, caller?: LeaseCaller): Promise<Lease> {
    const { waitMs = Number.POSITIVE_INFINITY, signal, graceMs, onGraceEnd, endSignal } = options;
    const { holdMsMax = Number.POSITIVE_INFINITY } = options;
    const { clock, majority } = this.#parts;
    return new Promise((resolve, reject) => {
      const onTimeout = (): void => this.#refuse(handle, this.#timeout(request, waitMs));
      const limitMs = request.queue ? waitMs : this.durationMs;
      const limit = limitMs < Number.POSITIVE_INFINITY ? new TimeLimit(clock, limitMs, onTimeout) : undefined;
      const unwatchMajority = request.queue ? undefined : majority.watch(onTimeout);
      const unwatch = whenAborted(signal, () => this.#refuse(handle, new AbortedError('unknown', signal?.reason)));
      const stop = (): void => {
        limit?.cancel();
        unwatchMajority?.();
        unwatch();
      };
      const call = { resolve, reject, stop, graceMs, onGraceEnd, holdMsMax, endSignal, caller };
      const handle = new LeaseHandle(this, request, call);
      this.#handles.set(request.claim, handle);
      this.#queue.add(handle);
      this.#flushSoon();
    });
  }

  /**
   * Returns the error for a call that timed out. The error blames another holder only if the table shows the claim waiting, and the cluster still
   * answers.
   */
  #timeout({ claim, names }: ClaimRequest, waitMs: number): Error {
    const table = this.#parts.table();
    const found = table?.find(claim);
    const isWaiting = (found !== undefined && found.token === undefined) || table?.revokedOf(this.session)?.has(claim);
    if (
      isWaiting &&
      this.leftMs > 0 &&
      this.#validity.unansweredMs < Math.max(unansweredMsMax, this.#validity.renewalMs * 2)
    )
      return new LeaseTimeoutError(names, waitMs);
    return unansweredError(names, waitMs, this.#lastError);
  }

  /** Calls `#flush` in a microtask, so that all claims and releases of this turn of the event loop share an entry. */
  #flushSoon(): void {
    if (this.#isFlushDue) return;
    this.#isFlushDue = true;
    realTime.queueMicrotask(() => {
      this.#isFlushDue = false;
      this.#flush();
    });
  }

  /** Sends the queued claims and releases, or ends the session if it has no claim left. */
  #flush(): void {
    if (this.#handles.size > 0) {
      this.#sendClaims();
      this.#releases.send();
      return;
    }
    if (!this.#isOver) {
      this.#isOver = true;
      this.#stall.end();
      this.#cancelRenewal();
      this.#cancelExpiry();
      for (const { controller } of this.#renewals) controller?.abort();
      this.#parts.onEnd(this);
    }
    if (this.#kept.size + this.#unfinished.size > 0) this.#releases.send();
    else this.#releases.endSession();
  }

  #sendClaims(): void {
    if (this.#queue.size === 0 || this.#taking !== undefined) return;
    if (this.#stall.isOn) return this.#renewals.length === 0 ? this.#probe() : undefined;
    const claims = this.#queue.next(this.#handles.values());
    const { durationMs, holder, session } = this;
    const id = this.#parts.nextId();
    const isBatch = this.#parts.isBatching();
    this.#taking = id;
    const onFailed = (error: unknown): void => {
      if (this.#taking !== id) return;
      this.#taking = undefined;
      // The batch has failed because a member is no longer known to read batches. `renew` sends the claims again in version 1.
      if (isBatch && !this.#parts.isBatching()) return this.renew();
      if (!isPermanent(error)) return;
      const handle = this.#handles.get(claims[0]?.claim ?? '');
      if (claims.length > 1) this.#queue.separate();
      else if (handle !== undefined) this.#refuse(handle, error);
      // Renew now. Sending the refused entry has postponed the next renewal, although that entry has renewed nothing.
      this.renew();
    };
    if (isBatch)
      this.#releases.sendWith((released) => this.#appendRenewal(this.#batch(id, released, claims), onFailed));
    else
      void this.#appendRenewal({ id, type: 'lease/take', version: 1, session, holder, durationMs, claims }, onFailed);
  }

  #batch(id: string, released: readonly string[], claims: readonly ClaimRequest[]): LeaseBatchEntry {
    const { durationMs, holder, session } = this;
    return batchEntry(id, { session, holder, durationMs, released, claims });
  }

  /**
   * Returns an entry that only renews a session. It is never a batch, because the type `lease/extend` shows that no claim changes, so the entry wakes
   * no watcher.
   */
  #extension(session: string): LeaseEntry {
    return { id: this.#parts.nextId(), type: 'lease/extend', version: 1, session };
  }

  readonly #onExtensionFailed = (error: unknown): void => {
    if (isPermanent(error)) this.refuseAll(error);
  };

  /**
   * Measures whether a renewal would be answered in time, by extending a session that does not exist. That takes as long as a renewal, but keeps no
   * claim alive.
   */
  #probe(): void {
    const dueAt = this.clock.now() + this.durationMs * (1 - this.#parts.driftMax);
    void this.#append(this.#extension(this.#parts.nextId()), this.#onExtensionFailed, () => {
      if (!this.#isOver && this.#stall.isOn && this.clock.now() < dueAt && this.#stall.answered()) this.renew();
    });
    const trouble = this.#stall.trouble(this.durationMs, () => leasesText([...this.#handles.values()]));
    if (trouble !== undefined) this.#parts.reportTrouble(trouble);
  }

  #appendRenewal(entry: LeaseEntry | LeaseBatchEntry, onFailed: (error: unknown) => void): Promise<unknown> {
    this.#validity.sending(entry.id);
    this.#stall.sending(entry.id);
    return this.#append(entry, (error) => {
      if (isPermanent(error) || Object(error).effect === 'none') this.#stall.refused(entry.id);
      onFailed(error);
    });
  }

  /**
   * Appends a renewal or a probe, and schedules the next one. Calls `onFailed` if this node cannot append or apply the entry. The result
   * need not be awaited.
   */
  #append(
    entry: LeaseEntry | LeaseBatchEntry,
    onFailed: (error: unknown) => void,
    onApplied?: () => void,
  ): Promise<unknown> {
    this.#cancelRenewal();
    this.#cancelRenewal = this.#parts.clock.after(this.#intervalMs, () => this.renew());
    const controller = new AbortController();
    const renewal: { controller: AbortController | undefined } = { controller };
    const { signal } = controller;
    const committing = this.#parts.append(entry, { retry: this.#retry, signal });
    committing
      .then((commit) => {
        // The append has ended, so drop its controller. Aborting it later would be useless, and would cost more than taking and releasing a lock.
        renewal.controller = undefined;
        return commit.applied();
      })
      .then(onApplied, (error: unknown) => {
        if (signal.aborted || this.#isOver) return;
        this.#lastError = error;
        onFailed(error);
      });
    // Abort old renewals only now that the new one has started. Otherwise, a bid for leadership that an old renewal has begun would be interrupted.
    this.#renewals.push(renewal);
    // The oldest renewals beyond `inFlightMax` are aborted, and on a client, an aborted renewal does not extend the session. So the limit grows if
    // renewals are more frequent, and each renewal still gets the same time.
    const inFlightMax = Math.round((renewalsMax * this.durationMs) / 3 / this.#intervalMs);
    while (this.#renewals.length > inFlightMax) this.#renewals.shift()?.controller?.abort();
    return committing;
  }

  /**
   * The time between renewals, usually `durationMs / 3`. A cluster needs about five writes to replace its leader, and the lease must survive that. So
   * if writes are slow, the interval shrinks, down to `durationMs / 9`.
   */
  get #intervalMs(): number {
    const { durationMs } = this;
    return Math.min(durationMs / 3, Math.max(durationMs / 9, durationMs / 2 - this.#validity.renewalMs * 5));
  }

  /** Renews the session. Also resends any claims that are not in the table yet, because their entry may be too old. */
  renew(): void {
    this.checkExpiry();
    if (this.#handles.size === 0) return;
    if (!this.#isValid) this.#stall.suspect();
    if (!this.#stall.isOn) this.#taking = undefined;
    if (this.#stall.isOn) this.#probe();
    else if (this.#queue.size > 0) this.#sendClaims();
    else void this.#appendRenewal(this.#extension(this.session), this.#onExtensionFailed);
    this.#releaseUnused();
    this.#releases.send();
  }

  /** Called when the node has applied an entry that renews this session. `results` has one item for each of its `claims`. */
  onOwnEntry({ id, claims, results }: OwnEntry, table: SessionView): void {
    this.checkExpiry();
    // A malformed entry has no results. It does not renew the session in the table, so it must not extend the leases.
    const isIgnored = results.length < claims.length;
    const isRenewal = !isIgnored && this.#validity.applied(id);
    if (isRenewal) this.#lastError = undefined;
    const isInTime = isRenewal && this.leftMs > 0;
    const hasStalled = isInTime && this.#stall.answered();
    if (isInTime && !this.#isValid) {
      this.#isValid = true;
      this.#watchExpiry();
      this.#compare(table);
    }
    if (claims.length > 0) this.#onTaken({ id, claims, results }, table);
    if (hasStalled) this.renew();
  }

  #onTaken({ id, claims, results }: OwnEntry, table: SessionView): void {
    if (this.#taking === id) this.#taking = undefined;
    const unused: string[] = [];
    for (const [index, { claim, names }] of claims.entries()) {
      const handle = this.#handles.get(claim);
      const found = table.find(claim);
      // The caller has given up in the meantime.
      if (handle === undefined && found !== undefined) unused.push(claim);
      if (handle === undefined) continue;
      if (found !== undefined) this.onChange(claim, table);
      // The entry has added the claim, but the table no longer lists it: on a client, `table` can be newer than the entry. Do not refuse the
      // caller. Its request stays queued in this process, and is sent again.
      else if (typeof results[index] === 'object' || typeof results[index] === 'number') continue;
      else if (results[index] === 'full') this.#refuse(handle, new LeaseTableFullError(names));
      else if (!names.some((name) => this.#parts.isFreeing?.(name)))
        this.#refuse(handle, new LeaseTimeoutError(names, 0));
    }
    if (unused.length > 0) void this.#release(unused);
    // `renew` releases unused claims, but each new claim postpones `renew`. So release them here too. Otherwise, a busy session would keep a claim
    // forever if its release has failed.
    if (this.#handles.size > 0 && this.clock.now() >= this.#sweptAt + this.durationMs / 3) this.#releaseUnused();
    this.#flush();
  }

  /** Called when a claim of this session may have changed. */
  onChange(claim: string, table: SessionView): void {
    const handle = this.#handles.get(claim);
    if (handle === undefined) return;
    const found = table.find(claim);
    const isRevoked = table.revokedOf(this.session)?.has(claim) === true;
    if (found !== undefined || isRevoked) this.#queue.delete(handle);
    if (isRevoked) {
      // `cutShort` ends the lease only if it is held. A call that still waits queues again once its revoked claim has expired. That call sends no
      // release, because a late release could remove its new claim.
      this.cutShort(handle, leaseEnds.revoked);
    } else if (handle.phase === 'held' && found?.token !== handle.token) {
      this.#lose(table.session(this.session) === undefined ? this.holding : [handle], leaseEnds.cleared);
    } else if (found === undefined) {
      if (this.#queue.has(handle)) return;
      // The claim was cleared while it waited, so it is queued again.
      this.#queue.addAgain(handle);
      this.#flushSoon();
    } else if (handle.phase === 'waiting' && found.token !== undefined) {
      this.checkExpiry();
      // If the session has expired, the claim holds its leases only after the next renewal.
      if (this.#isValid && !this.#parts.isStopping()) handle.grant(found.token);
    }
  }

  cutShort(handle: LeaseHandle, end: LeaseEnd): void {
    if (!handle.isHeld) return;
    handle.takeAway(end);
    this.#parts.reportTrouble(lossTrouble([handle], end));
  }

  /** Compares all claims with the table, for example after entries were skipped. */
  #compare(table: SessionView): void {
    for (const claim of this.#handles.keys()) this.onChange(claim, table);
  }

  /** Called after a snapshot has been installed. The node may have skipped entries that affect this session. */
  onInstall(table: SessionView): void {
    this.checkExpiry();
    this.#compare(table);
    this.renew();
  }

  /** Called when the node has lost its state. */
  onEject(reason: unknown): void {
    this.#lose(this.holding, { ...leaseEnds.ejected, cause: reason });
    this.#isValid = false;
    this.#validity.forget();
  }

  /** Rejects all waiting calls, except those for which `spares` returns true, and withdraws their claims. */
  refuseAll(error: unknown, spares?: (caller: LeaseCaller | undefined) => boolean): void {
    for (const handle of this.#handles.values()) if (!spares?.(handle.caller)) this.#refuse(handle, error);
  }

  /**
   * Ends all leases and all waiting calls, because the node is stopping or has failed. Calls `onFinished` once each holder has released its lease.
   * Only then may the session be ended. Otherwise it must expire, because a holder may still be working (H26).
   */
  close(end: LeaseEnd, error: unknown, onFinished?: () => void): void {
    this.#onFinished = onFinished;
    for (const { request } of this.holding) this.#unfinished.add(request.claim);
    if (this.#unfinished.size === 0) onFinished?.();
    const waiting = [...this.#handles.values()].filter(({ phase }) => phase === 'waiting');
    this.#lose(this.holding, end);
    for (const handle of waiting) {
      handle.refuse(error);
      this.#forget(handle);
    }
    this.#flush();
  }

  checkExpiry(): void {
    if (!this.#isValid || this.leftMs > 0) return;
    this.#isValid = false;
    const expired = this.holding;
    const end = isPaxakosError(this.#lastError, 'PAXAKOS_EXILED') ? leaseEnds.removed : leaseEnds.expired;
    for (const { caller, request } of expired) if (caller?.keepsExpiredClaim) this.#kept.add(request.claim);
    const unused = expired.map(({ request }) => request.claim).filter((claim) => !this.#kept.has(claim));
    this.#lose(expired, { ...end, cause: this.#lastError });
    if (unused.length > 0) void this.#release(unused);
  }

  /** Checks the clock when the session is due to expire, unless the session is renewed first. */
  #watchExpiry(): void {
    this.#cancelExpiry = this.#parts.clock.after(Math.max(0, this.leftMs), () => {
      this.checkExpiry();
      if (this.#isValid) this.#watchExpiry();
    });
  }

  /** The claims that hold their leases, including those in their grace period. */
  get holding(): readonly LeaseHandle[] {
    return [...this.#handles.values()].filter(({ phase }) => phase === 'held');
  }

  /** Ends leases that are lost together. Their signals are aborted only after all of them have ended. */
  #lose(handles: readonly LeaseHandle[], end: LeaseEnd): void {
    // Do not report leases that are already in their grace period: their holders know that they have ended.
    const lost = end.reason === 'lost' ? handles.filter(({ hasEnded }) => !hasEnded) : [];
    for (const handle of handles) handle.lose(end);
    for (const handle of handles) this.#forget(handle);
    for (const handle of handles) handle.reportLoss();
    if (lost.length > 0) this.#parts.reportTrouble(lossTrouble(lost, end));
  }

  /** Ends a waiting call with an error, and withdraws its claim. */
  #refuse(handle: LeaseHandle, error: unknown): void {
    if (handle.phase !== 'waiting') return;
    const isInTable = !this.#queue.has(handle);
    handle.refuse(error);
    this.#forget(handle);
    // A claim whose entry is still in flight must be released now only if the session ends with it. Otherwise, `#onTaken` releases the claim once it
    // reaches the table.
    const isInFlight = this.#taking !== undefined && this.#handles.size === 0;
    if (isInTable || isInFlight) void this.#release([handle.request.claim]);
  }

  /** Stops renewing the session, but leaves its claims in the table. */
  abandon(): void {
    this.#lose(this.holding, leaseEnds.released);
    this.#flush();
  }

  onReleased(handle: LeaseHandle): Promise<void> {
    this.#forget(handle);
    return this.#release([handle.request.claim]);
  }

  onReleasedLate({ request }: LeaseHandle): void {
    if (this.#kept.delete(request.claim)) void this.#release([request.claim]);
    if (this.#unfinished.delete(request.claim) && this.#unfinished.size === 0) this.#onFinished?.();
  }

  #forget(handle: LeaseHandle): void {
    this.#queue.delete(handle);
    if (this.#handles.delete(handle.request.claim) && this.#handles.size === 0) this.#flushSoon();
  }

  /** Releases unused claims that were left behind by a failed release. */
  #releaseUnused(): void {
    this.#sweptAt = this.clock.now();
    const claims = this.#parts.table()?.claimsOf(this.session) ?? new Set();
    if (claims.size <= this.#handles.size - this.#queue.size) return;
    const unused = [...claims].filter((claim) => !this.#handles.has(claim) && !this.#kept.has(claim));
    if (unused.length > 0) void this.#release(unused);
  }

  /** Removes claims from the table. Stops trying after the duration of the session. Never rejects. */
  #release(claims: readonly string[]): Promise<void> {
    this.#flushSoon();
    return this.#releases.add(claims);
  }
}
