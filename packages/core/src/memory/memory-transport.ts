import type { NodeId, NodeInfo, Transport, TransportTrouble } from '../contracts/index.ts';
import { TransportError } from '../contracts/index.ts';
import type { Deliver, MemoryHub } from './memory-hub.ts';

/** The transport of one node in an in-memory network. */
export class MemoryTransport implements Transport {
  readonly isInMemory = true;
  readonly #hub: MemoryHub;
  readonly #id: NodeId;
  #deliver: Deliver | undefined;
  #cluster = '';
  #isClosed = false;
  #listener: ((trouble: TransportTrouble) => void) | undefined;
  readonly #dropped = new Map<NodeId, number>();

  constructor(hub: MemoryHub, id: NodeId) {
    this.#hub = hub;
    this.#id = id;
  }

  unopened(): Transport {
    return new MemoryTransport(this.#hub, this.#id);
  }

  get frameBytesMax(): number {
    return this.#hub.parts.frameBytesMax;
  }

  async open(self: NodeInfo, deliver: Deliver, cluster: string): Promise<void> {
    if (self.id !== this.#id)
      throw new TransportError(`this is the transport of "${this.#id}", not of "${self.id}": create one for each node`);
    if (this.#isClosed || this.#deliver !== undefined)
      throw new TransportError('this transport was opened before: create a new one');
    // Wraps the callback, so that the hub can distinguish two transports that have the same callback.
    this.#deliver = (frame) => deliver(frame);
    this.#cluster = cluster;
    this.#hub.open(cluster, this.#id, this.#deliver);
  }

  send(receivers: readonly NodeInfo[], frame: Uint8Array): void {
    if (this.#deliver === undefined || this.#isClosed) return;
    for (const { id } of receivers) {
      if (id === this.#id) continue;
      if (frame.length > this.frameBytesMax || !this.#hub.carry(this.#cluster, this.#id, id, frame)) this.#drop(id);
    }
  }

  onTrouble(listener: (trouble: TransportTrouble) => void): void {
    this.#listener = listener;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    if (this.#deliver !== undefined) this.#hub.close(this.#cluster, this.#id, this.#deliver);
  }

  /** Counts a dropped frame. For each receiver, all frames that are dropped in one turn of the event loop are reported together. */
  #drop(receiver: NodeId): void {
    if (this.#dropped.size === 0) this.#hub.parts.defer(() => this.#reportDropped());
    this.#dropped.set(receiver, (this.#dropped.get(receiver) ?? 0) + 1);
  }

  #reportDropped(): void {
    const dropped = [...this.#dropped];
    this.#dropped.clear();
    const reason = 'the frame is too long, or the receiver cannot keep up';
    for (const [peer, count] of dropped) {
      try {
        this.#listener?.({ type: 'dropped', peer, count, reason });
      } catch {
        // A listener that throws must not affect the network.
      }
    }
  }
}
