import type { AdminNode } from '../cluster/admin-node.ts';
import type { Fields } from './fields.ts';
import type { Access } from './guard.ts';
import type { Reply } from './reply.ts';

/** A request that the guard has admitted. */
export interface Call {
  /** The getter throws a `Refusal` if the node is still starting, or has stopped. */
  readonly node: AdminNode;
  /** The same node as `node`, but reading it never throws, so probes can use it during the start. `undefined` until `admin` is installed. */
  readonly installed: AdminNode | undefined;
  readonly fields: Fields;
  readonly hasToken: boolean;
  readonly acceptsJson: boolean;
  /** Aborted when the time is up, the connection closes, or the node stops. */
  readonly signal: AbortSignal;
  readonly reply: Reply;
}

export interface Route {
  readonly method: 'GET' | 'POST';
  readonly path: string;
  readonly access: Access;
  readonly fields?: readonly string[];
  /** The default of the field `timeoutMs`, if it is not 10 s. */
  readonly timeoutMs?: number;
  /** True if the route answers with a stream. Such a route has no timeout by default, and has its own limit of concurrent requests. */
  readonly isStream?: boolean;
  /** A separate limit for the concurrent requests to this route. */
  readonly runningMax?: number;
  /** The limit of the body in MiB, if it is not 2. */
  readonly bodyMibMax?: number;
  /** Resolves to the JSON answer, or to nothing if it has used `reply`. */
  answer(call: Call): unknown;
}
