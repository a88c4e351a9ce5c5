import type { InternalHost } from '@paxakos/core/internal';
import { LeaseError, type LeaseRefusal } from '@paxakos/errors';

/** Renews the leases of a leader with heartbeats, which add nothing to the log. */
export class LeaseRenewal {
  readonly #host: InternalHost;
  readonly #waiting = new Set<() => void>();

  constructor(host: InternalHost) {
    this.#host = host;
    for (const type of ['statusChange', 'activate'] as const) host.onEvent(type, () => this.onAnswer());
  }

  /** Lets each waiting `renew` call check whether it is done. Called when a voter answers, or when this node may have stopped leading. */
  onAnswer(): void {
    for (const look of this.#waiting) look();
  }

  /** Resolves once a majority has answered a heartbeat. Rejects with a `LeaseError` if that takes longer than `ms`. */
  renew(ms: number): Promise<void> {
    const { clock, mandate, node, sendHeartbeat } = this.#host;
    const sentAt = clock.now();
    sendHeartbeat();
    return new Promise((resolve, reject) => {
      const end = (reason?: LeaseRefusal): void => {
        cancel();
        this.#waiting.delete(look);
        if (reason === undefined) resolve();
        else reject(new LeaseError(reason, node.leader));
      };
      const look = (): void => {
        const current = mandate();
        if (current === undefined) end('notLeading');
        else if (current.supportedAt >= sentAt) end();
      };
      const cancel = clock.after(ms, () => end('noMajority'));
      this.#waiting.add(look);
      look();
    });
  }
}
