// Starts the servers of each peer on the loopback interface, and one client in a process of its own.
import { spawnSync } from 'node:child_process';
import { freePort, natsServer, type RedisServer, redisServer, ServerProcess } from '@paxakos/servers';
import { ids } from '../bench-cluster.ts';
import type { Driver, System } from '../compare/system.ts';
import { startRemote } from '../remote.ts';
import type { Scope } from '../scope.ts';
import type { NatsSetup } from './nats-client.ts';

export type ProgramName = 'etcd' | 'nats-server' | 'redis-server';

const packages = {
  etcd: { debian: 'etcd-server', brew: 'etcd' },
  'nats-server': { debian: 'nats-server', brew: 'nats-server' },
  'redis-server': { debian: 'redis-server', brew: 'redis' },
};

/** Returns `undefined` if the program is not installed. */
export function versionOf(program: ProgramName): string | undefined {
  const { stdout, error } = spawnSync(program, ['--version'], { encoding: 'utf8' });
  return error === undefined ? (/\d+\.\d+\.\d+/.exec(stdout)?.[0] ?? 'of an unknown version') : undefined;
}

export function adviceFor(program: ProgramName): string {
  const { debian, brew } = packages[program];
  return `on Debian or Ubuntu run "sudo apt-get install ${debian}", on macOS "brew install ${brew}"`;
}

const systemOf = (client: Driver, servers: readonly ServerProcess[]): System => ({
  roles: async () => ({ client }),
  servers,
});
const urlsOf = (servers: readonly { readonly url: string }[]): string[] => servers.map(({ url }) => url);

/** Three members with the default settings. */
export async function startEtcd(scope: Scope): Promise<System> {
  const newUrl = async (): Promise<string> => `http://127.0.0.1:${await freePort()}`;
  const members = await Promise.all(ids.map(async (id) => ({ id, url: await newUrl(), peer: await newUrl() })));
  const servers = members.map(({ id, url, peer }) => {
    const args = [
      `--name=${id}`,
      `--data-dir=${scope.newDirectory()}`,
      `--listen-client-urls=${url}`,
      `--advertise-client-urls=${url}`,
      `--listen-peer-urls=${peer}`,
      `--initial-advertise-peer-urls=${peer}`,
      `--initial-cluster=${members.map((each) => `${each.id}=${each.peer}`).join(',')}`,
    ];
    return scope.own(new ServerProcess({ command: 'etcd', args, ready: /ready to serve client requests/ }));
  });
  await Promise.all(servers.map((server) => server.start()));
  return systemOf(await startRemote(scope, 'etcd', urlsOf(members)), servers);
}

/** Three servers with JetStream, and its default settings. */
export async function startNats(scope: Scope, store: NatsSetup['store']): Promise<System> {
  const ports = await Promise.all(ids.map(freePort));
  const routes = ports.map((port) => `nats-route://127.0.0.1:${port}`).join(', ');
  const start = async (port: number, index: number) => {
    const config = [
      `server_name: n${index}`,
      `jetstream { store_dir: ${JSON.stringify(scope.newDirectory())} }`,
      `cluster { name: bench, listen: "127.0.0.1:${port}", routes: [${routes}] }`,
    ];
    return scope.own(await natsServer({ config: config.join('\n') }));
  };
  const servers = await Promise.all(ports.map(start));
  const urls = Object.fromEntries(servers.map(({ url }, index) => [`n${index}`, url]));
  return systemOf(await startRemote(scope, 'nats', { urls, store }), servers);
}

/** Starts a Redis server that syncs its log after each batch of writes, and never rewrites it. */
export async function startSyncedRedis(scope: Scope, directory: string, ...args: string[]): Promise<RedisServer> {
  const settings = '--appendonly yes --appendfsync always --auto-aof-rewrite-percentage 0 --repl-diskless-sync-delay 0';
  return scope.own(await redisServer({ args: [...settings.split(' '), '--dir', directory, ...args] }));
}

/** A primary and two replicas, with syncs. */
export async function startRedis(scope: Scope): Promise<System> {
  const primary = await startSyncedRedis(scope, scope.newDirectory());
  const follow = () => startSyncedRedis(scope, scope.newDirectory(), '--replicaof', '127.0.0.1', `${primary.port}`);
  const servers = [primary, await follow(), await follow()];
  return systemOf(await startRemote(scope, 'redis', urlsOf(servers)), servers);
}

/** Three independent servers that store nothing. */
export async function startRedlock(scope: Scope): Promise<System> {
  const servers = await Promise.all(ids.map(async () => scope.own(await redisServer())));
  return systemOf(await startRemote(scope, 'redlock', urlsOf(servers)), servers);
}
