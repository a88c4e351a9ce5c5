// Goal: a balancer sees whether a member is ready, however it asks. Method: a real HAProxy with one backend for each usual check.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ServerProcess } from '@paxakos/servers';
import { dataFolder, until } from '@paxakos/testing';
import test from 'ava';
import { startAlone, testCluster } from '../admin-cluster.ts';

const checks = [
  'GET /readyz',
  '/readyz',
  'HEAD /readyz',
  'GET /readyz/',
  'GET /readyz HTTP/1.1',
  '\n  http-check send meth GET uri /readyz ver HTTP/1.1 hdr Host my_backend',
  '\n  http-check send meth GET uri http://my-backend/readyz ver HTTP/1.1 hdr Host my-backend',
];

test('HAProxy: each form of httpchk passes for a ready member, and gets 503 from one that waits', async (t) => {
  const nodes = { ready: await startAlone(t), waiting: await testCluster(t, ['a', 'b']).start('a') };
  const folder = dataFolder(t);
  const config = [
    'global\n  maxconn 32\n  nbthread 1',
    'defaults\n  mode http\n  option log-health-checks',
    ...['connect', 'client', 'server', 'check'].map((name) => `  timeout ${name} 60s`),
    `frontend unused\n  bind ${join(folder, 'socket')}`,
    ...checks.flatMap((check, at) => [
      `backend check${at}\n  option httpchk ${check}`,
      ...Object.entries(nodes).map(
        ([name, { admin }]) => `  server ${name} ${new URL(admin.url as string).host} check inter 500`,
      ),
    ]),
  ];
  const file = join(folder, 'haproxy.cfg');
  writeFileSync(file, `${config.join('\n')}\n`);
  await using haproxy = new ServerProcess({ command: 'haproxy', args: ['-db', '-f', file], ready: /Health check/ });
  await haproxy.start();
  const statusOf = async (server: string, pattern: string) => {
    const found = () => new RegExp(`server ${server} .* code: (${pattern}),`).exec(haproxy.output)?.[1];
    await until(`a check of ${server}`, () => found() !== undefined);
    return found();
  };
  for (const [at, check] of checks.entries()) {
    // On a busy machine, a ready member may answer 503 at first.
    t.is(await statusOf(`check${at}/ready`, '[234]..'), '200', check);
    t.is(await statusOf(`check${at}/waiting`, '...'), '503', check);
  }
});
