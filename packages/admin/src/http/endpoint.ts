import type { IncomingMessage, ServerResponse } from 'node:http';
import { showText } from '@paxakos/core/contracts';
import { realTimers, TimeLimit, whenAborted } from '@paxakos/core/plugin-kit';
import type { AdminNode } from '../cluster/admin-node.ts';
import { actionLogOf } from './action-log.ts';
import { type Exchange, exchangeOf } from './exchange.ts';
import { Fields, readBody, readQuery } from './fields.ts';
import { type Admission, tokenHeader } from './guard.ts';
import { answerOf, Refusal, statusOf, Timeout } from './refusal.ts';
import { Reply } from './reply.ts';
import type { Call, Route } from './route.ts';

/**
 * The maximum number of concurrent requests of one kind; further ones get 429. Ordinary requests with the token are one kind, and all others are
 * counted per route. So a flood of one kind cannot starve the probes or the operator.
 */
const requestsMax = 128;
const bodyMsMax = 30_000;
const timeoutMsMax = 86_400_000;
/** Load balancers send these probes with any `Host` header, such as the name of their backend. That is safe, because the answers hold no data. */
const probePaths: readonly unknown[] = ['/livez', '/readyz'];

/**
 * Serves HTTP requests. For each, it checks `Host` and `Origin`, finds the route, checks the token, applies the concurrency limit, reads the
 * fields, and calls the route. Any error becomes an `ErrorAnswer`. `node` is unset until the decoration is installed, and the probes work
 * without it.
 */
export class Endpoint {
  node: AdminNode | undefined;
  readonly #basePath: string;
  readonly #guard: Admission;
  readonly #routes: ReadonlyMap<string, Route>;
  readonly #running = new Map<string, number>();

  constructor(basePath: string, guard: Admission, routes: readonly Route[]) {
    this.#basePath = basePath;
    this.#guard = guard;
    this.#routes = new Map(routes.map((route) => [route.path, route]));
  }

