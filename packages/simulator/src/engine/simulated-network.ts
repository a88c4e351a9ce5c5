import type { NodeInfo, Transport } from '@paxakos/core/contracts';
import type { Life } from './life.ts';
import type { Scheduler } from './scheduler.ts';
import type { SeededRandom } from './seeded-random.ts';
import { type Congestion, SimulatedLink } from './simulated-link.ts';

/** The behaviour of the links between nodes. */
export interface Weather {
  readonly latencyMs: number;
  /** The maximum additional delay of a frame. It lets frames overtake one another. */
  readonly jitterMs: number;
  /** The probability that a frame is lost, from 0 to 1. `duplication` is the probability that a frame arrives twice. */
  readonly loss: number;
  readonly duplication: number;
  /** The bandwidth of each direction of a link, in bytes per ms; unlimited if `undefined`. */
  readonly bytesPerMs?: number;
}

export interface NetworkParts {
  readonly scheduler: Scheduler;
  readonly random: SeededRandom;
  readonly frameBytesMax: number;
  readonly weather: Weather;
  /** Called with each frame that leaves a node, even if it is lost later. */
  readonly onSend: (life: Life, receivers: readonly NodeInfo[], frame: Uint8Array) => void;
  /** Called after `onSend`, for each receiver. `takesMs` is the time until the frame arrives, or `undefined` if it is lost. */
  readonly onCarry?: (life: Life, to: string, takesMs: number | undefined) => void;
  /** Called with each frame that reaches a node. */
  readonly onArrive: (life: Life, frame: Uint8Array) => void;
  /** Called if a frame must wait for earlier ones, or is dropped because too many bytes are queued. */
  readonly onCongestion: (life: Life, congestion: Congestion) => void;
}

interface Flight {
  readonly to: string;
  readonly frame: Uint8Array;
}

interface Receiver {
  readonly life: Life;
  readonly deliver: (frame: Uint8Array) => void;
}

/** The number of earlier frames to keep, so that they can be replayed. */
const keptFrames = 256;

/** A bus that loses, repeats, delays and reorders frames. Each direction of a link can be cut separately. */
export class SimulatedNetwork {
  readonly #parts: NetworkParts;
  /** The processes that receive frames for each id. There can be several if another process runs under the same id. */
  readonly #receivers = new Map<string, readonly Receiver[]>();
  readonly #cuts = new Map<string, number>();
  /** The loss rates of individual link directions. They override the loss rate of `weather`. */
  readonly #losses = new Map<string, number>();
  readonly #kept: Flight[] = [];
  /** One queue per link direction, for links whose bandwidth has ever been limited. */
  readonly #links = new Map<string, SimulatedLink>();
  /** The bandwidth limits of individual link directions, in bytes per ms. */
  readonly #bandwidths = new Map<string, number>();
  /** The additional delays of individual link directions, in ms. */
  readonly #delays = new Map<string, number>();
  /** The nodes whose frames have a different format version. */
  readonly #otherFormat = new Set<string>();
  weather: Weather;
  /** The network of another cluster whose nodes have the same ids. Its nodes also receive the frames of this network. */
  neighbour: SimulatedNetwork | undefined;

  constructor(parts: NetworkParts) {
    this.#parts = parts;
    this.weather = parts.weather;
  }

  /** Returns the transport for one life of a node. */
  transport(life: Life): Transport {
    const { frameBytesMax } = this.#parts;
    return {
      frameBytesMax,
      open: async (_self, deliver) => {
        this.#receivers.set(life.node, [...this.#othersThan(life), { life, deliver }]);
      },
      send: (receivers, frame) => {
        if (!life.isAlive) return;
        this.#parts.onSend(life, receivers, frame);
        for (const { id } of receivers) if (life.isAlive) this.#carry(life, id, frame);
      },
      close: async () => {
        this.#receivers.set(life.node, this.#othersThan(life));
      },
    };
  }

  #othersThan(life: Life): readonly Receiver[] {
    return (this.#receivers.get(life.node) ?? []).filter((other) => other.life !== life && other.life.isAlive);
  }

  /** True if no frame is lost. */
  get isReliable(): boolean {
    return this.#cuts.size + this.#losses.size + this.#otherFormat.size === 0 && this.weather.loss === 0;
  }

  /** Cuts one direction of a link. `mend` must be called once for each cut. */
  cut(from: string, to: string): void {
    const way = `${from}>${to}`;
    this.#cuts.set(way, (this.#cuts.get(way) ?? 0) + 1);
  }

