import { type Decoration, InvalidError, type Later, later } from '@paxakos/core/contracts';
import { defineInternalDecoration } from '@paxakos/core/internal';
import { checkNames } from '@paxakos/core/plugin-kit';
import type { ClientServices } from '../contracts/client-service.ts';
import { type Authorize, ClientPolicy } from './client-policy.ts';
import { ClientServer } from './client-server.ts';
import { ClientTable } from './client-table.ts';
import { QueryRunner } from './query-runner.ts';

/** The API of this decoration: `node.clients`. */
export interface Clients extends ClientServices {
  /** The number of clients that have used this member within the last 30 s, and have not stopped. */
  readonly count: number;
  /** The number of requests that this member is working on, or whose answers it remembers. */
  readonly requests: number;
}

/** The options of `clients`. */
export interface ClientsOptions {
  /**
   * Allows or refuses each request of a client. Any result but `true`, and any error, refuses it with `PAXAKOS_FORBIDDEN`. All members
   * should have the same function.
   * @defaultValue every request is allowed
   */
  readonly authorize?: Authorize;
}

/** The result of `clients`. `locks` and `maps` must be added after it, so that they can serve clients. */
export type ClientsDecoration = Decoration<'clients', Clients, { readonly locks: Later; readonly maps: Later }>;

/**
 * Creates a decoration that serves processes that are not members. They use `connect`. While no client exists, the decoration has no timer
 * and sends nothing.
 *
 * @returns The decoration. Its API is `node.clients`.
 * @example
 * ```ts
 * const node = await createNode(options).with(trackLeadership()).with(delegation()).with(clients()).with(locks()).start();
 * ```
 */
export function clients(options: ClientsOptions | Readonly<Record<string, never>> = {}): ClientsDecoration {
  checkNames('clients', options, ['authorize']);
  const { authorize } = options;
  if (authorize !== undefined && typeof authorize !== 'function')
    throw new InvalidError('clients.authorize', authorize, 'pass a function that returns true to allow a request');
  return defineInternalDecoration()({
    name: 'clients',
    needs: { locks: later(), maps: later() },
    inert: { isRestricted: false, count: 0, requests: 0, serve: () => {}, guard: () => {}, interpret: () => {} },
    install(host): Clients {
      const table = new ClientTable(host);
      const queries = new QueryRunner(host);
      const policy = new ClientPolicy(host, authorize);
      new ClientServer(host, table, queries, policy);
      return {
        get count() {
          return table.size;
        },
        get requests() {
          return table.requests;
        },
        isRestricted: authorize !== undefined,
        serve: (name, service) => queries.add(name, service),
        guard: (guard) => policy.addGuard(guard),
        interpret: (meanings) => policy.addMeanings(meanings),
      };
    },
  });
}
