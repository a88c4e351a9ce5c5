// Goal: however an application mounts the handler, a request works or is refused with the remedy. Method: real Fastify and Express.
import { once } from 'node:events';
import { connect } from 'node:http2';
import test, { type ExecutionContext } from 'ava';
import express from 'express';
import Fastify, { type FastifyInstance } from 'fastify';
import type { Admin } from '../src/index.ts';
import { ask, bearer, serve, startAlone, stream, token } from './admin-cluster.ts';

const headers = { ...bearer, 'content-type': 'application/json' };
const options = { token, basePath: '/ops' };

function fastify(t: ExecutionContext, mount: (app: FastifyInstance) => unknown): Promise<string> {
  const app = Fastify({ forceCloseConnections: true });
  mount(app);
  t.teardown(() => app.close());
  return app.listen({ port: 0, host: '127.0.0.1' });
}

const mounts: Record<string, (t: ExecutionContext, handler: Admin['handler']) => Promise<string>> = {
  'a route of Fastify': (t, handler) => fastify(t, (app) => app.all('/ops/*', handler)),
  'an async route of Fastify': (t, handler) =>
    fastify(t, (app) => app.all('/ops/*', async (request, reply) => handler(request, reply))),
  'a hook of Fastify': (t, handler) => fastify(t, (app) => app.addHook('onRequest', handler)),
  Express: (t, handler) => serve(t, express().use(handler)),
  'Express with a JSON parser': (t, handler) => serve(t, express().use(express.json(), handler)),
  'Express with a raw parser': (t, handler) => serve(t, express().use(express.raw({ type: '*/*' }), handler)),
  'a server that pauses and decodes the request': (t, handler) =>
    serve(t, (request, response) => handler(request.setEncoding('utf8').pause(), response)),
};

for (const [name, mount] of Object.entries(mounts))
  test(`handler: serves probes, bodies and streams in ${name}`, async (t) => {
    const node = await startAlone(t, options);
    const url = await mount(t, node.admin.handler);
    t.like(await ask(url, '/ops/livez'), { status: 200, text: '[+] running ok\n' });
    const watch = await stream(url, '/ops/api/map/watch?map=config');
    t.is((await ask(url, '/ops/api/map/set', { map: 'config', key: 'k', value: 'ä' }, headers)).status, 200);
    t.like(await watch.next(), { key: 'k', value: 'ä' });
    t.is((await ask(url, '/ops/api/backup', undefined, {})).status, 401);
    t.is((await ask(url, '/other')).status, 404);
  });

test('handler: with the raw objects of Fastify, reads work, and a lost body is refused', async (t) => {
  const { admin } = await startAlone(t, options);
  const url = await fastify(t, (app) => app.all('/ops/*', ({ raw }, reply) => admin.handler(raw, reply.raw)));
  for (const framing of [{}, { 'transfer-encoding': 'chunked' }]) {
    const answer = await ask(url, '/ops/api/leader/transfer', { to: 'b' }, { ...headers, ...framing });
    t.like(answer, { status: 500, json: { effect: 'none' } });
    t.regex(answer.json.remedy, /not request\.raw/);
  }
  t.like(await ask(url, '/ops/api/status'), { status: 200, json: { id: 'a' } });
});

test('handler: a framework that answers first does not send a 200', async (t) => {
  const { admin } = await startAlone(t, { token });
  const url = await fastify(t, (app) => app.get('/*', async ({ raw }, reply) => admin.handler(raw, reply.raw)));
  const answer = await ask(url, '/readyz');
  t.is(answer.status, 500);
  t.regex(String(answer.headers['paxakos-remedy']), /pass request and reply/);
});

test('handler: names the basePath that is missing, and refuses arguments that it cannot answer', async (t) => {
  const { admin } = await startAlone(t, { token });
  const url = await fastify(t, (app) => app.get('/my/ops/*', admin.handler));
  const { json, text } = await ask(url, `/my/ops/api/status?token=${token}`);
  t.regex(json.remedy, /admin\.basePath to "\/my\/ops"/);
  t.false(text.includes(token));
  t.is((await ask(url, '/my/ops/readyz/')).json.remedy, 'ask for /readyz, or set admin.basePath to "/my/ops"');
  t.is((await ask(url, '/my/ops/')).json.remedy, 'ask for /, or set admin.basePath to "/my/ops"');
  t.regex((await ask(url, '/my/ops/api/none/')).json.remedy, /lists all routes/);
  t.throws(() => admin.handler({ url: '/livez' }, () => {}), { code: 'PAXAKOS_INVALID', message: /node:http/ });
});

test('errors: an answer has the option and the reason of the error as fields', async (t) => {
  const node = await startAlone(t, { port: 0, token });
  t.like((await ask(node, '/api/locks?other=1')).json, { code: 'PAXAKOS_INVALID', option: 'request.other' });
  await node.locks.take('job');
  const { text } = await ask(node, '/api/locks/hold', { name: 'job', waitMs: 0 });
  t.like(JSON.parse(text.trim().split('\n').at(-1) ?? ''), { code: 'PAXAKOS_LEASE_TIMEOUT', reason: 'held' });
});

test('handler: over HTTP/2, the authority counts as the Host', async (t) => {
  const { admin } = await startAlone(t, {});
  const app = Fastify({ http2: true }).all('/*', admin.handler);
  const session = connect(await app.listen({ port: 0, host: '127.0.0.1' }));
  t.teardown(() => app.close());
  t.teardown(() => session.destroy());
  const statusOf = async (name: string) =>
    (await once(session.request({ ':path': '/api/maps', ':authority': name }).resume(), 'response'))[0][':status'];
  t.deepEqual([await statusOf('localhost'), await statusOf('other.example')], [200, 403]);
});
