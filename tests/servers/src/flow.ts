import type { Socket } from 'node:net';

/** The settings of a proxy. They can change at any time. */
export interface FlowSettings {
  readonly isHeld: boolean;
  readonly delayMs: number;
  readonly bytesPerSecond: number;
}

/** The longest time for which the rate limit may hold back received data, in ms. Beyond it, the flow stops reading for a while. */
const aheadMsMax = 50;

/** Forwards the data of a connection in one direction. It can delay the data, and limit its rate. */
export class Flow {
  readonly #from: Socket;
  readonly #to: Socket;
  readonly #settings: FlowSettings;
  #waiting: { readonly chunk: Buffer; readonly at: number }[] = [];
  #timer: NodeJS.Timeout | undefined;
  /** The time at which the rate limit lets the last received byte pass. */
  #passedAt = 0;

  constructor(from: Socket, to: Socket, settings: FlowSettings) {
    this.#from = from;
    this.#to = to;
    this.#settings = settings;
    from.on('data', (chunk: Buffer) => this.#take(chunk));
    from.on('close', () => clearTimeout(this.#timer));
    to.on('drain', () => this.update());
    this.update();
  }

  /** Applies changed settings. Also forwards the data that is due. */
  update(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const { isHeld, delayMs } = this.#settings;
    if (isHeld) {
      this.#from.pause();
      return;
    }
    const now = performance.now();
    while ((this.#waiting[0]?.at ?? Number.POSITIVE_INFINITY) <= now && !this.#to.writableNeedDrain) {
      const next = this.#waiting.shift();
      if (next !== undefined && !this.#to.destroyed) this.#to.write(next.chunk);
    }
    const [first] = this.#waiting;
    if (first !== undefined) this.#timer = setTimeout(() => this.update(), Math.max(1, first.at - now));
    const isFull = this.#passedAt > now + aheadMsMax || this.#to.writableNeedDrain;
    if (isFull || (delayMs === 0 && first !== undefined)) this.#from.pause();
    else this.#from.resume();
  }

  #take(chunk: Buffer): void {
    const { delayMs, bytesPerSecond } = this.#settings;
    const now = performance.now();
    this.#passedAt = Math.max(now, this.#passedAt) + (chunk.length * 1_000) / bytesPerSecond;
    // A chunk never overtakes earlier ones, even if they had a longer delay.
    const at = Math.max(this.#passedAt + delayMs, this.#waiting.at(-1)?.at ?? 0);
    this.#waiting.push({ chunk, at });
    this.update();
  }
}
