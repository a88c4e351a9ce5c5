import { defaultTuning } from '@paxakos/core';
import { type Checker, checkersFor, InferredLog, type Observation } from '@paxakos/simulator/internal/browser';
import { type AppState, appState, digestOf } from './counter.ts';

/** These checkers need the end of a run, a plan of its faults, or a light load. */
const unchecked = ['linearizability', 'progress', 'memory'];

/** Lets the checkers of the simulator watch a run. */
export class Referee {
  readonly log = new InferredLog({
    factory: appState,
    codec: undefined,
    digest: (state) => digestOf(state as AppState),
    backup: undefined,
  });
  /** The first property that did not hold. */
  violation: string | undefined;
  #isTampered = false;
  readonly #checkers: readonly Checker[] = checkersFor(
    this.log,
    [],
    unchecked,
    defaultTuning.openBytesMax,
    (checker, problem) => {
      if (!(this.#isTampered && checker === 'state equality')) this.violation ??= `${checker}: ${problem}`;
    },
  );

  /** From now on, states may differ and be ejected, because the user has changed one of them. */
  excuseStates(): void {
    this.#isTampered = true;
  }

  see(observation: Observation): void {
    this.log.see(observation);
    if (this.#isTampered && observation.type === 'event' && observation.event.type === 'eject') return;
    for (const checker of this.#checkers) checker.see(observation);
  }
}
