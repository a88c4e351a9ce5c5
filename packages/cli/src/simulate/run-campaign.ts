import type { SimulationResult } from '@paxakos/simulator';
import type { CampaignProgress } from './campaign-progress.ts';
import { failureLine } from './failure-text.ts';
import { SeedWorker } from './seed-worker.ts';
import type { CampaignTask } from './simulate-task.ts';
import type { CampaignEnd } from './summary.ts';
import { Tally } from './tally.ts';

/** The grace period for unfinished runs after the campaign is interrupted or runs out of time, in ms. */
const waitMsMax = { interrupted: 5_000, over: 20_000 };

/** The result of running a failed seed again. */
export interface RerunResult {
  /** `true` if a second run in a new thread failed in exactly the same way; `undefined` if there was no second run. */
  readonly repeats: boolean | undefined;
  /** A run with fewer faults that fails in the same way; `undefined` if the failure was not shrunk. */
  readonly shrunk: SimulationResult | undefined;
}

/** A campaign that has ended. */
export interface FinishedCampaign extends CampaignEnd {
  readonly reruns: ReadonlyMap<number, RerunResult>;
}

/** Runs many seeds in several threads. Ends early if time runs out, if `signal` is aborted, or after ten failures. */
export class Campaign {
  readonly #task: CampaignTask;
  readonly #progress: CampaignProgress;
  readonly #tally: Tally;
  readonly #interruption: AbortSignal;
  /** Aborted when the time limit is reached. */
  readonly #timeUp = new AbortController();
  /** Aborted when no further seed may start. */
  readonly #over: AbortSignal;
  readonly #reruns = new Map<number, RerunResult>();
  readonly #workers = new Set<SeedWorker>();
  readonly #running = new Set<number>();
  readonly #startedAt = performance.now();
  #started = 0;

  constructor(task: CampaignTask, progress: CampaignProgress, signal: AbortSignal) {
    this.#task = task;
    this.#progress = progress;
    this.#tally = new Tally(task.from);
    this.#interruption = signal;
    this.#over = AbortSignal.any([signal, this.#timeUp.signal]);
  }

  async run(): Promise<FinishedCampaign> {
    const timer = setInterval(() => this.#draw(), 1_000);
    const timers: NodeJS.Timeout[] = [];
    const { timeMs } = this.#task;
    if (timeMs !== Infinity) timers.push(setTimeout(() => this.#timeUp.abort(), timeMs));
    const hasNoMore = new Promise<void>((resolve) => {
      const endIn = (ms: number) => timers.push(setTimeout(resolve, ms));
      this.#over.addEventListener('abort', () => endIn(waitMsMax.over));
      this.#interruption.addEventListener('abort', () => endIn(waitMsMax.interrupted));
    });
    try {
      await Promise.race([Promise.all(Array.from({ length: this.#task.jobs }, () => this.#runSeeds())), hasNoMore]);
    } finally {
      clearInterval(timer);
      for (const each of timers) clearTimeout(each);
      this.#progress.clear();
      await Promise.all([...this.#workers].map((worker) => worker.close()));
    }
    this.#tally.close();
    const elapsedMs = performance.now() - this.#startedAt;
    return {
      tally: this.#tally,
      elapsedMs,
      unfinished: [...this.#running].sort((a, b) => a - b),
      isInterrupted: this.#interruption.aborted && (!this.#task.isEndless || this.#tally.runs === 0),
      reruns: this.#reruns,
    };
  }

  /** Runs one seed after another until there are no more. The result of a run does not depend on which thread runs it. */
  async #runSeeds(): Promise<void> {
    const { from, seeds } = this.#task;
    const worker = this.#open();
    while (!this.#over.aborted && !this.#tally.hasEnough && this.#started < seeds) {
      const seed = from + this.#started;
      this.#started += 1;
      this.#running.add(seed);
      const result = await worker.run(seed);
      this.#running.delete(seed);
      this.#tally.add(result);
      this.#draw();
      if (!result.passed) await this.#examine(result);
    }
  }

  async #examine(result: SimulationResult): Promise<void> {
    const { fingerprint, seed } = result;
    this.#progress.event(failureLine(result));
    const worker = this.#open();
    const again = await worker.run(seed);
    const repeats = again.fingerprint === fingerprint && failureLine(again) === failureLine(result);
    this.#reruns.set(seed, { repeats, shrunk: undefined });
    if (this.#task.shrinks && repeats) {
      this.#progress.event(`seed ${seed}: looking for fewer faults`);
      this.#reruns.set(seed, { repeats, shrunk: await worker.run(seed, true) });
    }
    this.#workers.delete(worker);
    await worker.close();
  }

  #open(): SeedWorker {
    const worker = new SeedWorker(this.#task.settings);
    this.#workers.add(worker);
    return worker;
  }

  #draw(): void {
    this.#progress.draw(this.#task, this.#tally, performance.now() - this.#startedAt);
  }
}
