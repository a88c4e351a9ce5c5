import { Worker } from 'node:worker_threads';
import { reasonOf } from '@paxakos/core/internal';
import type { SimulationResult } from '@paxakos/simulator';
import { CommandError, UsageError } from '../command-error.ts';
import type { RunSettings } from './run-settings.ts';
import type { SeedReport, SeedRequest } from './simulation-worker.ts';

/** A thread that runs one seed at a time. */
export class SeedWorker {
  readonly #worker: Worker;
  readonly #settings: RunSettings;
  #answer: ((report: SeedReport) => void) | undefined;
  #end: string | undefined;

  constructor(settings: RunSettings) {
    this.#settings = settings;
    this.#worker = new Worker(new URL('./simulation-worker.js', import.meta.url), { workerData: settings });
    this.#worker.on('message', (report: SeedReport) => this.#settle(report));
    this.#worker.on('error', (error: unknown) => this.#over(reasonOf(error)));
    this.#worker.on('exit', (code) => this.#over(`its thread ended with exit code ${code}`));
  }

  /** Ends the thread, even during a run. */
  async close(): Promise<void> {
    await this.#worker.terminate();
  }

  /**
   * Runs a seed. With `shrinks`, resolves to the run with the fewest faults that still fails. Rejects with a `CommandError` if the run does not
   * finish, or if the module's options are invalid.
   */
  async run(seed: number, shrinks = false): Promise<SimulationResult> {
    const report = await new Promise<SeedReport>((resolve) => {
      if (this.#end !== undefined) return resolve({ problem: this.#end, isInvalid: false });
      this.#answer = resolve;
      this.#worker.postMessage({ seed, shrinks } satisfies SeedRequest);
    });
    if ('result' in report) return report.result;
    if (report.isInvalid) throw new UsageError(`--state is ${this.#settings.state}: ${report.problem}`);
    throw new CommandError(`seed ${seed} did not finish (${report.problem}): run it alone with --seed`);
  }

  #over(problem: string): void {
    this.#end ??= problem;
    this.#settle({ problem: this.#end, isInvalid: false });
  }

  #settle(report: SeedReport): void {
    this.#answer?.(report);
    this.#answer = undefined;
  }
}
