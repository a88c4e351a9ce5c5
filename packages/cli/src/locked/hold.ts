import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { HoldIdRequest, HoldLine, RenewAnswer } from '@paxakos/admin';
import { reasonOf } from '@paxakos/core/internal';
import type { AdminClient } from '../cluster/admin-client.ts';
import type { CommandError } from '../command-error.ts';
import { machineNow } from './guard.ts';
import type { GuardedCommand } from './guarded-command.ts';

/** A lock that a member has granted. */
export interface Grant {
  readonly id: HoldIdRequest;
  readonly token: number;
  readonly ttlMs: number;
  /** The members that can renew the lock. The first one has granted it. */
  readonly clients: readonly AdminClient[];
  readonly lines: AsyncGenerator<HoldLine>;
}

/** The time for which a release waits for one member, in milliseconds. A lock that is not released expires by itself. */
const releaseMs = 2_000;
const retryMs = 50;

/**
 * Keeps a granted lock alive. It sends each new deadline to the guard: the helper process that ends the user's command before the lock expires. Call
 * `confirm` before the command starts, and `keep` while it runs. Afterwards, call `end` and then `release`. If a member does not answer, the next one
 * in `clients` is tried, round robin.
 *
 * Invariant: `deadline` counts from the time at which a renewal was sent, so it is never later than the lock's expiry in the cluster.
 */
export class Hold {
  readonly #grant: Grant;
  readonly #guarded: GuardedCommand;
  readonly #ended = new AbortController();
  #clientIndex = 0;
  /** The time on `machineNow` until which the lock is valid. */
  deadline = 0;
  /** Set once the lock is known to be lost. */
  lossReason: string | undefined;

  constructor(grant: Grant, guarded: GuardedCommand) {
    this.#grant = grant;
    this.#guarded = guarded;
    // Turn off Node's warning about many listeners. In an outage, up to 64 renewals are in flight, and each listens to this signal.
    setMaxListeners(0, this.#ended.signal);
  }

  /**
   * Renews the lock for the first time, and resolves to true if that succeeds within the time to live. The grant alone does not prove that the lock
   * is still held, because its message may have been delayed for any length of time.
   */
  async confirm(): Promise<boolean> {
    const { ttlMs } = this.#grant;
    const end = machineNow() + ttlMs;
    void this.#follow();
    while (this.deadline <= machineNow() && machineNow() < end && this.lossReason === undefined)
      await this.#attempt(ttlMs / 8);
    return this.deadline > machineNow() && this.lossReason === undefined;
  }

  /** Renews the lock until it is lost, or `end` is called. If no renewal succeeds, the guard ends the command before the deadline. */
  async keep(): Promise<void> {
    for (let isRenewed = true; this.lossReason === undefined && !this.#ended.signal.aborted;) {
      const stepMs = Math.max(retryMs, (this.deadline - machineNow()) / 8);
      if (isRenewed) await this.#pause(stepMs);
      isRenewed = await this.#attempt(Math.max(stepMs, this.#grant.ttlMs / 64));
    }
  }

  end(): void {
    this.#ended.abort();
  }

  /** Releases the lock, trying one member after another. Resolves to false if none has confirmed the release. */
  async release(): Promise<boolean> {
    const { clients, id } = this.#grant;
    for (const end = this.#clientIndex + clients.length; this.#clientIndex < end; this.#clientIndex++)
      if (await this.#client.post('/api/locks/release', { ...id }, releaseMs).catch(() => false)) return true;
    return false;
  }

  get #client(): AdminClient {
    const { clients } = this.#grant;
    return clients[this.#clientIndex % clients.length] as AdminClient;
  }

  #pause(ms: number): Promise<false> {
    return sleep(ms, false as const, { signal: this.#ended.signal }).catch(() => false);
  }

  /** Tries one renewal, and switches to the next member unless it succeeds within `waitMs`. A late answer still extends the deadline. */
  async #attempt(waitMs: number): Promise<boolean> {
    const { signal } = this.#ended;
    const isRenewed = !signal.aborted && (await Promise.race([this.#renew(), this.#pause(waitMs)]));
    if (!isRenewed && !signal.aborted) this.#clientIndex += 1;
    return isRenewed;
  }

  async #renew(): Promise<boolean> {
    const { id, ttlMs } = this.#grant;
    const sentAt = machineNow();
    try {
      const { validMs } = await this.#client.post<RenewAnswer>(
        '/api/locks/renew',
        { ...id },
        ttlMs,
        this.#ended.signal,
      );
      if (sentAt + validMs > this.deadline) {
        this.deadline = sentAt + validMs;
        this.#guarded.send({ type: 'renewed', deadline: this.deadline });
      }
      return validMs > 0 || (await this.#pause(retryMs));
    } catch (error) {
      const { cause, code } = error as CommandError;
      const { code: causeCode, message = '' } = (cause ?? {}) as Partial<NodeJS.ErrnoException>;
      if (code === 'PAXAKOS_LEASE_LOST') this.#lose(message, true);
      if (causeCode === 'ECONNREFUSED' && !id.portable) this.#lose('the member has stopped', false);
      return this.#pause(retryMs);
    }
  }

  async #follow(): Promise<void> {
    let reason = 'the member has ended the hold';
    try {
      for await (const line of this.#grant.lines) {
        if (line.type !== 'error') continue;
        if (line.code === 'PAXAKOS_LEASE_LOST') return this.#lose(line.message, true);
        reason = line.message;
        break;
      }
    } catch (error) {
      reason = `the connection to the member broke (${reasonOf((error as Error).cause ?? error)})`;
    }
    if (!this.#grant.id.portable) this.#lose(reason, false);
  }

  #lose(reason: string, mayLinger: boolean): void {
    if (this.#ended.signal.aborted) return;
    this.lossReason ??= reason;
    this.#guarded.send({ type: 'lost', mayLinger });
  }
}
