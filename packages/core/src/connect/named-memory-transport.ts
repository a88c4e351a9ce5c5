import { type NodeInfo, type Transport, TransportError, type TransportTrouble } from '../contracts/index.ts';
import { type MemoryNetwork, memoryNetwork } from '../memory/index.ts';

/** The networks by name. They are never deleted, so that a name always stands for the same network. */
const networks = new Map<string, MemoryNetwork>();
/** The receivers of the open transports in each network, by cluster and id. */
const receivers = new WeakMap<MemoryNetwork, Map<string, Set<(frame: Uint8Array) => void>>>();

/** Creates a transport in the in-memory network with this name. The transport gets the id of the node that opens it. */
export function namedMemoryTransport(name: string): Transport {
  const network = networks.getOrInsertComputed(name, () => memoryNetwork());
  return new NamedMemoryTransport(network, `memory:${name}`);
}

class NamedMemoryTransport implements Transport {
  readonly isInMemory = true;
  readonly busName: string;
  readonly #network: MemoryNetwork;
  #transport: Transport | undefined;
  #listener: ((trouble: TransportTrouble) => void) | undefined;
  #isClosed = false;
  #leave: (() => void) | undefined;

  constructor(network: MemoryNetwork, busName: string) {
    this.busName = busName;
    this.#network = network;
  }

  unopened(): Transport {
    return new NamedMemoryTransport(this.#network, this.busName);
  }

  get frameBytesMax(): number {
    return this.#transport?.frameBytesMax ?? 0;
  }

  async open(self: NodeInfo, deliver: (frame: Uint8Array) => void, cluster: string): Promise<void> {
    if (this.#transport !== undefined || this.#isClosed) {
      throw new TransportError('this transport has already been opened or closed: create a new one');
    }
    const transport = this.#network.transport(self.id);
    this.#transport = transport;
    transport.onTrouble?.((trouble) => this.#listener?.(trouble));
    const byName = receivers.getOrInsertComputed(this.#network, () => new Map());
    const name = JSON.stringify([cluster, self.id]);
    const twins = byName.getOrInsertComputed(name, () => new Set());
    twins.add(deliver);
    this.#leave = () => {
      if (twins.delete(deliver) && twins.size === 0) byName.delete(name);
    };
    // If two transports are open under one node id, both receive the frames for that id, as they would on a broker. So the later node can learn
    // that its id is taken, and stop.
    const deliverToAll = (frame: Uint8Array): void => {
      for (const each of twins) each(frame);
    };
    await transport.open(self, deliverToAll, cluster);
  }

  send(receivers: readonly NodeInfo[], frame: Uint8Array): void {
    this.#transport?.send(receivers, frame);
  }

  onTrouble(listener: (trouble: TransportTrouble) => void): void {
    this.#listener = listener;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#leave?.();
    await this.#transport?.close();
  }
}
