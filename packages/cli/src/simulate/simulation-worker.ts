import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import { InvalidError } from '@paxakos/core';
import { reasonOf } from '@paxakos/core/internal';
import { type SimulationResult, shrink, simulate } from '@paxakos/simulator';
import type { RunSettings } from './run-settings.ts';
import { simulationOptionsOf } from './simulation-options-of.ts';

/** A request to a worker. */
export interface SeedRequest {
  readonly seed: number;
  readonly shrinks: boolean;
}

/** The answer from a worker. */
export type SeedReport =
  | { readonly result: SimulationResult }
  /** `isInvalid` is `true` if the options that the module exports are invalid. */
  | { readonly problem: string; readonly isInvalid: boolean };

/** The entry point of a worker thread. It runs the seeds that it receives, one at a time. */
export function simulationWorker(port: MessagePort, settings: RunSettings): void {
  const options = simulationOptionsOf(settings);
  const run = async ({ seed, shrinks }: SeedRequest): Promise<SeedReport> => {
    try {
      const whole = { ...(await options), seed };
      return { result: await (shrinks ? shrink(whole) : simulate(whole)) };
    } catch (error) {
      return { problem: reasonOf(error), isInvalid: error instanceof InvalidError };
    }
  };
  port.on('message', (request: SeedRequest) => {
    void run(request).then((report) => port.postMessage(report));
  });
}

if (parentPort !== null) simulationWorker(parentPort, workerData as RunSettings);
