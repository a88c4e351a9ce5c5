import { setTimeout as sleep } from 'node:timers/promises';
import { type Failure, failureOf, until } from '@paxakos/testing';
import type { ExecutionContext } from 'ava';
import { type Client, connect } from 'paxakos';
import type { GuideShell } from './guide-shell.ts';

/** A write that the cluster has acknowledged. Its value is the token of the lock under which it was made. */
export interface Write {
  readonly key: string;
  readonly token: number;
  readonly version: number;
}

/** A client that takes a lock and writes a key, about ten times a second. */
export class ClientLoad {
  readonly writes: Write[] = [];
  readonly errors: Failure[] = [];
  readonly #client: Client<{ orders: unknown }>;
  readonly #ended = new AbortController();
  readonly #running: Promise<void>;

  private constructor(client: Client<{ orders: unknown }>) {
    this.#client = client;
    this.#running = this.#run();
  }

  static async start(t: ExecutionContext, shell: GuideShell): Promise<ClientLoad> {
    const transport = await shell.withPorts('tcp://a@127.0.0.1:7101,b@127.0.0.1:7102,c@127.0.0.1:7103');
    const client = await connect({ transport, members: ['a', 'b', 'c'], maps: { orders: true }, logger: false });
    const load = new ClientLoad(client);
    t.teardown(() => {
      load.#ended.abort();
      return client.stop();
    });
    await load.continues();
    return load;
  }

  /** Waits for writes that begin after this call. */
  continues(): Promise<void> {
    const count = this.writes.length + 3;
    return until('the client writes', () => this.writes.length >= count);
  }

  /** Ends the load. Resolves to the acknowledged writes that the cluster does not have. */
  async lostWrites(): Promise<readonly Write[]> {
    await this.continues();
    this.#ended.abort();
    await this.#running;
    const stored = new Map((await this.#client.maps.orders.entries()).map(({ key, value }) => [key, value]));
    return this.writes.filter(({ key, token }) => stored.get(key) !== token);
  }

  async #run(): Promise<void> {
    for (let number = 1; !this.#ended.signal.aborted; number += 1) {
      const key = `order-${number}`;
      await this.#client.locks
        .using('orders', async ({ token }) => {
          const { version } = await this.#client.maps.orders.set(key, token);
          this.writes.push({ key, token, version });
        })
        .catch((error: unknown) => this.errors.push(failureOf(error)));
      await sleep(100);
    }
  }
}

/** Returns the writes whose token or version is not greater than that of the write before. */
export function notRising(writes: readonly Write[]): readonly Write[] {
  return writes.filter(
    ({ token, version }, at) => token <= (writes[at - 1]?.token ?? 0) || version <= (writes[at - 1]?.version ?? 0),
  );
}
