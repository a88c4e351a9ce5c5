// Passes the application's own clients to the transport, which brings another version of ioredis.
import { redisTransport } from '@paxakos/transport-redis';
// biome-ignore lint/correctness/noUndeclaredDependencies: the test installs this package
import { Cluster, Redis } from 'ioredis';

redisTransport({ client: new Redis({ lazyConnect: true }) });
redisTransport({ client: new Cluster([], { lazyConnect: true }) });
// @ts-expect-error: the options of a client are no client
redisTransport({ client: { host: '127.0.0.1' } });
