import type { Clock } from '@paxakos/core';
import { pause } from '@paxakos/core/plugin-kit';
import { never } from './failure-policy.ts';
import { Takeover, type TakeoverInput, type TakeoverState } from './takeover.ts';

/** The connection between a loaded member and its process. */
export interface TakeoverContext {
  /** Ends the wait, or stops the member. */
  readonly signal: AbortSignal;
  /** Aborted once a replica has connected. From then on, the directory must not be empty. */
  readonly connected: AbortSignal;
  report(this: void, state: TakeoverState): void;
}

/** Waits for the directory, and starts and runs the member. Tells each step, and resolves once it has let go of the directory. */
export type Attempt = (onStep: (input: TakeoverInput) => void) => Promise<void>;

/** Makes the attempts that `Takeover` asks for, and reports its states. It decides nothing. */
export async function driveTakeover(attempt: Attempt, context: TakeoverContext, clock: Clock): Promise<void> {
  const { signal, connected, report } = context;
  const takeover = new Takeover();
  const onStep = (input: TakeoverInput): void => {
    if (connected.aborted) takeover.step({ type: 'connected' }, clock.now());
    const state = takeover.step(input, clock.now());
    if (state !== undefined) report(state);
  };
  while (!signal.aborted) {
    onStep({ type: 'time' });
    await attempt(onStep);
    if (takeover.dueAt === never) return;
    await pause(clock, Math.max(takeover.dueAt - clock.now(), 0), signal);
  }
}
