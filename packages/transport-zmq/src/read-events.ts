import type { Event, Observer } from 'zeromq';

const closeMsMax = 1_000;

/**
 * Calls `onEvent` for each event of a socket. Resolves when ZeroMQ has completely closed the socket. All events must be read.
 * Otherwise, the thread that serves all sockets would wait forever.
 */
export async function readEvents(events: Observer, onEvent: (event: Event) => void): Promise<void> {
  for (;;) {
    const event = await events.receive().catch(() => undefined);
    if (event === undefined || event.type === 'end') return;
    onEvent(event);
  }
}

/** Waits up to 1 s for all sockets to close completely. */
export async function allEnded(ended: readonly Promise<void>[]): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<void>((resolve) => {
    timer = setTimeout(resolve, closeMsMax);
  });
  await Promise.race([Promise.all(ended), late]);
  clearTimeout(timer);
}
