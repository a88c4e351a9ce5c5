// Goal: the `admin` option listens from before the start until the stop, and brings metrics with it. Method: nodes with ports on loopback.
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { admin } from '@paxakos/admin';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { defineDecoration, type StartedNode, startNode } from '../../src/index.ts';

const alone = (cluster: string) => ({ id: 'a', members: ['a'], transport: 'memory:', cluster, locks: true }) as const;
const urlOf = (node: StartedNode<{ admin: true }>) => node.admin.url as string;

/** Resolves to a server that occupies a port. */
async function occupy(port = 0) {
  const server = createServer().listen(port, '127.0.0.1');
  await once(server, 'listening');
  return { port: (server.address() as AddressInfo).port, close: () => new Promise((resolve) => server.close(resolve)) };
}

test.serial('admin: a port alone gives metrics, and the stop frees the port', async (t) => {
  const node = await startNode({ ...alone('metrics'), admin: { port: 0 } });
  await node.locks.take('<script>');
  t.regex(urlOf(node), /^http:\/\/127\.0\.0\.1:[1-9]\d*$/);
  const text = await (await fetch(`${urlOf(node)}/metrics`)).text();
  t.regex(text, /^paxakos_append_duration_seconds_count\S* [1-9]/m);
  t.notRegex(text, /<script>/);
  await node.stop();
  await (await occupy(Number(new URL(urlOf(node)).port))).close();
});

test.serial('admin: a taken port fails the start, and leaves the storage free', async (t) => {
  const { port, close } = await occupy();
  const options = { ...alone('taken'), storage: dataFolder(t), admin: { port } };
  await t.throwsAsync(startNode(options), { code: 'PAXAKOS_INVALID', message: /^admin\.port is \d+: .* is in use/ });
  await (await startNode({ ...options, flags: { admin: false } })).stop();
  await close();
  await (await startNode(options)).stop();
});

test.serial('admin: answers probes during the start, and a failed start frees the port', async (t) => {
  const { port, close } = await occupy();
  await close();
  const statuses: number[] = [];
  const slow = defineDecoration()({
    name: 'slow',
    async install(): Promise<object> {
      for (const path of ['livez', 'readyz', 'api/status'])
        statuses.push((await fetch(`http://127.0.0.1:${port}/${path}`)).status);
      throw new Error('a drill');
    },
  });
  const starting = startNode({ ...alone('slow'), admin: admin({ port }), decorations: [slow] });
  await t.throwsAsync(starting, { code: 'PAXAKOS_DECORATION_FAILED' });
  t.deepEqual(statuses, [200, 503, 503]);
  await (await occupy(port)).close();
});

test.serial('admin: the compiler and the start refuse an unknown option, and metrics can be off', async (t) => {
  // @ts-expect-error: the option is misspelt
  await t.throwsAsync(startNode({ ...alone('typo'), admin: { port: 0, tokn: 'x' } }), { message: /^admin\.tokn/ });
  await using node = await startNode({
    ...alone('off'),
    admin: { port: 0, token: undefined },
    metrics: false,
  });
  t.is((await fetch(`${urlOf(node)}/metrics`)).status, 404);
});
