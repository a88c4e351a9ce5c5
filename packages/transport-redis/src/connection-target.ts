import { TransportError } from '@paxakos/core/contracts';
import { hostText } from '@paxakos/settings/internal';
import { checkLocalBroker } from '@paxakos/settings/internal/bus-access';
import type { Cluster, Redis, RedisOptions } from 'ioredis';
import type { Endpoint } from './address.ts';
import type { ReadCredentials } from './credentials.ts';
import type { ResolvedRedisOptions } from './redis-transport-options.ts';
import { sentinelsText } from './sentinel-failures.ts';
import { ServerSelector } from './server-selector.ts';

/** The settings for connections to Redis. */
export interface ConnectionTarget {
  readonly options: RedisOptions;
  /** Returns the settings that may differ for each connection. */
  readonly credentials: ReadCredentials;
  /** Finds the server that serves the channels. Undefined unless the target is a Redis Cluster. */
  readonly selector: ServerSelector | undefined;
  /** The address of the first server, or those of the sentinels, for error messages. */
  readonly server: string;
}

/**
 * Returns the settings from the options, or from the client that the application has passed. If this client is a `Cluster`, waits
 * until it is ready. Rejects with a `TransportError` if the client is not connecting, or if the signal is aborted first.
 */
export async function connectionTargetOf(
  options: ResolvedRedisOptions,
  signal: AbortSignal,
): Promise<ConnectionTarget> {
  const { client, address, connection, credentials } = options;
  if (client === undefined) {
    const { endpoints, isCluster } = address;
    const selector = isCluster ? new ServerSelector(endpoints) : undefined;
    return { options: { ...connection, ...endpoints[0] }, credentials, selector, server: textOf(endpoints[0]) };
  }
  if (!isCluster(client)) {
    const { options } = client;
    // With sentinels, ioredis ignores the host and the port in its options.
    const server = options.sentinels ? sentinelsText(options) : (options.path ?? textOf(options));
    return { options, credentials, selector: undefined, server };
  }
  await untilReady(client, signal);
  const known = client.nodes().map(({ options }): Endpoint => endpointOf(options));
  const [first, ...others] = known;
  const [node] = client.nodes();
  if (first === undefined || node === undefined) throw notConnected();
  const selector = new ServerSelector([first, ...others], client.options.natMap);
  return { options: node.options, credentials, selector, server: textOf(first) };
}

/** Rejects if the transport would use a server beyond loopback without a password or a client certificate. */
export async function checkProtection(options: ResolvedRedisOptions, signal: AbortSignal): Promise<void> {
  if (options.allowsRemote) return;
  const { password, tls, path, sentinels, host } = (await connectionTargetOf(options, signal)).options;
  const hasCertificate = typeof tls === 'object' && Boolean(tls?.cert ?? tls?.pfx);
  if (password || hasCertificate || path) return;
  const servers = options.client === undefined ? options.address.endpoints : (sentinels ?? [{ host }]);
  await checkLocalBroker(
    'Redis',
    servers.map((server) => server.host ?? 'localhost'),
  );
}

function isCluster(client: Redis | Cluster): client is Cluster {
  return client.isCluster;
}

async function untilReady(client: Cluster, signal: AbortSignal): Promise<void> {
  if (client.nodes().length > 0) return;
  if (client.status === 'wait' || client.status === 'end') throw notConnected();
  await new Promise<void>((resolve, reject) => {
    const finish = (isReady: boolean) => {
      client.off('ready', onReady).off('end', onEnd);
      signal.removeEventListener('abort', onEnd);
      if (isReady) resolve();
      else reject(notConnected());
    };
    const onReady = () => finish(true);
    const onEnd = () => finish(false);
    client.once('ready', onReady).once('end', onEnd);
    signal.addEventListener('abort', onEnd, { once: true });
  });
}

function notConnected(): TransportError {
  return new TransportError(
    'the given Redis Cluster client is not connected: call its connect() first, or check that its servers are running',
  );
}

function endpointOf({ host = '127.0.0.1', port = 6379 }: RedisOptions): Endpoint {
  return { host, port };
}

export function textOf(options: RedisOptions): string {
  const { host, port } = endpointOf(options);
  return hostText(host, port);
}