  mend(from: string, to: string): void {
    const way = `${from}>${to}`;
    const cuts = (this.#cuts.get(way) ?? 0) - 1;
    if (cuts > 0) this.#cuts.set(way, cuts);
    else this.#cuts.delete(way);
  }

  /** Makes one direction of a link lose this share of its frames, until `mendAll` is called. */
  lose(from: string, to: string, share: number): void {
    this.#losses.set(`${from}>${to}`, share);
  }

  /** Limits one direction of a link to this many bytes per ms, until `mendAll` is called. */
  limit(from: string, to: string, bytesPerMs: number): void {
    this.#bandwidths.set(`${from}>${to}`, bytesPerMs);
  }

  /** Delays the frames of one direction of a link by this many ms, until `mendAll` is called. */
  delay(from: string, to: string, delayMs: number): void {
    this.#delays.set(`${from}>${to}`, delayMs);
  }

  /** Stamps an unknown format version on all frames to or from this node, until `mendAll` is called. */
  changeFormat(node: string): void {
    this.#otherFormat.add(node);
  }

  #shareFormat(from: string, to: string): boolean {
    return this.#otherFormat.has(from) === this.#otherFormat.has(to);
  }

  /** Removes all cuts, per-link losses, limits and delays, and format mismatches. */
  mendAll(): void {
    this.#cuts.clear();
    this.#losses.clear();
    this.#bandwidths.clear();
    this.#delays.clear();
    this.#otherFormat.clear();
  }

  /** Returns true if frames can pass from one node to the other, with at least this bandwidth. */
  carries(from: string, to: string, bytesPerMs: number): boolean {
    const way = `${from}>${to}`;
    return (
      this.#shareFormat(from, to) &&
      !this.#cuts.has(way) &&
      !this.#losses.has(way) &&
      this.#bandwidthOf(way) >= bytesPerMs
    );
  }

  /** Returns how many bytes a node still has queued on its links. */
  waitingBytes(from: string): number {
    let bytes = 0;
    for (const [way, link] of this.#links)
      if (way.startsWith(`${from}>`)) bytes += link.waitingBytes(this.#parts.scheduler.now);
    return bytes;
  }

  #bandwidthOf(way: string): number {
    const { bytesPerMs = Number.POSITIVE_INFINITY } = this.weather;
    return Math.min(bytesPerMs, this.#bandwidths.get(way) ?? Number.POSITIVE_INFINITY);
  }

  /** Returns how long a frame takes to cross its link, in ms, or `undefined` if the link drops the frame. */
  #transmit(life: Life, way: string, { length }: Uint8Array): number | undefined {
    const bytesPerMs = this.#bandwidthOf(way);
    if (bytesPerMs === Number.POSITIVE_INFINITY) return 0;
    const { onCongestion, scheduler } = this.#parts;
    const link = this.#links.getOrInsertComputed(way, () => new SimulatedLink());
    const mustWait = link.waitingBytes(scheduler.now) > 0;
    const takesMs = link.take(scheduler.now, length, bytesPerMs);
    if (takesMs === undefined) onCongestion(life, 'dropped');
    else if (mustWait) onCongestion(life, 'queued');
    return takesMs;
  }

  /** Redelivers up to `count` earlier frames. Returns how many were redelivered. */
  replay(count: number): number {
    const flights = this.#parts.random.sample(this.#kept, count);
    for (const flight of flights) this.#arriveAfter(flight, 0);
    return flights.length;
  }

  #carry(life: Life, to: string, frame: Uint8Array): void {
    const { onCarry, random } = this.#parts;
    const { latencyMs, jitterMs, loss, duplication } = this.weather;
    const flight = { to, frame: this.#shareFormat(life.node, to) ? frame : withNextVersion(frame) };
    if (this.#kept.length < keptFrames) this.#kept.push(flight);
    else if (random.chance(0.02)) this.#kept[random.below(keptFrames)] = flight;
    const way = `${life.node}>${to}`;
    const isLost = this.#cuts.has(way) || random.chance(this.#losses.get(way) ?? loss);
    const takesMs = isLost ? undefined : this.#transmit(life, way, frame);
    if (takesMs === undefined) return onCarry?.(life, to, undefined);
    const copies = duplication > 0 && random.chance(duplication) ? 2 : 1;
    for (let copy = 0; copy < copies; copy += 1) {
      const delayMs = takesMs + latencyMs + jitterMs * random.next() ** 3 + (this.#delays.get(way) ?? 0);
      this.#arriveAfter(flight, delayMs);
      onCarry?.(life, to, delayMs);
    }
    if (this.neighbour !== undefined) this.neighbour.#arriveAfter({ to, frame }, takesMs + latencyMs);
  }

  #arriveAfter({ to, frame }: Flight, delayMs: number): void {
    this.#parts.scheduler.after(delayMs, () => {
      for (const { deliver, life } of this.#receivers.get(to) ?? [])
        life.enter(() => {
          this.#parts.onArrive(life, frame);
          // The buffer is overwritten after delivery, as a pooled buffer would be. This exposes receivers that keep a frame without copying
          // it (H62).
          const lent = new Uint8Array(frame);
          deliver(lent);
          lent.fill(0xa5);
        });
    });
  }
}

/** Returns a copy of a frame with the next format version. In every version, the second byte of a frame is the version. */
function withNextVersion(frame: Uint8Array): Uint8Array {
  return frame.with(1, (frame[1] as number) + 1);
}
