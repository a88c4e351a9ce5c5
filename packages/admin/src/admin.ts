import { type Decoration, InvalidError } from '@paxakos/core/contracts';
import { internalHost } from '@paxakos/core/internal';
import { whenAborted } from '@paxakos/core/plugin-kit';
import { appendMeter, metrics, timedStorage } from '@paxakos/metrics';
import { adminBase, type OperatorApi, operatorApi } from './admin-base.ts';
import { type AdminOptions, checkedOptions } from './admin-options.ts';
import { type AdminNeeds, AdminNode } from './cluster/admin-node.ts';
import { Endpoint } from './http/endpoint.ts';
import { Guard } from './http/guard.ts';
import { Listener } from './http/listener.ts';
import { allRoutes } from './routes/all-routes.ts';

export type { AdminNeeds };

/** The API of this decoration: `node.admin`. */
export interface Admin extends OperatorApi {
  /** The address of the status page, such as `http://127.0.0.1:9100`; `undefined` without the option `port`. */
  readonly url: string | undefined;
  /**
   * Answers a request of `node:http`, Express or Fastify. If the path lies outside `basePath`, it calls `next`, or answers 404.
   *
   * @throws `InvalidError` (`PAXAKOS_INVALID`) only if the arguments are no such request and response.
   */
  handler(this: void, request: object, response: object, next?: () => void): void;
}

/** The decoration for one node. */
export interface AdminDecoration extends Decoration<'admin', Admin, AdminNeeds> {
  /** The functions of `@paxakos/metrics`, for `startNode`. The tarball of this package bundles them, so users need no second tarball. */
  readonly metricsPackage: object;
  /** Listens before the node starts, so that probes are answered while it reads its log. `startNode` calls this function. */
  listen(this: void): Promise<void>;
  /** Stops listening. Call it if the start fails after `listen`. A node that stops calls it by itself. */
  close(this: void): Promise<void>;
}

/**
 * Creates a decoration that serves probes, metrics, a status page and JSON routes over HTTP. Add it after the other decorations.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid. The start rejects with it if the port cannot be used.
 * @example
 * ```ts
 * const node = await createNode(options).with(admin({ port: 9100 })).start();
 * console.log(node.admin.url);
 * ```
 */
export function admin(options: AdminOptions = {}): AdminDecoration {
  const checked = checkedOptions(options);
  const endpoint = new Endpoint(checked.basePath, new Guard(checked), allRoutes());
  const handler = endpoint.handle;
  const listener = new Listener(checked, (request, response) => handler(request, response));
  return {
    ...adminBase(),
    inert: { url: undefined, handler, serveOperator: undefined },
    metricsPackage: { appendMeter, metrics, timedStorage },
    listen: async () => void (await listener.listen()),
    close: () => listener.close(),
    async install(host): Promise<Admin> {
      if (endpoint.node !== undefined)
        throw new InvalidError('admin', undefined, 'call admin() once for each node', 'belongs to another node');
      whenAborted(host.signal, () => void listener.close());
      const url = await listener.listen();
      endpoint.node = await AdminNode.install(internalHost(host));
      return { url, handler, ...operatorApi(endpoint.node) };
    },
  };
}
