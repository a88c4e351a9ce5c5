// Clusters with endpoints on loopback, and requests whose headers a test controls.
import { once } from 'node:events';
import { createServer, type IncomingMessage, type RequestListener, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { catchUp } from '@paxakos/catch-up';
import { coordinated, elections, locks, maps, presence } from '@paxakos/coordination';
import { createNode, type NodeOptions } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { delegation } from '@paxakos/delegation';
import { ensureLeadership } from '@paxakos/ensure-leadership';
import { heartbeats } from '@paxakos/heartbeats';
import { leadership } from '@paxakos/leadership';
import { metrics } from '@paxakos/metrics';
import { schedules } from '@paxakos/schedules';
import { livenessMs } from '@paxakos/testing';
import { trackLeadership } from '@paxakos/track-leadership';
import type { ExecutionContext } from 'ava';
import { type AdminOptions, admin } from '../src/index.ts';

export const token = 'the-admin-token';
export const bearer = { authorization: `Bearer ${token}` };

type Options = Pick<NodeOptions<never>, 'id' | 'members' | 'transport' | 'flags' | 'cluster'>;

export const startMember = (options: Options, adminOptions: AdminOptions, namesMap = true) =>
  createNode({ ...options, state: coordinated(), storage: false })
    .with(trackLeadership())
    .with(heartbeats())
    .with(ensureLeadership())
    .with(catchUp())
    .with(leadership({ stepMs: 2_000 }))
    .with(delegation())
    .with(locks())
    .with(elections())
    .with(maps((namesMap ? { config: true } : {}) as { config: true }))
    .with(schedules())
    .with(presence())
    .with(metrics())
    .with(admin(adminOptions))
    .start();

export type AdminMember = Awaited<ReturnType<typeof startMember>>;
type Target = AdminMember | string;

export function testCluster(t: ExecutionContext, founders: readonly string[]) {
  const network = memoryNetwork();
  const members = founders.map((id) => ({ id }));
  const start = async (id: string, options: AdminOptions = { port: 0, token }, flags = {}) => {
    const node = await startMember({ id, members, transport: network.transport(id), flags }, options);
    nodes.push(node);
    return node;
  };
  const nodes: AdminMember[] = [];
  t.teardown(async () => {
    network.heal();
    await Promise.all(nodes.map((node) => node.stop()));
  });
  return { network, start };
}

export async function startAlone(t: ExecutionContext, options?: AdminOptions) {
  const node = await testCluster(t, ['a']).start('a', options);
  await node.maps.config.get('founded');
  return node;
}

/** Starts a member with the token, and one without, which shows its own machine what holds no data. */
export async function startWithViewer(t: ExecutionContext) {
  const cluster = testCluster(t, ['a', 'b']);
  const [node, viewer] = await Promise.all([cluster.start('a'), cluster.start('b', { port: 0 })]);
  await node.maps.config.get('founded');
  return { node, viewer };
}

export async function startThree(t: ExecutionContext) {
  const cluster = testCluster(t, ['a', 'b', 'c']);
  const [a, b, c] = await Promise.all([cluster.start('a'), cluster.start('b'), cluster.start('c')]);
  await answerWith(a, '/api/cluster', ({ canLose, leader }) => canLose === 1 && leader !== null);
  return { ...cluster, a, b, c };
}

/** Serves `handle` on loopback, and resolves to the URL. */
export async function serve(t: ExecutionContext, handle: RequestListener): Promise<string> {
  const server = createServer(handle).listen(0, '127.0.0.1');
  t.teardown(() => server.close().closeAllConnections());
  await once(server, 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Sends a `POST` if there is a body. Resolves once the headers of the answer have arrived. */
export async function open(target: Target, path: string, body?: unknown, headers: object = bearer) {
  const url = (typeof target === 'string' ? target : target.admin.url) + path;
  const sent = request(url, { method: body === undefined ? 'GET' : 'POST', headers: { ...headers }, agent: false });
  sent.end(typeof body === 'string' ? body : JSON.stringify(body));
  const [response] = (await once(sent, 'response')) as [IncomingMessage];
  sent.on('error', () => {});
  return response;
}

export async function ask(target: Target, path: string, body?: unknown, headers?: object) {
  const response = await open(target, path, body, headers);
  const bytes = Buffer.concat(await response.toArray());
  const text = String(bytes);
  const json = response.headers['content-type']?.startsWith('application/json') ? JSON.parse(text) : undefined;
  return { status: response.statusCode, headers: response.headers, bytes, text, json };
}

type Json = Awaited<ReturnType<typeof ask>>['json'];

/** Repeats a request until its JSON meets a condition. A busy machine can make a member miss one survey. */
export async function answerWith(target: Target, path: string, isSo: (json: Json) => unknown, body?: object) {
  for (const limit = performance.now() + livenessMs; ; await sleep(50)) {
    const { json, text } = await ask(target, path, body, { ...bearer, accept: 'application/json' });
    if (isSo(json)) return json;
    if (performance.now() > limit) throw new Error(`${path} still answers ${text}`);
  }
}

/** Opens a stream. `next` resolves to its next line that is not `alive`, or to `undefined` at its end. */
export async function stream(target: Target, path: string, body?: object) {
  const response = await open(target, path, body);
  const lines = createInterface(response.on('error', () => {}))
    .on('error', () => {})
    [Symbol.asyncIterator]();
  const line = async () => JSON.parse((await lines.next()).value ?? 'null') ?? undefined;
  const next = async (): Promise<Json> => {
    const found = await line();
    return found?.type === 'alive' ? next() : found;
  };
  return { line, next, status: response.statusCode, close: () => response.destroy() };
}
