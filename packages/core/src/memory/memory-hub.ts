import type { Clock, NodeId, Random } from '../contracts/index.ts';
import { TurnGuard } from '../internal/turn-guard.ts';
import { systemClock } from '../platform/index.ts';
import type { LinkFaults } from './link-faults.ts';

/** The options of an in-memory network. */
export interface MemoryNetworkOptions {
  /**
   * The source of time, required for delays. The network pauses its deliveries now and then, so that the timers of this clock fire even if the
   * nodes never stop sending. Without this option, it pauses for the platform's timers.
   */
  readonly clock?: Clock;
  /** The source of random numbers, required for loss, duplication and jitter. A seeded source makes runs reproducible. */
  readonly random?: Random;
  /**
   * The size of the largest frame, in bytes.
   * @defaultValue 1 MiB
   */
  readonly frameBytesMax?: number;
  /**
   * The number of frames that may be on their way to one node. Further frames are dropped.
   * @defaultValue 65,536
   */
  readonly queuedFramesMax?: number;
  /**
   * The number of bytes that may be on their way to one node. Further frames are dropped.
   * @defaultValue 64 MiB
   */
  readonly queuedBytesMax?: number;
  /**
   * If true, each receiver gets its own copy of a frame, which is overwritten as soon as the receiver returns. Some transports
   * reuse their buffers in this way.
   * @defaultValue `false`
   */
  readonly scribbles?: boolean;
  /**
   * Schedules a delivery.
   * @defaultValue `queueMicrotask`
   */
  readonly defer?: (deliver: () => void) => void;
}

/** The state of the link from one node to another. */
export interface Link {
  faults: Required<LinkFaults>;
  /** The time at which a slow link will have carried all its frames. */
  carriedAt: number;
}

/** The settings of a `MemoryHub`, and the function with which it looks up the link between two nodes. */
export interface MemoryHubParts extends Required<Omit<MemoryNetworkOptions, 'clock'>> {
  readonly clock: Clock | undefined;
  /** Returns `undefined` if the link is cut. */
  readonly linkOf: (from: NodeId, to: NodeId) => Link | undefined;
}

/** Receives the frames for one node. */
export type Deliver = (frame: Uint8Array) => void;

interface Receiver {
  readonly id: NodeId;
  /** Receives the frames for the transport that was opened last; `undefined` while no transport is open. */
  deliver: Deliver | undefined;
  /** The `deliver` functions of earlier transports that are still open. */
  replaced: Deliver[];
  /** The number of frames on their way to the node, including those that are held back while the node is paused. */
  frames: number;
  bytes: number;
  readonly held: Uint8Array[];
}

interface Delivery {
  readonly receiver: Receiver;
  readonly frame: Uint8Array;
}

/** Carries frames between the nodes. */
export class MemoryHub {
  readonly parts: MemoryHubParts;
  /** The receivers, by node id and then by cluster name. */
  readonly #receivers = new Map<NodeId, Map<string, Receiver>>();
  readonly #paused = new Set<NodeId>();
  readonly #deliveries: Delivery[] = [];
  readonly #turns: TurnGuard;

  constructor(parts: MemoryHubParts) {
    this.parts = parts;
    this.#turns = new TurnGuard(parts.clock ?? systemClock, parts.defer);
  }

  /** Registers `deliver` to receive a node's frames, replacing any function registered earlier for the same node and cluster. */
  open(cluster: string, id: NodeId, deliver: Deliver): void {
    const receiver = this.#receiverOf(cluster, id);
    if (receiver.deliver !== undefined) receiver.replaced.push(receiver.deliver);
    receiver.deliver = deliver;
  }

  /** Unregisters `deliver`. If an earlier transport of the node is still open, that transport receives the frames again. */
  close(cluster: string, id: NodeId, deliver: Deliver): void {
    const receiver = this.#receiverOf(cluster, id);
    receiver.replaced = receiver.replaced.filter((other) => other !== deliver);
    if (receiver.deliver !== deliver) return;
    receiver.deliver = receiver.replaced.pop();
    for (const frame of receiver.held.splice(0)) this.#forget({ receiver, frame });
  }

