import type { RedisOptions } from 'ioredis';
import { RedisConnection } from './redis-connection.ts';
import { sentinelsOf } from './sentinel-failures.ts';

/**
 * Returns a connection to each sentinel if the application's client has `failoverDetector`. Calls `onFailover` when a sentinel announces
 * the new primary. The caller closes the connections.
 *
 * The detector of ioredis is off, because it subscribes again to a lost sentinel without handling the promise of that command. Closing the
 * connection at that moment would end the process.
 */
export function detectFailovers(options: RedisOptions, onFailover: () => void): RedisConnection[] {
  if (options.failoverDetector !== true) return [];
  const { name, family, protocol, sentinelUsername: username, sentinelPassword: password, sentinelTLS: tls } = options;
  let lastAnnouncement: string | undefined;
  return sentinelsOf(options).map((sentinel) => {
    const subscribe = () => connection.redis.subscribe('+switch-master');
    const connection: RedisConnection = new RedisConnection(
      {
        options: { family, protocol, username, password, tls, ...sentinel },
        credentials: async () => ({}),
        selector: undefined,
        server: sentinel.host,
      },
      // A missing sentinel is no trouble, because the probes of the transport also notice a failover, only later.
      { prepare: subscribe, probe: subscribe, onChange: () => {}, onError: () => {} },
    );
    connection.redis.on('message', (_channel: string, announcement: string) => {
      // Each sentinel sends the same text: the name, the old address and the new address.
      if (announcement === lastAnnouncement || !announcement.startsWith(`${name} `)) return;
      lastAnnouncement = announcement;
      onFailover();
    });
    connection.connect();
    return connection;
  });
}