  readonly handle = (request: object, response: object, next?: () => void): void => {
    const exchange = exchangeOf(request, response);
    // Split the URL into path and query. A proxy may send an absolute URL, so skip a scheme and a host.
    const [, whole = '', query = ''] =
      /^(?:https?:\/\/[^/?]*)?([^?]*)\??(.*)$/is.exec(exchange.request.url ?? '') ?? [];
    const isOwn = whole === this.#basePath || whole.startsWith(`${this.#basePath}/`);
    if (!isOwn && typeof next === 'function') next();
    else {
      const path = isOwn ? whole.slice(this.#basePath.length).replace(/(?<!\/)\/+$/, '') || '/' : undefined;
      exchange.takeOver();
      this.#serve(exchange, path, query).catch(() => exchange.response.destroy());
    }
  };

  async #serve(exchange: Exchange, path: string | undefined, query: string): Promise<void> {
    const { request, response } = exchange;
    const reply = new Reply(response);
    const limit = new CallLimit(response, this.node);
    let hasToken = false;
    let logAction: ReturnType<typeof actionLogOf>;
    try {
      this.#guard.checkSite(request, this.node?.host.node.members.all ?? [], probePaths.includes(path));
      const route = this.#routeOf(request, response, path);
      hasToken = this.#guard.admit(request, route.access);
      this.#count(route, hasToken, limit);
      limit.allow(bodyMsMax, 'none');
      const body = route.method === 'POST' ? await readBody(exchange, limit.signal, route.bodyMibMax) : {};
      const values = { ...readQuery(query, route.access === 'open'), ...body };
      // An open route accepts unknown fields, because browsers and monitors add fields of their own, such as `verbose`.
      const fields = new Fields(values, route.access === 'open' ? Object.keys(values) : (route.fields ?? []));
      const timeoutMs = fields.integer('timeoutMs', 1, timeoutMsMax) ?? route.timeoutMs;
      limit.allow(timeoutMs ?? (route.isStream ? undefined : 10_000), route.method === 'POST' ? 'unknown' : undefined);
      const acceptsJson = request.headers.accept?.includes('application/json') === true;
      logAction = actionLogOf(this.node, request, route, fields);
      const answer = await route.answer(this.#callOf({ fields, hasToken, acceptsJson, signal: limit.signal, reply }));
      logAction?.({ answer });
      logAction = undefined;
      if (answer) return reply.json(200, answer);
      limit.signal.throwIfAborted();
      reply.end();
    } catch (error) {
      // A route throws a `Timeout` of its own if it knows the effect and the cause.
      const isAborted = limit.signal.aborted && !(error instanceof Timeout);
      const answer = answerOf(isAborted ? limit.signal.reason : error, hasToken);
      // Answer a wrong token from the status page with 403 instead of 401. After a 401, the browser would forget the password of a proxy in front of
      // the node, and ask its user again.
      const status = answer.code === 'PAXAKOS_ADMIN_TOKEN' && tokenHeader in request.headers ? 403 : statusOf(answer);
      logAction?.({ error: answer });
      if (reply.hasBegun) return reply.breakOff({ type: 'error', ...answer });
      reply.json(status, answer, { ...(status === 401 && { 'www-authenticate': 'Bearer' }) });
    } finally {
      limit.end();
    }
  }

  #routeOf({ method, url = '' }: IncomingMessage, response: ServerResponse, path: string | undefined): Route {
    const route = this.#routes.get(path ?? '');
    if (route === undefined) {
      // The error quotes only the path, because the query may contain a secret.
      const [whole = ''] = url.split('?');
      // Ignore final slashes when guessing the route that was meant, because a proxy or a browser may have added one.
      const bare = whole.replace(/(?<!\/)\/+$/, '');
      const isMounted = path !== undefined && this.#basePath !== '';
      const meant =
        [...this.#routes.keys()].find((each) => bare.endsWith(each)) ??
        (whole.endsWith('/') && !isMounted && !bare.includes('/api/') ? '/' : undefined);
      const prefix = meant === '/' ? bare : bare.slice(0, -(meant?.length ?? 0));
      const remedy =
        meant !== undefined
          ? `ask for ${this.#basePath}${meant}, or set admin.basePath to ${showText(prefix || '/')}`
          : `open ${this.#basePath}/ for the status page; the README of @paxakos/admin lists all routes`;
      throw new Refusal('PAXAKOS_ADMIN_NOT_FOUND', `no route has the path ${showText(whole)}`, remedy);
    }
    if (method === route.method || (method === 'HEAD' && route.method === 'GET' && !route.isStream)) return route;
    // Open routes also accept OPTIONS, because HAProxy sends its health checks with that method by default.
    if (method === 'OPTIONS' && route.access === 'open') return route;
    response.setHeader('allow', route.method);
    throw new Refusal('PAXAKOS_ADMIN_METHOD', `${route.path} does not take ${method}`, `use ${route.method}`);
  }

  #count({ isStream, path, runningMax }: Route, hasToken: boolean, limit: CallLimit): void {
    const kind = hasToken && !isStream && runningMax === undefined ? 'requests with the token' : `${path} requests`;
    const running = this.#running.get(kind) ?? 0;
    if (running >= (runningMax ?? requestsMax)) {
      const problem = `${running} ${kind} are in progress`;
      throw new Refusal('PAXAKOS_ADMIN_BUSY', problem, 'try again later, or ask another member', 'none');
    }
    this.#running.set(kind, running + 1);
    limit.onEnd(() => this.#running.set(kind, (this.#running.get(kind) as number) - 1));
  }

  #callOf(parts: Omit<Call, 'node' | 'installed'>): Call {
    const installed = this.node;
    return {
      ...parts,
      installed,
      get node(): AdminNode {
        if (installed?.host.signal.aborted) throw stopped('none');
        if (installed?.hasStarted) return installed;
        const remedy = 'wait until it has read its log and opened its bus';
        throw new Refusal('PAXAKOS_ADMIN_STARTING', 'the node has not started yet', remedy, 'none');
      },
    };
  }
}

const stopped = (effect?: 'none'): Refusal =>
  new Refusal('PAXAKOS_STOPPED', 'the node has stopped', 'ask another member', effect);

/** Ends the work for a request when its time is up, its connection closes, or the node stops. */
class CallLimit {
  readonly #controller = new AbortController();
  readonly #cleanups: (() => unknown)[] = [];
  #limit: TimeLimit | undefined;

  constructor(response: ServerResponse, node: AdminNode | undefined) {
    response.once('close', () => this.#controller.abort());
    if (response.destroyed) this.#controller.abort();
    if (node?.host.signal.aborted === false)
      this.onEnd(whenAborted(node.host.signal, () => this.#controller.abort(stopped())));
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /**
   * Restarts the timeout with `ms`, or removes it if `ms` is `undefined`. `effect` goes into the timeout error, and tells the client whether the
   * request may still take effect.
   */
  allow(ms: number | undefined, effect: 'none' | 'unknown' | undefined): void {
    this.#limit?.cancel();
    if (ms === undefined) return;
    this.#limit = new TimeLimit(realTimers, ms, () => this.#controller.abort(new Timeout(ms, effect)));
  }

  onEnd(cleanup: () => unknown): void {
    this.#cleanups.push(cleanup);
  }

  end(): void {
    this.#limit?.cancel();
    this.#controller.abort();
    for (const cleanup of this.#cleanups) cleanup();
  }
}
