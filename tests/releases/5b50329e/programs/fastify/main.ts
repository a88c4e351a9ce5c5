// A Fastify service whose replicas share their settings, and never build the same report at the same time.
import { setTimeout as sleep } from 'node:timers/promises';
import Fastify from 'fastify';
import { isPaxakosError, startNode } from 'paxakos';
import { z } from 'zod';
import { clusterOptions } from '../launch/cluster-options.ts';

const app = Fastify({ logger: { level: 'warn' } });
const node = await startNode({
  ...clusterOptions('fastify'),
  logger: app.log,
  locks: true,
  maps: { settings: z.json() },
  // Fastify ends the open requests first, so none of them loses its lock. `close` also runs the `onClose` hooks, so a service
  // with jobs ends its workers before that call.
  stopOnSignals: { drain: () => app.close() },
});

/** Without a majority, a call would wait for 30 s. */
const soon = (): { signal: AbortSignal } => ({ signal: AbortSignal.timeout(5_000) });

app.put<{ Params: { name: string }; Body: z.core.util.JSONType }>('/settings/:name', ({ params, body }) =>
  node.maps.settings.set(params.name, body, soon()),
);

app.get<{ Params: { name: string } }>('/settings/:name', async ({ params }, reply) => {
  return (await node.maps.settings.get(params.name, soon())) ?? reply.callNotFound();
});

app.post<{ Params: { name: string } }>('/reports/:name', ({ params }) =>
  node.locks.using(
    `report/${params.name}`,
    async ({ token, signal }) => {
      // A real report would pass the token to its database, which refuses the writes of an earlier holder.
      await sleep(1_000, undefined, { signal });
      return { builtBy: node.id, token };
    },
    { waitMs: 0 },
  ),
);

app.get('/ready', async (_, reply) => {
  const { hasQuorum, problems } = await node.health();
  return reply.code(hasQuorum ? 200 : 503).send({ problems });
});

app.setErrorHandler((error, _, reply) => {
  if (!isPaxakosError(error)) throw error;
  const isHeld = isPaxakosError(error, 'PAXAKOS_LEASE_TIMEOUT') && error.reason === 'held';
  const status = isHeld ? 409 : error.code === 'PAXAKOS_INVALID' ? 400 : 503;
  return reply.code(status).send({ code: error.code, message: error.message });
});

console.log(`listens at ${await app.listen({ host: '127.0.0.1', port: Number(process.env['PORT'] ?? 3001) })}`);
