import { randomUUID } from 'node:crypto';
import { type ClusterMap, type ClusterMaps, connect, type Replica, startNode, startReplica } from 'paxakos';
import { until } from '../until.ts';
import type { Stop, Store, Value } from './store.ts';

/** How a process uses paxakos. */
export type OwnSetup =
  | { readonly via: 'startReplica'; readonly storage: string; readonly admin?: { port: number; token: string } }
  | { readonly via: 'startNode'; readonly storage: string; readonly transport: string }
  | { readonly via: 'connect'; readonly transport: string };

interface Api extends Pick<Replica, 'locks' | 'elections' | 'schedules'> {
  readonly maps: ClusterMaps<{ data: unknown; accounts: number }>;
  append(entry: object): Promise<{ applied(): Promise<unknown> }>;
  query(name: string, argument: unknown): Promise<unknown>;
}

function start({ via, ...options }: OwnSetup): Promise<unknown> {
  const member = new URL('../overlap/bank.js', import.meta.url);
  const common = { ...options, member, maps: { data: true, accounts: true }, schedules: true };
  if (via === 'startReplica') return startReplica(common as never);
  if (via === 'connect') return connect({ ...common, members: ['a'] } as never);
  return startNode({ ...common, id: 'a', members: ['a'], locks: true, elections: true } as never);
}

/** Starts a call that lasts until its signal is aborted. If it rejects, the process ends, and with it the row. */
function untilStopped(run: (signal: AbortSignal) => Promise<unknown>): Stop {
  const end = new AbortController();
  const running = run(end.signal);
  return () => {
    end.abort();
    return running;
  };
}

/** The features of paxakos, with its defaults. */
export class OwnStore implements Store {
  readonly #api: Api;
  readonly #map: ClusterMap;

  private constructor(api: Api) {
    this.#api = api;
    this.#map = api.maps.data;
  }

  static async open(setup: OwnSetup): Promise<OwnStore> {
    return new OwnStore((await start(setup)) as Api);
  }

  set(key: string, value: Value): Promise<unknown> {
    return this.#map.set(key, value);
  }

  async get(key: string): Promise<unknown> {
    return (await this.#map.get(key))?.value;
  }

  getMany(keys: readonly string[]): Promise<readonly unknown[]> {
    return this.#map.getMany(keys);
  }

  increment(key: string): Promise<number> {
    return this.#map.increment(key);
  }

  entries(prefix: string): Promise<readonly unknown[]> {
    return this.#map.entries({ prefix });
  }

  deletePrefix(prefix: string): Promise<unknown> {
    return this.#map.delete({ prefix });
  }

  async watch(key: string, onChange: () => void): Promise<Stop> {
    await this.set(key, '');
    const end = new AbortController();
    const changes = this.#map.watch(key, { signal: end.signal });
    await changes.next();
    const read = async (): Promise<void> => {
      while (!(await changes.next()).done) onChange();
    };
    const reading = read();
    return () => {
      end.abort();
      return Promise.allSettled([reading]);
    };
  }

  setWatched(key: string, value: Value): Promise<unknown> {
    return this.set(key, value);
  }

  lock(name: string): Promise<unknown> {
    return this.#api.locks.using(name, () => {});
  }

  elect(name: string): Promise<unknown> {
    return this.#api.elections.run(name, async () => {});
  }

  transact(from: string, to: string): Promise<unknown> {
    return this.#api.maps.transaction(({ accounts }) => {
      accounts.set(from, (accounts.get(from) ?? 0) - 1);
      accounts.set(to, (accounts.get(to) ?? 0) + 1);
    });
  }

  async append(from: string, to: string): Promise<unknown> {
    return (await this.#api.append({ id: randomUUID(), type: 'transfer', from, to })).applied();
  }

  query(account: string): Promise<unknown> {
    return this.#api.query('balance', account);
  }

  plan(kind: string, key: string, data: object, group?: string): Promise<unknown> {
    return this.#api.schedules.plan(kind, key, { data, group });
  }

  async handle(kind: string, { concurrency }: { concurrency: number }, job: () => Promise<void>): Promise<Stop> {
    return untilStopped((signal) => this.#api.schedules.handle(kind, job, { concurrency, signal }));
  }

  async schedule(name: string, job: () => Promise<void>): Promise<Stop> {
    const { schedules } = this.#api;
    const stop = untilStopped((signal) => schedules.run(name, '@yearly', job, { signal }));
    await until(
      async () => (await schedules.list()).some((each) => each.name === name),
      () => 'the schedule is not listed',
    );
    return stop;
  }

  trigger(name: string): Promise<unknown> {
    return this.#api.schedules.trigger(name);
  }
}
