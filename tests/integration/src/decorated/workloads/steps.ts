import { isPaxakosError, type PaxakosError } from '@paxakos/core';
import type { Participant } from '../workload.ts';

/** Resolves after this many milliseconds on the participant's clock. */
export function pass({ context }: Participant, ms: number): Promise<void> {
  return new Promise((resolve) => context.clock.after(ms, resolve));
}

/**
 * Calls `step` after random pauses of up to `pauseMsMax`. A step resolves to true if it has succeeded. Resolves once a step that began after
 * the faults has succeeded, or once the participant has ended.
 */
export async function repeat(
  participant: Participant,
  pauseMsMax: number,
  step: () => Promise<boolean>,
): Promise<void> {
  const { isHealed, random, signal } = participant.context;
  for (;;) {
    await pass(participant, random.between(50, isHealed() ? 500 : pauseMsMax));
    if (signal.aborted) return;
    const isLast = isHealed();
    if ((await step()) && isLast) return;
  }
}

/** Returns the options of a call. During the faults, some calls get a signal that is aborted within `msMax`. */
export function impatience({ context }: Participant, msMax: number): { readonly signal?: AbortSignal } {
  if (context.isHealed() || !context.random.chance(0.3)) return {};
  const aborting = new AbortController();
  context.clock.after(context.random.next() ** 2 * msMax, () => aborting.abort());
  return { signal: aborting.signal };
}

export type Outcome<Value> = { readonly value: Value } | { readonly error: PaxakosError };

/** Resolves to the outcome of a call. Rejects with an error that no fault explains. */
export async function outcomeOf<Value>(call: Promise<Value>): Promise<Outcome<Value>> {
  try {
    return { value: await call };
  } catch (error) {
    if (!isPaxakosError(error) || error.code === 'PAXAKOS_INVALID' || error.code === 'PAXAKOS_FORBIDDEN') throw error;
    return { error };
  }
}

/** Returns true if an error promises that its call has changed nothing. */
export function isWithoutEffect(error: PaxakosError): boolean {
  return isPaxakosError(error, 'PAXAKOS_MAP_CONFLICT') || ('effect' in error && error.effect === 'none');
}
