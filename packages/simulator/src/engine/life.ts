import type { Clock, LifeId } from '@paxakos/core/contracts';
import type { Scheduler } from './scheduler.ts';

/** One life of a node, from its start until it crashes or stops. Once a life has ended, none of its callbacks run any more. */
export class Life implements Clock {
  readonly node: string;
  /** The sequence number of this life, starting at 1 for each node. */
  readonly ordinal: number;
  /**
   * The name of the disk that the process uses. The disk is named after the node, unless this is a duplicate process running under the
   * node's id.
   */
  readonly disk: string;
  /** The life id that the node has created; `undefined` until the node opens its communicator. */
  id: LifeId | undefined;
  isAlive = true;
  /** The time that the state takes to apply one entry, in simulated milliseconds. */
  entryMs = 0;
  /** The entry type that this process's code does not handle, if any. */
  unknownType: string | undefined;
  /** True if the process was ever paused or slowed down, or if its clock ever jumped. */
  isDisturbed = false;
  readonly #ending = new AbortController();
  #isPaused = false;
  /** The time until which the process is busy. */
  #busyUntil = 0;
  #held: (() => void)[] = [];
  readonly #scheduler: Scheduler;
  #rate: number;
  #base: number;
  #baseAt: number;

  /** The wall clock; `undefined` if the node has no wall clock. */
  readonly wallNow?: () => number;

  constructor(
    scheduler: Scheduler,
    node: string,
    ordinal: number,
    clock: { readonly rate: number; readonly base: number; readonly wallNow?: (() => number) | undefined },
    disk: string = node,
  ) {
    this.#scheduler = scheduler;
    this.node = node;
    this.ordinal = ordinal;
    this.disk = disk;
    this.#rate = clock.rate;
    this.#base = clock.base;
    this.#baseAt = scheduler.now;
    if (clock.wallNow !== undefined) this.wallNow = clock.wallNow;
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  /** The speed of the clock, relative to simulated time. */
  get rate(): number {
    return this.#rate;
  }

  /** Aborted when this life ends. */
  get signal(): AbortSignal {
    return this.#ending.signal;
  }

  /** Returns the time on the node's own clock, which may run faster or slower than the clocks of other nodes. */
  now(): number {
    return this.#base + (Math.max(this.#scheduler.now, this.#busyUntil) - this.#baseAt) * this.#rate;
  }

  /** Keeps the process busy for the given duration, in simulated milliseconds. All other work in the process waits. */
  compute(forMs: number): void {
    const { now } = this.#scheduler;
    if (this.#busyUntil <= now) this.#scheduler.after(0, () => this.#release());
    this.#busyUntil = Math.max(this.#busyUntil, now) + forMs;
  }

  #release(): void {
    if (this.#scheduler.now < this.#busyUntil) this.#scheduler.at(this.#busyUntil, () => this.#release());
    else if (!this.#isPaused) this.#enterHeld();
  }

  after(delayMs: number, callback: () => void): () => void {
    const due = this.now() + delayMs;
    let cancel = (): void => {};
    let isCancelled = false;
    const fire = (): void => {
      // While the process was paused or busy, an earlier callback may have cancelled this one.
      if (isCancelled) return;
      if (this.now() < due) wait();
      else callback();
    };
    const wait = (): void => {
      // The additional time compensates for rounding errors, so that the timer never fires too early.
      const leftMs = Math.max(0, due - this.now()) / this.#rate + 1e-6;
      cancel = this.#scheduler.after(leftMs, () => this.enter(fire));
    };
    wait();
    return () => {
      isCancelled = true;
      cancel();
    };
  }

  /** Sets the speed of the clock. From now on, one simulated second is `rate` seconds on this clock. */
  setRate(rate: number): void {
    this.#base = this.now();
    this.#baseAt = this.#scheduler.now;
    this.#rate = rate;
  }

  /** Moves the clock ahead, as if the machine had been suspended. */
  jump(aheadMs: number): void {
    this.isDisturbed = true;
    this.#base += aheadMs;
  }

  /** Runs a function in this process. If the process is paused or busy, the function waits. */
  enter(run: () => void): void {
    if (!this.isAlive) return;
    if (this.#isPaused || this.#scheduler.now < this.#busyUntil) this.#held.push(run);
    else run();
  }

  pause(): void {
    this.isDisturbed = true;
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    this.#enterHeld();
  }

  #enterHeld(): void {
    const held = this.#held;
    this.#held = [];
    for (const run of held) this.#scheduler.after(0, () => this.enter(run));
  }

  end(): void {
    this.isAlive = false;
    this.#ending.abort();
    this.#held = [];
  }
}
