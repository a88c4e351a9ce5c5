import type { OwnSetup } from './own-store.ts';
import type { PeerSetup } from './redis-store.ts';
import type { Store } from './store.ts';
import { fill, prefix, type Shape, type WorkloadName, workloads } from './workloads.ts';

/** A process that runs workloads against paxakos or against its peers. */
export class Caller {
  readonly #store: Store;

  private constructor(store: Store) {
    this.#store = store;
  }

  static async start(setup: OwnSetup | PeerSetup): Promise<Caller> {
    if ('via' in setup) return new Caller(await (await import('./own-store.ts')).OwnStore.open(setup));
    return new Caller(await (await import('./redis-store.ts')).RedisStore.open(setup));
  }

  /** Resolves to the milliseconds of one operation. */
  time(name: WorkloadName, shape: Shape, ms: number): Promise<number> {
    return workloads[name](this.#store, shape, ms);
  }

  async fill(shape: Shape): Promise<void> {
    await fill(this.#store, shape);
  }

  /** Deletes the keys of all workloads. */
  async clear(): Promise<void> {
    await this.#store.deletePrefix(prefix);
  }
}
