import type { AnyLogEntry, AppendFunction, AppendOptions, Commit, DecorationHost } from '@paxakos/core/contracts';
import { LostError } from '@paxakos/core/contracts';
import { whenAborted } from '@paxakos/core/plugin-kit';
import { waitUntil } from './wait-until.ts';

/** Holds back new appends during a transfer. Otherwise, they would take the leadership back. */
export class AppendGate {
  readonly #host: DecorationHost;
  /** The functions that let the held appends continue; `undefined` while the gate is open. */
  #held: Set<() => void> | undefined;
  #inFlight = 0;
  #onEnd: (() => void) | undefined;

  constructor(host: DecorationHost) {
    this.#host = host;
    host.aroundAppend((next) => (entry, options) => this.#append(next, entry, options));
  }

  /** Closes the gate. Resolves once the earlier appends have ended, or after `limitMs`. */
  async close(limitMs: number): Promise<void> {
    this.#held = new Set();
    const subscribe = (check: () => void): (() => void) => {
      this.#onEnd = check;
      return () => {
        this.#onEnd = undefined;
      };
    };
    await waitUntil(this.#host, { isMet: () => this.#inFlight === 0, subscribe, limitMs });
  }

  open(): void {
    const held = this.#held ?? [];
    this.#held = undefined;
    for (const release of held) release();
  }

  async #append(next: AppendFunction, entry: AnyLogEntry, options: AppendOptions): Promise<Commit<unknown>> {
    if (this.#held !== undefined) await this.#hold(this.#held, options);
    this.#inFlight += 1;
    try {
      return await next(entry, options);
    } finally {
      this.#inFlight -= 1;
      this.#onEnd?.();
    }
  }

  /** Waits until the gate opens. If another node leads then, the attempt counts as failed, so that `delegation` sends the entry there. */
  async #hold(held: Set<() => void>, { retry, signal }: AppendOptions): Promise<void> {
    const { clock, node, random } = this.#host;
    const heldAt = clock.now();
    if (signal?.aborted) return;
    await new Promise<void>((resolve) => {
      const release = (): void => {
        held.delete(release);
        unwatch();
        resolve();
      };
      const unwatch = whenAborted(signal, release);
      held.add(release);
    });
    if (node.leader === node.id || retry === undefined || signal?.aborted) return;
    const error = new LostError('none', node.leader);
    if (retry({ attempts: 1, error, elapsedMs: clock.now() - heldAt, random }) === undefined) throw error;
  }
}
