import type { ClientServices } from '@paxakos/coordination';
import { type Decoration, defineDecoration, type Later, later } from '@paxakos/core/contracts';
import { checkNames } from '@paxakos/core/plugin-kit';
import { ClientServer } from './client-server.ts';
import { ClientTable } from './client-table.ts';
import { QueryRunner } from './query-runner.ts';

/** The API of this decoration: `node.clients`. */
export interface Clients extends ClientServices {
  /** The number of clients that have used this member within the last 30 s. */
  readonly count: number;
  /** The number of requests that this member is working on, or whose answers it remembers. */
  readonly requests: number;
}

/** The result of `clients`. `locks` and `maps` must be added after it, so that they can serve clients. */
export type ClientsDecoration = Decoration<'clients', Clients, { readonly locks: Later; readonly maps: Later }>;

/**
 * Creates a decoration that serves processes that are not members. They use `connect`. While no client exists, the decoration has no timer
 * and sends nothing. It has no options.
 *
 * @returns The decoration. Its API is `node.clients`.
 * @example
 * ```ts
 * const node = await createNode(options).with(trackLeadership()).with(delegation()).with(clients()).with(locks()).start();
 * ```
 */
export function clients(options: Readonly<Record<string, never>> = {}): ClientsDecoration {
  checkNames('clients', options, []);
  return defineDecoration()({
    name: 'clients',
    needs: { locks: later(), maps: later() },
    inert: { count: 0, requests: 0, serve: () => {} },
    install(host): Clients {
      const table = new ClientTable(host);
      const queries = new QueryRunner(host);
      new ClientServer(host, table, queries);
      return {
        get count() {
          return table.size;
        },
        get requests() {
          return table.requests;
        },
        serve: (name, service) => queries.add(name, service),
      };
    },
  });
}
