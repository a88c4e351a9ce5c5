import { setTimeout as delay } from 'node:timers/promises';
import { endWithin, realTimers } from '@paxakos/core/plugin-kit';
import type { Event, Observer } from 'zeromq';

const closeMsMax = 1_000;
/**
 * While the process has no file descriptor for an incoming connection, ZeroMQ repeats `accept` without a pause, and reports each failure. Reading
 * these events as they come would block the event loop, so that the application could never free a descriptor (H126). So the reader pauses for
 * `pauseMs` after `failuresPerPause` of them. ZeroMQ's thread then waits too, which saves processor time, but delays all frames a little.
 */
const failuresPerPause = 128;
const pauseMs = 4;

/**
 * Calls `onEvent` for each event of a socket. Resolves when ZeroMQ has completely closed the socket. All events must be read.
 * Otherwise, the thread that serves all sockets would wait forever.
 */
export async function readEvents(events: Observer, onEvent: (event: Event) => void): Promise<void> {
  for (let failures = 0; ;) {
    const event = await events.receive().catch(() => undefined);
    if (event === undefined || event.type === 'end') return;
    onEvent(event);
    if (event.type !== 'accept:error') continue;
    failures += 1;
    if (failures % failuresPerPause === 0) await delay(pauseMs);
  }
}

/** Waits up to 1 s for all sockets to close completely. */
export async function allEnded(ended: readonly Promise<void>[]): Promise<void> {
  await endWithin(realTimers, closeMsMax, Promise.all(ended));
}
