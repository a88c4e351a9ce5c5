import type { NodeId } from '../../contracts/index.ts';
import { Fifo } from '../../internal/index.ts';
import type { WaitingMessage } from './incoming-block.ts';

interface Barrier {
  /** The `serial` of the newest message that the barrier waits for. */
  readonly serial: number;
  readonly callback: () => void;
}

/**
 * Implements `afterTransfers`: calls a callback once all messages that were arriving from a peer at the time of `add` are delivered or lost.
 * Later messages do not delay the callback.
 */
export class TransferBarriers {
  readonly #arrivingFrom: (peer: NodeId) => readonly WaitingMessage[];
  readonly #barriers = new Map<NodeId, Fifo<Barrier>>();

  constructor(arrivingFrom: (peer: NodeId) => readonly WaitingMessage[]) {
    this.#arrivingFrom = arrivingFrom;
  }

  add(peer: NodeId, callback: () => void): void {
    const serials = this.#serialsOf(peer);
    if (serials.length === 0) return callback();
    this.#barriers
      .getOrInsertComputed(peer, () => new Fifo<Barrier>())
      .push({ serial: Math.max(...serials), callback });
  }

  /** Calls the callbacks that are due. Call it after a message has been delivered or lost. */
  release(): void {
    for (const [peer, barriers] of this.#barriers) {
      const oldest = Math.min(...this.#serialsOf(peer));
      for (let { first } = barriers; first !== undefined && first.serial < oldest; { first } = barriers) {
        barriers.shift();
        first.callback();
      }
      if (barriers.size === 0) this.#barriers.delete(peer);
    }
  }

  clear(): void {
    this.#barriers.clear();
  }

  #serialsOf(peer: NodeId): readonly number[] {
    return this.#arrivingFrom(peer).map(({ serial }) => serial);
  }
}
