import type { NodeId, Transport } from '../contracts/index.ts';
import { InvalidError } from '../contracts/index.ts';
import { realTime } from '../platform/real-time.ts';
import { checkPlain } from '../plugin-kit/check-names.ts';
import { checkFaults, type LinkFaults, noFaults } from './link-faults.ts';
import { type Link, MemoryHub, type MemoryNetworkOptions } from './memory-hub.ts';
import { MemoryTransport } from './memory-transport.ts';

/** The link from one node to another. */
export interface MemoryLink {
  /** The current faults. */
  readonly faults: Required<LinkFaults>;
  /** Updates the given faults, beginning with the next frame. */
  set(faults: LinkFaults): void;
}

/**
 * A bus within one process. Frames arrive asynchronously, in order and without loss, unless faults are set or a queue is full. The
 * network is deterministic if its clock and its random numbers are. All faults can be changed at any time, and affect the frames
 * that are sent afterwards.
 *
 * Clusters on the same network are separate. A fault for a node id affects the nodes with this id in every cluster.
 */
export interface MemoryNetwork {
  /**
   * Creates a transport for one node. A node needs a new transport after a restart. Frames go to the newest of its open transports.
   */
  transport(id: NodeId): Transport;
  /** Returns the link from one node to another. The opposite direction is a separate link. */
  link(from: NodeId, to: NodeId): MemoryLink;
  /** Sets faults on every link, including links that are created later. */
  setAll(faults: LinkFaults): void;
  /** Cuts both links between two nodes, or all links of one node. To cut a single direction, set `isCut` on its link. */
  cut(a: NodeId, b?: NodeId): void;
  /**
   * Cuts every link between nodes of different groups. The nodes that are in none of these groups form one more group. Replaces an
   * earlier partition.
   */
  partition(...groups: readonly (readonly NodeId[])[]): void;
  /** Undoes every cut and every partition. Other faults remain. */
  heal(): void;
  /** Holds back all frames for a node, as if its process were suspended. Frames that do not fit into the queue are dropped. */
  pause(id: NodeId): void;
  /** Delivers the frames that were held back. From now on, frames arrive normally. */
  resume(id: NodeId): void;
  /** Returns the number of frames that are on their way to a node. */
  queuedFrames(id: NodeId): number;
}

/**
 * Creates an in-memory network for tests, for simulations, and for nodes that share a process.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if a limit is not a positive integer.
 * @example
 * ```ts
 * const network = memoryNetwork();
 * const transport = network.transport('a');
 * ```
 */
export function memoryNetwork(options: MemoryNetworkOptions = {}): MemoryNetwork {
  checkPlain('memoryNetwork', options);
  return new FaultyNetwork(options);
}

class FaultyNetwork implements MemoryNetwork {
  readonly #hub: MemoryHub;
  readonly #has: { readonly clock: boolean; readonly random: boolean };
  readonly #links = new Map<NodeId, Map<NodeId, Link>>();
  #common: Required<LinkFaults> = noFaults;
  readonly #isolated = new Set<NodeId>();
  #groups: ReadonlyMap<NodeId, number> | undefined;

  constructor(options: MemoryNetworkOptions) {
    const { clock, random, frameBytesMax = 1 << 20, queuedFramesMax = 65_536, queuedBytesMax = 1 << 26 } = options;
    for (const [name, limit] of Object.entries({ frameBytesMax, queuedFramesMax, queuedBytesMax })) {
      if (!Number.isSafeInteger(limit) || limit < 1) throw new InvalidError(name, limit, 'pass a positive integer');
    }
    this.#has = { clock: clock !== undefined, random: random !== undefined };
    this.#hub = new MemoryHub({
      frameBytesMax,
      queuedFramesMax,
      queuedBytesMax,
      scribbles: options.scribbles ?? false,
      defer: options.defer ?? realTime.queueMicrotask,
      clock,
      random: random ?? (() => 0.5),
      linkOf: (from, to) => this.#unlessCut(from, to),
    });
  }

  transport(id: NodeId): Transport {
    return new MemoryTransport(this.#hub, id);
  }

  link(from: NodeId, to: NodeId): MemoryLink {
    const link = this.#linkOf(from, to);
    const has = this.#has;
    return {
      get faults() {
        return link.faults;
      },
      set(faults) {
        checkFaults(faults, has);
        link.faults = { ...link.faults, ...faults };
      },
    };
  }

  setAll(faults: LinkFaults): void {
    checkFaults(faults, this.#has);
    this.#common = { ...this.#common, ...faults };
    for (const links of this.#links.values()) {
      for (const link of links.values()) link.faults = { ...link.faults, ...faults };
    }
  }

  cut(a: NodeId, b?: NodeId): void {
    if (b === undefined) {
      this.#isolated.add(a);
      return;
    }
    this.link(a, b).set({ isCut: true });
    this.link(b, a).set({ isCut: true });
  }

  partition(...groups: readonly (readonly NodeId[])[]): void {
    this.#groups = new Map(groups.flatMap((members, group) => members.map((id) => [id, group] as const)));
  }

  heal(): void {
    this.#isolated.clear();
    this.#groups = undefined;
    this.setAll({ isCut: false });
  }

  pause(id: NodeId): void {
    this.#hub.pause(id);
  }

  resume(id: NodeId): void {
    this.#hub.resume(id);
  }

  queuedFrames(id: NodeId): number {
    return this.#hub.queuedFrames(id);
  }

  #linkOf(from: NodeId, to: NodeId): Link {
    const links = this.#links.getOrInsertComputed(from, () => new Map());
    return links.getOrInsertComputed(to, () => ({ faults: this.#common, carriedAt: 0 }));
  }

  #unlessCut(from: NodeId, to: NodeId): Link | undefined {
    const link = this.#linkOf(from, to);
    const isApart = this.#groups?.get(from) !== this.#groups?.get(to);
    return link.faults.isCut || isApart || this.#isolated.has(from) || this.#isolated.has(to) ? undefined : link;
  }
}
