import type { NatsConnectionImpl } from '@nats-io/transport-node';

/**
 * Keeps the client reconnecting if the wall clock steps back (H95). The client records each attempt with `Date.now()`, and makes no further attempt
 * until the clock has passed that time. Before each such check, the client calls `reconnectDelayHandler`. This function wraps that handler, and
 * resets each recorded time that lies in the future. The delay itself uses a monotonic timer.
 */
export function ignoreClockSteps({ options, servers }: NatsConnectionImpl['protocol']): void {
  const { reconnectDelayHandler: delayMs } = options;
  if (delayMs === undefined) return;
  options.reconnectDelayHandler = () => {
    const now = Date.now();
    for (const server of servers.getServers()) if (server.lastConnect > now) server.lastConnect = now;
    return delayMs();
  };
}
