import { freePort, natsServer, redisServer, type ServerProcess } from '@paxakos/servers';
import { type HasStatus, ids, leaderFirst, startNodes } from '../bench-cluster.ts';
import type { BenchNodeSetup } from '../bench-node.ts';
import { keys, type OperationName } from '../participant.ts';
import { type ProgramName, startEtcd, startNats, startRedis, startRedlock } from '../peers/servers.ts';
import { startRemote } from '../remote.ts';
import type { Scope } from '../scope.ts';
import { until } from '../until.ts';
import type { Crowd } from './coordinator.ts';
import type { Driver, System } from './system.ts';

export type SystemName =
  | 'floor'
  | 'bare'
  | 'json'
  | 'coordination'
  | `over-${'nats' | 'redis' | 'zmq'}`
  | 'etcd'
  | 'jetstream'
  | 'kv'
  | 'redis'
  | 'redlock';

interface Recipe {
  /** The program that must be installed. */
  readonly needs?: ProgramName;
  start(scope: Scope, crowd?: Crowd): Promise<System>;
}

export const systems: Readonly<Record<SystemName, Recipe>> = {
  floor: { start: startFloor },
  bare: { start: async (scope) => startCluster(scope, await loopback('tcp'), 'bare') },
  json: { start: async (scope) => startCluster(scope, await loopback('tcp'), 'json') },
  coordination: { start: startCoordination },
  'over-nats': { needs: 'nats-server', start: async (scope) => startOver(scope, await natsServer()) },
  'over-redis': { needs: 'redis-server', start: async (scope) => startOver(scope, await redisServer()) },
  'over-zmq': { start: async (scope) => startCluster(scope, await loopback('zmq+tcp'), 'bare') },
  etcd: { needs: 'etcd', start: startEtcd },
  jetstream: { needs: 'nats-server', start: (scope) => startNats(scope, 'stream') },
  kv: { needs: 'nats-server', start: (scope) => startNats(scope, 'bucket') },
  redis: { needs: 'redis-server', start: startRedis },
  redlock: { needs: 'redis-server', start: startRedlock },
};

/** Returns the address of a bus with a port for each node. The buses named `tcp` and `zmq` use Unix sockets instead. */
async function loopback(scheme: string): Promise<string> {
  const addresses = await Promise.all(ids.map(async (id) => `${id}@127.0.0.1:${await freePort()}`));
  return `${scheme}://${addresses.join(',')}`;
}

function clusterOf(nodes: readonly (Driver & HasStatus)[]): System {
  return {
    async roles() {
      const [leader, follower, follower2] = (await leaderFirst(nodes)) as readonly Driver[] as [Driver, Driver, Driver];
      return { leader, follower, follower2 };
    },
    statuses: () => Promise.all(nodes.map(async (node) => node.status())),
  };
}

/** On a very busy machine, a new cluster may need longer for its first entry than one call waits. */
async function writeFirst(nodes: readonly Driver[], operation: OperationName, operations: number): Promise<void> {
  const write = (): Promise<unknown> => (nodes[0] as Driver).run(operation, { inFlight: operations, operations });
  await write().catch((error: Error) => {
    console.error(`the first ${operation} of a new cluster has failed, and is tried once more: ${error.message}`);
    return write();
  });
}

async function startCluster(scope: Scope, bus: string, kind: BenchNodeSetup['kind']): Promise<System> {
  const nodes = await startNodes(scope, { bus, isAuthenticated: false, isDurable: true }, kind);
  // Without decorations, only an append elects a leader.
  await writeFirst(nodes, 'append', 1);
  return clusterOf(nodes);
}

async function startOver(scope: Scope, broker: ServerProcess & { readonly url: string }): Promise<System> {
  return { ...(await startCluster(scope, scope.own(broker).url, 'bare')), servers: [broker] };
}

async function startCoordination(scope: Scope, crowd?: Crowd): Promise<System> {
  const mapCount = crowd?.kind === 'maps' ? crowd.size : 1;
  const bus = await loopback('tcp');
  const nodes = await Promise.all(
    ids.map((id) => startRemote(scope, 'member', { id, ids, bus, directory: scope.newDirectory(), mapCount })),
  );
  await writeFirst(nodes, 'set', keys.length);
  const [member] = (await leaderFirst(nodes)) as [(typeof nodes)[number]];
  const client = await startRemote(scope, 'client', { bus, ids });
  const cluster = clusterOf(nodes);
  return {
    ...cluster,
    roles: async () => ({ ...(await cluster.roles()), client }),
    member,
    gather: (place, crowd) => (place === 'client' ? client : member).gather(crowd),
  };
}

async function startFloor(scope: Scope): Promise<System> {
  const port = await freePort();
  const leader = await startRemote(scope, 'floorLeader', { port, directory: scope.newDirectory() });
  const follow = () => startRemote(scope, 'floorFollower', { port, directory: scope.newDirectory() });
  const [follower, follower2] = await Promise.all([follow(), follow()]);
  await until(
    async () => (await leader.followers()) === 2,
    () => 'the followers of the floor have not connected',
  );
  return { roles: async () => ({ leader, follower, follower2 }) };
}
