import type { NodeId, NodeInfo } from '@paxakos/core/contracts';
import { InvalidError, LostError } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { TransferError } from '@paxakos/errors';
import { AppendGate } from './append-gate.ts';
import type { Successors } from './successors.ts';
import { waitUntil } from './wait-until.ts';

/** Transfers the leadership from this node to another voter. Only one transfer runs at a time. */
export class HandOver {
  readonly #host: InternalHost;
  readonly #successors: Successors;
  readonly #stepMs: () => number;
  readonly #leaseMs: () => number;
  readonly #gate: AppendGate;
  /** Resolves when the current transfer has succeeded or failed; `undefined` between transfers. */
  running: Promise<void> | undefined;

  /** `leaseMs` returns the duration of a master lease, or 0 without master leases. */
  constructor(host: InternalHost, successors: Successors, stepMs: () => number, leaseMs: () => number) {
    this.#leaseMs = leaseMs;
    this.#host = host;
    this.#successors = successors;
    this.#stepMs = stepMs;
    this.#gate = new AppendGate(host);
  }

  /** Transfers the leadership to `to`, or to any voter. `answerMs` is the time within which the successor must be ready. */
  async transfer(to: NodeId | undefined, answerMs: number): Promise<NodeId> {
    const { node } = this.#host;
    const { voters } = this.#successors;
    if (this.running !== undefined) throw new TransferError('another transfer is in progress');
    this.#checkLeading();
    if (to === node.id) return to;
    const candidates = voters.filter(({ id }) => to === undefined || id === to);
    if (to !== undefined && candidates.length === 0)
      throw new InvalidError(
        'transfer',
        to,
        `pass the id of a voter: ${[node, ...voters].map(({ id }) => id).join(', ')}`,
      );
    const transfer = this.#run(candidates, answerMs);
    const end = (): void => {
      this.running = undefined;
    };
    this.running = transfer.then(end, end);
    return await transfer;
  }

  #checkLeading(): void {
    const { id, leader, status } = this.#host.node;
    if (status !== 'leading') throw new LostError('none', leader === id ? undefined : leader);
  }

  async #run(candidates: readonly NodeInfo[], answerMs: number): Promise<NodeId> {
    const { node } = this.#host;
    if (candidates.length === 0) throw new TransferError('there is no other voter');
    // Look for a successor before closing the gate for appends. A dead candidate then delays no append.
    const successor = await this.#successors.find(candidates, answerMs);
    if (successor === undefined) {
      const names = candidates.map(({ id }) => id).join(', ');
      throw new TransferError(
        `no answer from ${names} within ${Math.round(answerMs)} ms: a successor must be running, and must have caught up`,
      );
    }
    try {
      await this.#gate.close(this.#stepMs());
      this.#checkLeading();
      // The successor may have been removed from the voters meanwhile. It would then never bid, and this node would refuse all other candidates until
      // the timeout.
      if (!this.#successors.voters.some(({ id }) => id === successor.id))
        throw new TransferError(`"${successor.id}" is no longer a voter`);
      await this.#appoint(successor);
    } finally {
      this.#gate.open();
    }
    if (node.leader === successor.id) return successor.id;
    if (node.leader !== node.id) throw new TransferError(`"${node.leader}" was elected instead of "${successor.id}"`);
    throw new TransferError(`"${successor.id}" was not elected within ${Math.round(this.#stepMs())} ms`);
  }

  /** Steps down, and waits until another node leads. */
  async #appoint(successor: NodeInfo): Promise<void> {
    const { node, stepDown } = this.#host;
    const limitMs = this.#stepMs() + this.#leaseMs();
    this.#successors.appointed = successor.id;
    // Step down first. Otherwise, a leader with master leases would keep renewing them, and the voters would never elect the successor.
    stepDown();
    await waitUntil(this.#host, {
      isMet: () => node.leader !== node.id,
      subscribe: (check) => node.on('directive', check),
      limitMs,
      request: () => this.#successors.appoint(successor),
    });
    this.#successors.appointed = undefined;
  }
}
