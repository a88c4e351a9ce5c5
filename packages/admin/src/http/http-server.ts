import type { createServer, RequestListener, Server } from 'node:http';

/** The maximum number of open connections. Further ones are closed at once. */
const connectionsMax = 2_048;
/** The timeouts for receiving a request, in milliseconds. */
const arrival = { headersTimeout: 10_000, requestTimeout: 30_000, connectionsCheckingInterval: 2_000 };
/** A connection on which nothing moves for this many milliseconds is closed, unless a route is still working on its answer. */
const idleMs = 30_000;

/** Returns an HTTP server with these limits, which does not listen yet. The caller passes `createServer`, so it decides when `node:http` loads. */
export function httpServer(create: typeof createServer, handle: RequestListener): Server {
  // The health checks of some load balancers have no Host header, even in HTTP/1.1.
  const server = create({ ...arrival, requireHostHeader: false }, (request, response) => {
    response.on('timeout', () => response.writableEnded && response.destroy());
    handle(request, response);
  });
  server.maxConnections = connectionsMax;
  server.timeout = idleMs;
  return server;
}
