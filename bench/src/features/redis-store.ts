import { createRequire } from 'node:module';
import { join } from 'node:path';
import * as bullmq from 'bullmq';
import * as groupmq from 'groupmq';
import { Redis } from 'ioredis';
import { lock } from 'proper-lockfile';
import { deletePrefix, entriesOf } from './redis-ranges.ts';
import type { Stop, Store, Value } from './store.ts';

export interface PeerSetup {
  /** The Unix socket of the server. */
  readonly socket: string;
  /** If set, the locks are those of `proper-lockfile`, in this directory. */
  readonly lockDirectory?: string;
}

/** The part of `redlock` that is used here. The package does not export its types. */
interface Redlock {
  using(names: string[], durationMs: number, fn: () => Promise<void>): Promise<void>;
}

const transferScript = `
  redis.call('set', KEYS[1], (redis.call('get', KEYS[1]) or 0) - 1)
  return redis.call('incr', KEYS[2])`;

function encode(value: Value): string | Buffer {
  if (value instanceof Uint8Array) return Buffer.from(value.buffer, value.byteOffset, value.length);
  return typeof value === 'string' ? value : JSON.stringify(value);
}

function cached<Item>(items: Map<string, Item>, key: string, create: () => Item): Item {
  return items.getOrInsertComputed(key, create);
}

/** The features of paxakos as a user of Redis gets them: from `ioredis`, `redlock`, BullMQ and GroupMQ. */
export class RedisStore implements Store {
  readonly #setup: PeerSetup;
  readonly #redis: Redis;
  /** A worker refuses a connection that gives up a request. */
  readonly #ofQueues: Redis;
  readonly #redlock: Redlock;
  readonly #queues = new Map<string, bullmq.Queue>();
  readonly #groupQueues = new Map<string, groupmq.Queue>();
  #transferHash = '';

  private constructor(setup: PeerSetup) {
    this.#setup = setup;
    this.#redis = new Redis(setup.socket, { enableAutoPipelining: true });
    this.#ofQueues = new Redis(setup.socket, { maxRetriesPerRequest: null });
    const library = createRequire(import.meta.url)('redlock') as { default: new (servers: Redis[]) => Redlock };
    this.#redlock = new library.default([this.#redis]);
  }

  static async open(setup: PeerSetup): Promise<RedisStore> {
    const store = new RedisStore(setup);
    store.#transferHash = String(await store.#redis.script('LOAD', transferScript));
    return store;
  }

  set(key: string, value: Value): Promise<unknown> {
    return this.#redis.set(key, encode(value));
  }

  async get(key: string, like: Value): Promise<unknown> {
    if (like instanceof Uint8Array) return this.#redis.getBuffer(key);
    const text = await this.#redis.get(key);
    return typeof like === 'string' || text === null ? text : JSON.parse(text);
  }

  getMany(keys: readonly string[]): Promise<readonly unknown[]> {
    return this.#redis.mget([...keys]);
  }

  increment(key: string): Promise<number> {
    return this.#redis.incr(key);
  }

  entries(prefix: string): Promise<readonly unknown[]> {
    return entriesOf(this.#redis, prefix);
  }

  deletePrefix(prefix: string): Promise<unknown> {
    return deletePrefix(this.#redis, prefix);
  }

  async watch(key: string, onChange: () => void): Promise<Stop> {
    const subscriber = this.#redis.duplicate().on('message', onChange);
    await subscriber.subscribe(key);
    return () => subscriber.quit();
  }

  setWatched(key: string, value: Value): Promise<unknown> {
    const encoded = encode(value);
    return Promise.all([this.#redis.set(key, encoded), this.#redis.publish(key, encoded)]);
  }

  async lock(name: string): Promise<unknown> {
    const { lockDirectory } = this.#setup;
    if (lockDirectory === undefined) return this.#redlock.using([name], 10_000, async () => {});
    // With `realpath`, a file of this name would have to exist.
    const release = await lock(join(lockDirectory, name), { realpath: false });
    return release();
  }

  elect(name: string): Promise<unknown> {
    return this.lock(name);
  }

  transact(from: string, to: string): Promise<unknown> {
    return this.append(from, to);
  }

  append(from: string, to: string): Promise<unknown> {
    return this.#redis.evalsha(this.#transferHash, 2, from, to);
  }

  query(account: string): Promise<unknown> {
    return this.#redis.get(account);
  }

  plan(kind: string, jobId: string, data: object, groupId?: string): Promise<unknown> {
    if (groupId !== undefined) return this.#groupQueueOf(kind).add({ groupId, jobId, data });
    const queue = cached(this.#queues, kind, () => new bullmq.Queue(kind, { connection: this.#ofQueues }));
    // A job of paxakos is gone once it has succeeded.
    return queue.add(jobId, data, { removeOnComplete: true });
  }

  async handle(
    kind: string,
    { concurrency, hasGroups }: { concurrency: number; hasGroups?: boolean },
    handler: () => Promise<void>,
  ): Promise<Stop> {
    const worker = hasGroups
      ? new groupmq.Worker({ queue: this.#groupQueueOf(kind), handler, concurrency })
      : new bullmq.Worker(kind, handler, { connection: this.#ofQueues, concurrency });
    return () => worker.close();
  }

  schedule(name: string, job: () => Promise<void>): Promise<Stop> {
    return this.handle(name, { concurrency: 1 }, job);
  }

  trigger(name: string): Promise<unknown> {
    return this.plan(name, 'trigger', {});
  }

  #groupQueueOf(namespace: string): groupmq.Queue {
    return cached(this.#groupQueues, namespace, () => new groupmq.Queue({ redis: this.#ofQueues, namespace }));
  }
}
