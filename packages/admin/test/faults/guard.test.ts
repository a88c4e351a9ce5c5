// Goal: a request without the token, with a wrong one, or from another site changes nothing and reveals no value. Method: send a valid
// request of each route, in each of these ways, to a node in which every kind of value is a marked secret.
import { readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import type { AdminOptions } from '../../src/index.ts';
import { allRoutes } from '../../src/routes/all-routes.ts';
import { answerWith, ask, bearer, open, serve, startAlone, stream, token } from '../admin-cluster.ts';

/** The README is the specification. A route that the code opens further than that must fail here. */
const documented = [...readFileSync('README.md', 'utf8').matchAll(/^\| `(GET|POST) (\S+)` \| (\w+) \|/gm)].map(
  ([, method, path = '', access]) => ({ method, path, access }),
);

const fieldsOf = (hold: string): Record<string, Record<string, unknown>> => ({
  '/api/can-stop': { id: 'a' },
  '/api/members/add': { member: { id: 'x', votes: false } },
  '/api/members/remove': { id: 'learner', force: true },
  '/api/members/replace': { id: 'learner', member: { id: 'y' }, force: true },
  '/api/members/promote': { id: 'learner', force: true },
  '/api/members/set-address': { id: 'learner', address: 'elsewhere' },
  '/api/force-active': { id: 'a', force: true },
  '/api/locks/revoke': { name: 'report' },
  '/api/locks/hold': { name: 'free' },
  '/api/locks/renew': { hold },
  '/api/locks/release': { hold },
  '/api/recipes/list': { recipe: 'presence' },
  '/api/schedules/trigger': { name: 'nightly' },
  '/api/schedules/pause': { name: 'nightly' },
  '/api/schedules/resume': { name: 'nightly' },
  '/api/schedules/history': { name: 'nightly' },
  '/api/map/get': { map: 'config', key: 'key' },
  '/api/map/list': { map: 'config' },
  '/api/map/watch': { map: 'config' },
  '/api/map/set': { map: 'config', key: 'key', value: 1 },
  '/api/map/check-set': { map: 'config', key: 'key', value: 1 },
  '/api/map/delete': { map: 'config', key: 'key' },
  '/api/maps/set-limits': { keysMax: 100_000 },
});

async function nodeWithSecrets(t: ExecutionContext, options: AdminOptions) {
  const node = await startAlone(t, options);
  let runs = 0;
  await node.members.add({ id: 'learner', votes: false });
  await node.maps.config.set('key', 'SECRET of a map');
  await node.locks.take('report', { value: 'SECRET of a holder' });
  node.locks.take('report', { value: 'SECRET of a waiter' }).catch(() => {});
  await node.locks.take('election/cron', { value: 'SECRET of an election' });
  await node.presence.join('api', 'SECRET of a group');
  void node.schedules.run('nightly', '0 0 29 2 *', () => {
    runs += 1;
    throw new Error('SECRET of a job');
  });
  await node.schedules.trigger('nightly');
  await until('the run', () => runs === 1);
  const unlisten = node.on('apply', () => {
    unlisten();
    throw new Error('SECRET of a hook');
  });
  await node.maps.config.set('other', 0);
  while ((await node.schedules.list())[0]?.last === null);
  const fingerprint = async () => ({
    members: node.members.all,
    items: await node.maps.config.entries(),
    keysMax: (await node.maps.getLimits()).keysMax,
    locks: (await node.locks.list())
      .filter(({ name }) => !name.startsWith('paxakos/'))
      .map(({ holders, name }) => [name, holders.map((holder) => [holder.token, holder.isRevoked])]),
    runs,
  });
  return { node, fingerprint };
}

/** Sends the request of each route, and checks its status. A stream that is wrongly admitted fails at its status. */
async function checkRoutes(t: ExecutionContext, url: string, hold: string, headers: object, statuses: object) {
  for (const { access = '', method, path } of documented) {
    const fields = fieldsOf(hold)[path] ?? {};
    const query = method === 'GET' ? `?${new URLSearchParams(fields as Record<string, string>)}` : '';
    const response = await open(url, path + query, method === 'POST' ? fields : undefined, headers);
    const wanted = Reflect.get(statuses, access);
    const what = `${path} with ${JSON.stringify(headers)}`;
    // A probe may fail on a busy machine.
    t.is(path === '/readyz' && response.statusCode === 503 ? 200 : response.statusCode, wanted, what);
    const text = String(Buffer.concat(await response.toArray()));
    t.notRegex(text, /SECRET|the-admin-token/, what);
    t.is(response.headers['access-control-allow-origin'], undefined);
    if (wanted !== 200) t.deepEqual(Object.keys(JSON.parse(text)), ['code', 'message', 'remedy'], what);
  }
}

test('routes: the README lists each route with its access, and each POST needs the token', (t) => {
  const lines = (routes: typeof documented) =>
    routes.map(({ access, method, path }) => `${method} ${path} ${access}`).sort();
  t.deepEqual(lines([...allRoutes()]), lines(documented));
  t.true(documented.every(({ access, method }) => method === 'GET' || access === 'token'));
});

test('guard: without the token, with a wrong one or from another site, no route changes anything or shows a value', async (t) => {
  const { node, fingerprint } = await nodeWithSecrets(t, { port: 0, token });
  const url = node.admin.url as string;
  const { hold } = await (await stream(node, '/api/locks/hold', { name: 'held', ttlMs: 60_000 })).next();
  t.teardown(async () => void (await ask(node, '/api/locks/release', { hold })));
  const before = await fingerprint();
  const locked = { open: 200, local: 401, token: 401 };
  const foreign = { open: 403, local: 403, token: 403 };
  // A bare `proxy_pass` of nginx sends each visitor's request from loopback, without a header that shows the proxy.
  await checkRoutes(t, url, hold, {}, locked);
  await checkRoutes(t, url, hold, { authorization: `Bearer ${token.slice(0, -1)}` }, locked);
  await checkRoutes(t, url, hold, { 'paxakos-token': token.slice(0, -1) }, { open: 200, local: 403, token: 403 });
  await checkRoutes(t, url, hold, { ...bearer, origin: 'https://other.example' }, foreign);
  await checkRoutes(t, url, hold, { ...bearer, host: 'other.example', origin: 'http://other.example' }, foreign);
  const statusWith = async (headers: object) => (await ask(node, '/api/locks', undefined, headers)).status;
  for (const wrong of [`${token}x`, token.toUpperCase()])
    t.is(await statusWith({ authorization: `Bearer ${wrong}` }), 401);
  t.is(await statusWith({ 'x-forwarded-for': '192.0.2.1' }), 401);
  t.is(await statusWith({ 'paxakos-token': '' }), 403);
  t.regex((await ask(node, '/api/locks', undefined, { 'paxakos-token': '' })).text, /this request needs the token/);
  t.is(await statusWith({ 'paxakos-token': '', 'x-forwarded-for': '192.0.2.1' }), 403);
  t.is(await statusWith({ 'paxakos-token': token, origin: 'https://other.example' }), 403);
  // A proxy may send a token of its own, or add that of the node.
  t.is(await statusWith({ 'paxakos-token': token, authorization: 'Bearer of-a-proxy' }), 200);
  t.is(await statusWith({ 'paxakos-token': '', 'x-forwarded-for': '192.0.2.1', ...bearer }), 200);
  for (const origin of ['null', 'http://127.0.0.1:1', `${url}.other.example`]) t.is(await statusWith({ origin }), 403);
  for (const host of ['localhost.other.example', '192.0.2.1']) t.is(await statusWith({ host }), 403);
  t.deepEqual(await fingerprint(), before);
  t.is((await ask(node, '/api/locks/release', { hold }, { ...bearer, origin: url })).status, 200);
  // The secrets are there, so their absence above means something.
  const shown = JSON.stringify(await answerWith(node, '/api/overview', (overview) => overview.schedules));
  for (const kind of ['a map', 'a holder', 'a waiter', 'an election', 'a group', 'a job', 'a hook'])
    t.true(shown.includes(`SECRET of ${kind}`), kind);
});

test('guard: a node without a token is read-only, whatever token a request sends', async (t) => {
  const { node, fingerprint } = await nodeWithSecrets(t, { port: 0 });
  const before = await fingerprint();
  const headers = { authorization: 'Bearer undefined' };
  await checkRoutes(t, node.admin.url as string, '', headers, { open: 200, local: 200, token: 403 });
  await checkRoutes(
    t,
    node.admin.url as string,
    '',
    { 'x-forwarded-for': '192.0.2.1' },
    { open: 200, local: 403, token: 403 },
  );
  t.deepEqual(await fingerprint(), before);
});

test('guard: another machine gets only the probes, the metrics and the empty page without the token', async (t) => {
  const { node } = await nodeWithSecrets(t, { token });
  const url = await serve(t, (request, response) => {
    Object.defineProperty(request.socket, 'remoteAddress', { value: '192.0.2.1' });
    node.admin.handler(request, response);
  });
  await checkRoutes(t, url, '', {}, { open: 200, local: 401, token: 401 });
  t.is((await ask(url, '/api/status')).status, 200);
});

test('guard: beyond loopback, the Host may be an IP address, the machine, a member or an allowed name', async (t) => {
  const node = await startAlone(t, { token, allowedHosts: ['Ops.example', '.svc.example'] });
  await node.members.add({ id: 'b', address: 'tcp://b.example:7000', votes: false });
  const url = await serve(t, node.admin.handler);
  const statusOf = async (host: string, path = '/metrics') => (await ask(url, path, undefined, { host })).status;
  for (const host of [
    '192.0.2.7:9100',
    '[2001:db8::1]:9100',
    hostname(),
    'b.example:1',
    'OPS.example.',
    'x.svc.example',
  ])
    t.is(await statusOf(host), 200, host);
  for (const host of ['other.example', 'xsvc.example', 'a.ops.example', 'ops.example@other.example'])
    t.is(await statusOf(host), 403, host);
  t.is(await statusOf('ops.example', '/api/status'), 401, 'a proxy on this machine');
});

test('guard: under any other name, the probes answer, and beyond loopback so does a program with the token', async (t) => {
  const url = await serve(t, (await startAlone(t, { token })).admin.handler);
  const onLoopback = await startAlone(t);
  for (const host of ['paxakos:7401', 'paxakos.shop.svc', 'outbound|7401||paxakos']) {
    const statusOf = async (path: string, more = {}) => (await ask(url, path, undefined, { host, ...more })).status;
    for (const path of ['/api/maps', '/metrics']) {
      t.is(await statusOf(path, bearer), 200);
      t.is(await statusOf(path), 403);
      t.is(await statusOf(path, { authorization: 'Bearer wrong' }), 403);
      t.is(await statusOf(path, { ...bearer, origin: `http://${host}` }), 403);
      t.is((await ask(onLoopback, path, undefined, { ...bearer, host })).status, 403);
    }
    for (const target of [url, onLoopback]) t.is((await ask(target, '/livez', undefined, { host })).status, 200);
  }
});

test('guard: a body of more than 2 MiB is refused, whether or not it announces its length', async (t) => {
  const node = await startAlone(t);
  const body = `${' '.repeat(2 * 1_024 * 1_024)}{"map":"config","key":"key","value":1}`;
  for (const headers of [{}, { 'transfer-encoding': 'chunked' }]) {
    const answer = await ask(node, '/api/map/set', body, { ...bearer, ...headers, connection: 'keep-alive' });
    t.like(answer, { status: 413, json: { code: 'PAXAKOS_ADMIN_TOO_LARGE' } });
  }
  t.is(await node.maps.config.get('key'), undefined);
});

test('guard: streams are limited, leave room for other requests, and free their places', async (t) => {
  const node = await startAlone(t);
  const watch = () => stream(node, '/api/map/watch?map=config');
  const watches = await Promise.all(Array.from({ length: 128 }, watch));
  t.true(watches.every(({ status }) => status === 200));
  t.is((await watch()).status, 429);
  t.is((await ask(node, '/api/status')).status, 200);
  t.is((await ask(node, '/api/backup')).status, 200);
  for (const { close } of watches) close();
  await answerWith(node, '/api/map/watch?map=none', ({ code }) => code === 'PAXAKOS_ADMIN_NOT_FOUND');
});

test('guard: the page allows only its own script and style, and no frame', async (t) => {
  const { headers } = await ask(await startAlone(t), '/');
  const policy = String(headers['content-security-policy']);
  t.regex(
    policy,
    /^default-src 'none'; script-src 'sha256-[^' ]+'; style-src 'sha256-[^' ]+';.*frame-ancestors 'none'/,
  );
  t.is(headers['x-content-type-options'], 'nosniff');
});