  /** Sends a frame along a link, subject to its faults. Returns false if the queue of the receiver is full. */
  carry(cluster: string, from: NodeId, to: NodeId, frame: Uint8Array): boolean {
    const receiver = this.#receivers.get(to)?.get(cluster);
    const { linkOf, random } = this.parts;
    const link = receiver?.deliver && linkOf(from, to);
    if (receiver === undefined || link === undefined) return true;
    const { loss, duplication, delayMs, jitterMs, bytesPerSecond } = link.faults;
    if (loss > 0 && random() < loss) return true;
    const copies = duplication > 0 && random() < duplication ? 2 : 1;
    let isQueued = true;
    for (let copy = 0; copy < copies; copy++) {
      const linkMs = bytesPerSecond < Number.POSITIVE_INFINITY ? this.#pass(link, frame) : 0;
      isQueued &&= this.#send({ receiver, frame }, linkMs + delayMs + (jitterMs > 0 ? jitterMs * random() : 0));
    }
    return isQueued;
  }

  /** Returns how many milliseconds a frame takes to cross a slow link, including the wait for earlier frames. */
  #pass(link: Link, { length }: Uint8Array): number {
    const now = this.parts.clock?.now() ?? 0;
    link.carriedAt = Math.max(now, link.carriedAt) + (length * 1_000) / link.faults.bytesPerSecond;
    return link.carriedAt - now;
  }

  pause(id: NodeId): void {
    this.#paused.add(id);
  }

  resume(id: NodeId): void {
    this.#paused.delete(id);
    for (const receiver of this.#receiversOf(id))
      for (const frame of receiver.held.splice(0)) this.#deliverSoon({ receiver, frame });
  }

  queuedFrames(id: NodeId): number {
    return this.#receiversOf(id).reduce((sum, { frames }) => sum + frames, 0);
  }

  #receiversOf(id: NodeId): readonly Receiver[] {
    return [...(this.#receivers.get(id)?.values() ?? [])];
  }

  #receiverOf(cluster: string, id: NodeId): Receiver {
    const receivers = this.#receivers.getOrInsertComputed(id, () => new Map());
    return receivers.getOrInsertComputed(cluster, () => ({
      id,
      deliver: undefined,
      replaced: [],
      frames: 0,
      bytes: 0,
      held: [],
    }));
  }

  #send(delivery: Delivery, delayMs: number): boolean {
    const { receiver, frame } = delivery;
    const { queuedFramesMax, queuedBytesMax, clock } = this.parts;
    if (receiver.frames >= queuedFramesMax || receiver.bytes + frame.length > queuedBytesMax) return false;
    receiver.frames++;
    receiver.bytes += frame.length;
    if (delayMs > 0 && clock !== undefined) clock.after(delayMs, () => this.#deliver(delivery));
    else this.#deliverSoon(delivery);
    return true;
  }

  /** Schedules a delivery. All frames that are sent before the delivery runs are delivered together. */
  #deliverSoon(delivery: Delivery): void {
    if (this.#deliveries.push(delivery) === 1) this.#turns.defer(this.#deliverAll);
  }

  readonly #deliverAll: () => void = () => {
    for (const delivery of this.#deliveries.splice(0)) this.#deliver(delivery);
  };

  #deliver(delivery: Delivery): void {
    const { receiver, frame } = delivery;
    if (this.#paused.has(receiver.id) && receiver.deliver !== undefined) {
      receiver.held.push(frame);
      return;
    }
    this.#forget(delivery);
    const lent = this.parts.scribbles ? new Uint8Array(frame) : undefined;
    receiver.deliver?.(lent ?? frame);
    lent?.fill(0xa5);
  }

  #forget({ receiver, frame }: Delivery): void {
    receiver.frames--;
    receiver.bytes -= frame.length;
  }
}
