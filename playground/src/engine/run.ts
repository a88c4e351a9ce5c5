import type { Action, TimedAction } from './action.ts';
import { Cluster } from './cluster.ts';
import { eventsMax, runMsMax } from './limits.ts';
import type { Recording } from './recording.ts';
import type { Moment } from './view.ts';

/**
 * One history of a cluster. The seed and the script decide everything in it, however the calls of `advanceTo` divide its time. The caller
 * must await each call before it makes the next one.
 */
export class Run {
  readonly seed: number;
  /** The actions in order of time. Those after `head` have not happened yet. */
  readonly script: TimedAction[];
  readonly recording: Recording;
  /** The run is recorded up to this whole millisecond. */
  head = 0;
  /** The run cannot advance beyond this time. */
  end = runMsMax;
  readonly #cluster: Cluster;
  #performed = 0;

  constructor(seed: number, script: readonly TimedAction[] = [], eventLimit = eventsMax) {
    this.seed = seed;
    this.script = [...script];
    this.#cluster = new Cluster(seed);
    const { recording, scheduler } = this.#cluster.world;
    this.recording = recording;
    scheduler.onSettled = () => {
      this.#cluster.record();
      if (scheduler.events >= eventLimit) this.abandon();
    };
  }

  /** The time that the simulation has reached. While `advanceTo` works, it is ahead of `head`. */
  get progress(): number {
    return this.#cluster.world.scheduler.now;
  }

  get present(): Moment {
    return this.recording.momentAt(this.head);
  }

  /** Ends the run where it is. A call of `advanceTo` resolves at once. */
  abandon(): void {
    this.#cluster.world.scheduler.stop();
    this.end = Math.max(this.head, Math.ceil(this.progress) - 1);
  }

  async advanceTo(time: number): Promise<void> {
    const { scheduler } = this.#cluster.world;
    const until = Math.max(this.head, Math.min(Math.ceil(time), this.end));
    for (let next = this.script[this.#performed]; next !== undefined && next.at <= until;) {
      await scheduler.runUntil(next.at);
      if (scheduler.isStopped) break;
      this.#cluster.perform(next.action);
      this.#performed += 1;
      next = this.script[this.#performed];
    }
    await scheduler.runUntil(until);
    this.head = Math.min(until, this.end);
  }

  /** Performs an action at `head`, in place of all actions that have not happened yet. */
  async act(action: Action): Promise<void> {
    this.script.splice(this.#performed, Number.POSITIVE_INFINITY, { at: this.head, action });
    await this.advanceTo(this.head);
  }
}
