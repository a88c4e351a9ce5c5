import { join } from 'node:path';
import { freePort } from '@paxakos/servers';
import { startSyncedRedis } from '../peers/servers.ts';
import { type Remote, startRemote } from '../remote.ts';
import type { Scope } from '../scope.ts';
import type { Caller } from './caller.ts';

/** An interface of paxakos. */
export const vias = ['startReplica', 'startNode', 'connect', 'cli', 'admin'] as const;
export type Via = (typeof vias)[number];

export const adminToken = 'the-token-of-the-benchmark';

/** The servers of one system. Each process starts at its first use, and serves all later rows, as it would in a service. */
export interface Stage {
  /** Resolves to a process that calls the system. For `cli` and `admin`, that process shares their data. */
  caller(via: Via): Promise<Remote<Caller>>;
  /** Resolves to the arguments of `node` that run a command of the command line. */
  command(args: readonly string[]): Promise<readonly string[]>;
  adminPort(): Promise<number>;
}

function lazy<Result>(create: () => Promise<Result>): () => Promise<Result> {
  let result: Promise<Result> | undefined;
  return () => (result ??= create());
}

export function ownStage(scope: Scope): Stage {
  const storage = scope.newDirectory();
  const transport = `tcp+unix://${scope.directory}`;
  // The first replica hosts, as the server of Redis does.
  const adminPort = lazy(async () => {
    const admin = { port: await freePort(), token: adminToken };
    await startRemote(scope, 'caller', { via: 'startReplica', storage, admin });
    return admin.port;
  });
  const replica = lazy(() => adminPort().then(() => startRemote(scope, 'caller', { via: 'startReplica', storage })));
  const node = lazy(() => startRemote(scope, 'caller', { via: 'startNode', storage: scope.newDirectory(), transport }));
  const client = lazy(() => node().then(() => startRemote(scope, 'caller', { via: 'connect', transport })));
  return {
    caller: (via) => ({ startNode: node, connect: client, startReplica: replica, cli: replica, admin: replica })[via](),
    command: (args) => adminPort().then(() => [scope.build.cli, ...args, '--data', storage]),
    adminPort,
  };
}

/** With `hasLockFiles`, the locks are those of `proper-lockfile`. */
export function peerStage(scope: Scope, hasLockFiles = false): Stage {
  const socket = join(scope.newDirectory(), 'redis.sock');
  const server = lazy(() => startSyncedRedis(scope, scope.newDirectory(), '--unixsocket', socket));
  const setup = { socket, ...(hasLockFiles && { lockDirectory: scope.newDirectory() }) };
  return {
    caller: lazy(() => server().then(() => startRemote(scope, 'caller', setup))),
    command: (args) => server().then(() => [join(import.meta.dirname, 'redis-script.js'), socket, ...args]),
    adminPort: lazy(() => server().then(async () => (await startRemote(scope, 'redisRoutes', socket)).port())),
  };
}
