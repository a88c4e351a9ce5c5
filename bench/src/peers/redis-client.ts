import { createRequire } from 'node:module';
import { type ChainableCommander, Redis } from 'ioredis';
import { anyAccount, hotAccount } from '../overlap/accounts.ts';
import {
  keyOf,
  keys,
  lockNameOf,
  type OperationName,
  type Operations,
  Participant,
  payloadText,
} from '../participant.ts';
import { until } from '../until.ts';

const require = createRequire(import.meta.url);

/** The part of `redlock` that is used here. The package does not export its types. */
type Redlock = new (
  servers: readonly Redis[],
) => {
  using(names: string[], durationMs: number, fn: (signal: AbortSignal) => Promise<boolean>): Promise<boolean>;
};

const transferScript = `
  redis.call('set', KEYS[1], (redis.call('get', KEYS[1]) or 0) - 1)
  redis.call('set', KEYS[2], (redis.call('get', KEYS[2]) or 0) + 1)`;

const connectAll = (urls: readonly string[]): Redis[] =>
  urls.map((url) => new Redis(url, { enableAutoPipelining: true }));

/** Returns how often each server has run a command, also for a primary or a script. */
function callsOf(servers: readonly Redis[], command: string): Promise<number[]> {
  const calls = new RegExp(`cmdstat_${command}:calls=(\\d+)`);
  return Promise.all(servers.map(async (server) => Number(calls.exec(await server.info('commandstats'))?.[1] ?? 0)));
}

/** Writes to a primary, and waits for one replica, if it has any. `WAIT` blocks its connection, so the writes of one turn share one. */
export class RedisClient extends Participant {
  protected readonly operations: Operations = {
    append: { call: () => this.#written(this.#pipeline().rpush('log', payloadText)) },
    set: { call: (index) => this.#written(this.#pipeline().set(keyOf(index), payloadText)) },
    hotTransfer: { call: () => this.#written(this.#pipeline().evalsha(this.#transfer, 2, hotAccount, anyAccount())) },
    get: { call: (index) => this.#primary.get(keyOf(index)), isRight: (value) => value === payloadText },
  };
  readonly #servers: readonly Redis[];
  readonly #primary: Redis;
  /** The hash of `transferScript`. */
  #transfer = '';
  #writes: ChainableCommander | undefined;
  #sent: Promise<void> | undefined;

  private constructor(servers: readonly Redis[]) {
    super();
    this.#servers = servers;
    this.#primary = servers[0] as Redis;
  }

  /** The first address is that of the primary. */
  static async start(urls: readonly string[]): Promise<RedisClient> {
    const client = new RedisClient(connectAll(urls));
    const replicas = urls.length - 1;
    const areOnline = async (): Promise<boolean> =>
      ((await client.#primary.info('replication')).match(/state=online/g) ?? []).length === replicas;
    await until(areOnline, () => 'the replicas of Redis have not connected');
    client.#transfer = String(await client.#primary.script('LOAD', transferScript));
    await client.run('set', { inFlight: keys.length, operations: keys.length });
    await client.#primary.wait(replicas, 0);
    return client;
  }

  async applied(operation: OperationName): Promise<readonly number[]> {
    return operation === 'get' ? [] : callsOf(this.#servers, operation === 'set' ? 'set' : 'rpush');
  }

  #pipeline(): ChainableCommander {
    this.#writes ??= this.#primary.pipeline();
    return this.#writes;
  }

  #written(writes: ChainableCommander): Promise<void> {
    this.#sent ??= this.#send(writes);
    return this.#sent;
  }

  async #send(writes: ChainableCommander): Promise<void> {
    await new Promise((resolve) => process.nextTick(resolve));
    this.#writes = undefined;
    this.#sent = undefined;
    if (this.#servers.length > 1) writes.wait(1, 0);
    for (const [error] of (await writes.exec()) ?? []) if (error !== null) throw error;
  }
}

const isHeld = async (signal: AbortSignal): Promise<boolean> => !signal.aborted;

/** Takes each lock on a majority of the servers. */
export class RedlockClient extends Participant {
  protected readonly operations: Operations;
  readonly #servers: readonly Redis[];

  private constructor(servers: readonly Redis[]) {
    super();
    this.#servers = servers;
    const library = require('redlock') as { readonly default: Redlock };
    const redlock = new library.default(servers);
    this.operations = {
      lock: { call: (index) => redlock.using([lockNameOf(index)], 10_000, isHeld), isRight: Boolean },
    };
  }

  static async start(urls: readonly string[]): Promise<RedlockClient> {
    return new RedlockClient(connectAll(urls));
  }

  applied(): Promise<readonly number[]> {
    return callsOf(this.#servers, 'set');
  }
}
