import type { Clock } from '@paxakos/core';
import { pause } from '@paxakos/core/plugin-kit';
import { never } from './failure-policy.ts';
import { Takeover, type TakeoverInput, type TakeoverState } from './takeover.ts';

/** The signals and the callback through which a process controls and observes its attempts to take over the member. */
export interface TakeoverContext {
  /** Aborting this signal ends the wait for the directory, or stops the member if it already runs. */
  readonly signal: AbortSignal;
  /** Aborted once a replica of this process has connected to a member. From then on, a directory without a log means that the log was deleted. */
  readonly connected: AbortSignal;
  report(this: void, state: TakeoverState): void;
}

/** Waits for the directory, then starts and runs the member. Reports its progress to `onStep`, and resolves once it has released the directory. */
export type Attempt = (onStep: (input: TakeoverInput) => void) => Promise<void>;

/** Does the I/O for the `Takeover` state machine: runs each attempt at the time that it asks for, and reports its states. */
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
