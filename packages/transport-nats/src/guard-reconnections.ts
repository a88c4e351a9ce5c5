import { isIP, type Socket } from 'node:net';
import type { NatsConnectionImpl, NodeConnectionOptions } from '@nats-io/transport-node';
import { serverNameOf } from '@paxakos/settings';
import { attempt } from './attempt.ts';

type Protocol = NatsConnectionImpl['protocol'];

/** Returns true if the NATS client has the private parts that this transport patches. Otherwise, the client must reconnect in its own way. */
export function isPatchable(connection: object): connection is NatsConnectionImpl {
  const { dial, options, server, servers, transport } = Object(Reflect.get(connection, 'protocol'));
  return [dial, options, server?.hostname, servers?.addServer, servers?.getServers, transport?.discard].every(Boolean);
}

/**
 * Patches the NATS client so that each reconnection works like the first connection: it reads the current certificate files, uses the right TLS
 * server name, and leaves no socket open if `signal` is aborted. Calls `onFailure` for each attempt that fails.
 */
export function guardReconnections(
  protocol: Protocol,
  client: NodeConnectionOptions,
  signal: AbortSignal,
  onFailure: (cause: unknown, server: string) => void,
): void {
  const dial = protocol.dial.bind(protocol);
  let lastName = isIP(protocol.server.hostname) === 0 ? protocol.server.hostname : undefined;
  // The client calls `dial` for each attempt to reconnect. `target` has the IP address, and `protocol.server` has the host name that was resolved to
  // it.
  protocol.dial = async (target) => {
    const { hostname, gossiped, listen } = protocol.server;
    const isName = isIP(hostname) === 0;
    // Servers announce each other by IP address, but their certificates usually contain the name of the whole cluster. So for an announced server,
    // also accept the host name of the last connection.
    const names = gossiped && !isName && lastName !== undefined ? [lastName, hostname] : [hostname];
    Object.assign(target, { tlsName: serverNameOf(names[0] as string) ?? '' });
    try {
      await attempt(client, names, signal, async (options) => {
        Object.assign(protocol.options, options);
        await dial(target);
        keepErrorListener(protocol);
        return { close: async () => protocol.transport.discard() };
      });
    } catch (cause) {
      if (!signal.aborted) onFailure(cause, listen);
      throw cause;
    }
    if (isName) lastName = hostname;
  };
  keepErrorListener(protocol);
  surviveAuthenticator(protocol);
}

/**
 * Keeps a listener for errors on the present socket. Each version of the client removes all listeners when it gives a socket up. If a write has
 * just failed, for example because the server has closed the connection, the pending `error` event would then end the process.
 */
function keepErrorListener({ transport }: Protocol): void {
  const { socket } = transport as { readonly socket?: Socket };
  if (socket === undefined) return;
  const removeAll = socket.removeAllListeners.bind(socket);
  socket.removeAllListeners = (...events: [name?: string | symbol]) => removeAll(...events).on('error', () => {});
}

/**
 * Makes an authenticator that throws fail only the current attempt, as may happen while its file is replaced. By default, the client would close
 * permanently.
 */
function surviveAuthenticator(protocol: Protocol): void {
  const { authenticator } = protocol.options;
  if (typeof authenticator !== 'function') return;
  protocol.options.authenticator = (nonce) => {
    try {
      return authenticator(nonce);
    } catch (cause) {
      // Destroy the socket, so that the client cannot go on to log in without credentials.
      protocol.transport.discard();
      protocol.connectError?.(new Error('the authenticator threw', { cause }));
      return undefined;
    }
  };
}
