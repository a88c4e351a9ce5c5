// Goal: `--all` changes all failed jobs, and reports a failure after the first batch. Method: a real node, and a server that stops.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { until } from '@paxakos/testing';
import test from 'ava';
import { startNode } from 'paxakos';
import { AdminClient } from '../../src/cluster/admin-client.ts';
import { changeAll } from '../../src/cluster/job-batches.ts';

test('jobs --all: cancels each failed job, and no other', async (t) => {
  const count = 501;
  const options = { id: 'a', members: ['a'], transport: 'memory:', logger: false } as const;
  const node = await startNode({ ...options, schedules: true, admin: { port: 0, token: 'secret' } });
  t.teardown(async () => void (await node.stop()));
  void node.schedules.handle('mail', () => Promise.reject(new Error('no paper')));
  await Promise.all(Array.from({ length: count }, (_, at) => node.schedules.plan('mail', `${at}`)));
  await node.schedules.plan('mail', 'later', { at: new Date('8000-01-01') });
  await until('the failures', async () => (await node.schedules.jobKinds())[0]?.failed === count);
  const client = new AdminClient(`${node.admin.url}`, 'secret', 60_000);
  t.like(await changeAll(client, 'cancel', { kind: 'mail', state: 'failed' }), { count });
  t.like(await node.schedules.jobKinds(), [{ failed: 0, waiting: 1 }]);
});

test('jobs --all: a failure after the first batch does not say that nothing has changed', async (t) => {
  const server = createServer((request, response) => {
    server.close();
    request.resume();
    response.writeHead(200, { 'content-type': 'application/json', connection: 'close' });
    response.end(JSON.stringify({ count: 500, after: 'k' }));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const client = new AdminClient(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, 'secret', 60_000);
  const error = await t.throwsAsync(changeAll(client, 'cancel', { kind: 'mail' }), { message: /at least 500/ });
  t.like(error, { exitCode: 7 });
});
