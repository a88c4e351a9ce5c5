import { AsyncLocalStorage } from 'node:async_hooks';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';

const channel = 'net.client.socket';

/**
 * Runs `work`. If it fails or is aborted, destroys any sockets that it opened. The NATS client forgets a socket if no server has ever
 * answered on it, and such a socket would keep the process alive. If `signal` is aborted, the returned promise rejects immediately, even if
 * the client is still waiting. If the client does connect later, that connection is closed.
 *
 * `work` receives a getter for the signal that must be passed to `tls.connect`. The getter throws after an abort, and after `work`
 * has failed. After `work` has succeeded, the getter returns `undefined`, so that the signal does not affect the sockets of later
 * reconnections. `onSocket` receives each plain socket before it connects.
 */
export async function withSocketCleanup<Connection extends { close(): Promise<void> }>(
  work: (current: () => AbortSignal | undefined) => Promise<Connection>,
  signal: AbortSignal,
  onSocket?: (socket: Socket) => unknown,
): Promise<Connection> {
  signal.throwIfAborted();
  const owner = new AsyncLocalStorage<true>();
  const end = new AbortController();
  const late = new AbortController();
  // While it connects, the client briefly removes all listeners of a socket. An `error` event at that moment would end the process.
  // The signal for `tls.connect` is therefore aborted only after the pending microtasks of the client have run.
  end.signal.addEventListener('abort', () => setImmediate(() => late.abort(end.signal.reason)));
  const take = (message: unknown): void => {
    if (owner.getStore() !== true) return;
    const { socket } = message as { readonly socket: Socket };
    onSocket?.(socket);
    // Node.js publishes a socket on the diagnostics channel before the socket starts connecting. If the attempt is already aborted, destroy the
    // socket a moment later, once it has started.
    if (end.signal.aborted) setImmediate(() => socket.destroy());
    else end.signal.addEventListener('abort', () => socket.destroy());
  };
  subscribe(channel, take);
  let isDone = false;
  const current = (): AbortSignal | undefined => {
    end.signal.throwIfAborted();
    return isDone ? undefined : late.signal;
  };
  const forget = (): void => {
    isDone = true;
    unsubscribe(channel, take);
    owner.disable();
  };
  const giveUp = (): void => end.abort();
  signal.addEventListener('abort', giveUp);
  const aborted = new Promise<never>((_, reject) => {
    end.signal.addEventListener('abort', () => reject(end.signal.reason));
  });
  const working = owner.run(true, async () => work(current));
  working.then((connection) => (end.signal.aborted ? connection.close() : undefined)).then(forget, forget);
  try {
    return await Promise.race([working, aborted]);
  } catch (error) {
    giveUp();
    throw error;
  } finally {
    signal.removeEventListener('abort', giveUp);
  }
}
