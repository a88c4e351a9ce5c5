// The program of each child process. It starts one participant, and calls its methods on request.
import type { BenchNode } from './bench-node.ts';
import type { BenchClient, BenchMember, BenchReplica } from './compare/coordinator.ts';
import type { FloorFollower, FloorLeader } from './compare/floor.ts';
import type { Caller } from './features/caller.ts';
import type { RedisRoutes } from './features/redis-routes.ts';
import type { BusyMember } from './memory/busy-member.ts';
import type { BankReplica } from './overlap/bank-replica.ts';
import type { BullmqClient } from './peers/bullmq-client.ts';
import type { EtcdClient } from './peers/etcd-client.ts';
import type { LockfileClient } from './peers/lockfile-client.ts';
import type { NatsClient } from './peers/nats-client.ts';
import type { RedisClient, RedlockClient } from './peers/redis-client.ts';
import type { WebServer } from './stores/web-server.ts';

/** The class of each participant. */
export interface Programs {
  readonly node: typeof BenchNode;
  readonly member: typeof BenchMember;
  readonly client: typeof BenchClient;
  readonly replica: typeof BenchReplica;
  readonly bank: typeof BankReplica;
  readonly floorLeader: typeof FloorLeader;
  readonly floorFollower: typeof FloorFollower;
  readonly etcd: typeof EtcdClient;
  readonly nats: typeof NatsClient;
  readonly redis: typeof RedisClient;
  readonly redlock: typeof RedlockClient;
  readonly lockfile: typeof LockfileClient;
  readonly bullmq: typeof BullmqClient;
  readonly web: typeof WebServer;
  readonly busy: typeof BusyMember;
  readonly caller: typeof Caller;
  readonly redisRoutes: typeof RedisRoutes;
}

/** A process loads only the code of its own participant, so that its memory is that of a real program. */
const programs: { readonly [Name in keyof Programs]: () => Promise<Programs[Name]> } = {
  node: async () => (await import('./bench-node.ts')).BenchNode,
  member: async () => (await import('./compare/coordinator.ts')).BenchMember,
  client: async () => (await import('./compare/coordinator.ts')).BenchClient,
  replica: async () => (await import('./compare/coordinator.ts')).BenchReplica,
  bank: async () => (await import('./overlap/bank-replica.ts')).BankReplica,
  floorLeader: async () => (await import('./compare/floor.ts')).FloorLeader,
  floorFollower: async () => (await import('./compare/floor.ts')).FloorFollower,
  etcd: async () => (await import('./peers/etcd-client.ts')).EtcdClient,
  nats: async () => (await import('./peers/nats-client.ts')).NatsClient,
  redis: async () => (await import('./peers/redis-client.ts')).RedisClient,
  redlock: async () => (await import('./peers/redis-client.ts')).RedlockClient,
  lockfile: async () => (await import('./peers/lockfile-client.ts')).LockfileClient,
  bullmq: async () => (await import('./peers/bullmq-client.ts')).BullmqClient,
  web: async () => (await import('./stores/web-server.ts')).WebServer,
  busy: async () => (await import('./memory/busy-member.ts')).BusyMember,
  caller: async () => (await import('./features/caller.ts')).Caller,
  redisRoutes: async () => (await import('./features/redis-routes.ts')).RedisRoutes,
};

/** The method of the first request is the name of a program. */
export interface Request {
  readonly id: number;
  readonly method: string;
  readonly args: readonly unknown[];
}

export interface Answer {
  readonly id: number;
  readonly result?: unknown;
  readonly failure?: string;
}

let participant: object | undefined;

async function handle({ method, args }: Request): Promise<unknown> {
  if (participant !== undefined) return Reflect.apply(Reflect.get(participant, method), participant, args);
  participant = await (await programs[method as keyof Programs]()).start(args[0] as never);
  return undefined;
}

process.on('disconnect', () => process.exit());
process.on('message', (request: Request) => {
  handle(request).then(
    (result) => process.send?.({ id: request.id, result } satisfies Answer),
    (error: unknown) => process.send?.({ id: request.id, failure: (error as Error).message } satisfies Answer),
  );
});
