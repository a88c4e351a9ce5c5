import type { InternalHost } from '@paxakos/core/internal';
import { majorityOf } from '@paxakos/core/plugin-kit';

/** The first pause and the longest one, in milliseconds. */
const firstMs = 1_000;
const pauseMsMax = 300_000;

/**
 * Delays the next fetch while `verify` discards each fetched state, because a further snapshot would probably differ too. The pause doubles with each
 * such state. It does not apply while the other voters are no majority, because the cluster then needs this node.
 */
export class FetchBackoff {
  readonly #host: InternalHost;
  #until = Number.NEGATIVE_INFINITY;

  constructor(host: InternalHost) {
    this.#host = host;
  }

  /** Called with the reason of each `eject` event. Only a `DivergedError` has the field `wrongCopies`. */
  noteEject(reason: unknown): void {
    const { wrongCopies = 0 } = Object(reason) as { readonly wrongCopies?: number };
    if (wrongCopies > 0) this.#until = this.#host.clock.now() + Math.min(firstMs * 2 ** (wrongCopies - 1), pauseMsMax);
    else this.end();
  }

  end(): void {
    this.#until = Number.NEGATIVE_INFINITY;
  }

  get isActive(): boolean {
    return this.#host.clock.now() < this.#until;
  }

  /** Resolves to true if the other voters that answer are a majority. */
  async isDispensable(): Promise<boolean> {
    const { node } = this.#host;
    const { members } = await node.health();
    const voters = node.members.all.filter(({ votes }) => votes !== false).map(({ id }) => id);
    const answering = members.filter(({ hasAnswered, id }) => hasAnswered && voters.includes(id));
    return answering.length >= majorityOf(voters.length);
  }
}
