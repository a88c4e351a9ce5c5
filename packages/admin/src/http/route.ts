import type { AdminNode } from '../cluster/admin-node.ts';
import type { Fields } from './fields.ts';
import type { Access } from './guard.ts';
import type { Reply } from './reply.ts';

/** A request that the guard has admitted. */
export interface Call {
  /** Reading it throws a refusal unless the node runs. */
  readonly node: AdminNode;
  /** `undefined` until the decoration is installed. */
  readonly installed: AdminNode | undefined;
  readonly fields: Fields;
  readonly hasToken: boolean;
  /** False if the endpoint has no token that a request could send. */
  readonly takesToken: boolean;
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
  /** A stream has no time limit by default, and counts towards a limit of its own. */
  readonly isStream?: boolean;
  /** Gives the route a limit of its own for the requests in progress. */
  readonly runningMax?: number;
  /** The limit of the body in MiB, if it is not 2. */
  readonly bodyMibMax?: number;
  /** Resolves to the JSON answer, or to nothing if it has used `reply`. */
  answer(call: Call): unknown;
}
