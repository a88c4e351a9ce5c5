// The parts that `admin` and `localAdmin` share.
import type { Socket } from 'node:net';
import { type Decoration, optional } from '@paxakos/core/contracts';
import type { AdminNeeds, AdminNode } from './cluster/admin-node.ts';
import { operatorServer } from './operator-server.ts';

/** The API through which `startReplica` passes on the connections of `paxakos … --data`. */
export interface OperatorApi {
  /**
   * Serves all routes on a paused connection, without a token. The caller must have proof that the peer is an operator. It is `undefined` while the
   * flag `admin` is off.
   */
  readonly serveOperator: ((socket: Socket) => void) | undefined;
}

export const adminBase = (): Omit<Decoration<'admin', object, AdminNeeds>, 'install' | 'inert'> => ({
  contract: 1,
  name: 'admin',
  stability: 'stable',
  needs: {
    catchUp: optional(),
    elections: optional(),
    leadership: optional(),
    locks: optional(),
    logging: optional(),
    maps: optional(),
    memberVersion: optional(),
    metrics: optional(),
    ownQueries: optional(),
    presence: optional(),
    schedules: optional(),
    sharedMember: optional(),
  },
});

/**
 * Returns the API that serves the connections of operators. It loads `node:http` only at the first connection, so a process that no operator contacts
 * does not pay for that module. But the routes are imported with this file: a later `npm install` may delete or replace their files, and Node.js
 * caches a failed import.
 */
export function operatorApi(node: AdminNode): OperatorApi {
  let serving: Promise<(socket: Socket) => void> | undefined;
  return {
    serveOperator(socket) {
      socket.on('error', () => {});
      serving ??= operatorServer(node);
      serving
        .then((serve) => serve(socket))
        .catch((error: unknown) => {
          serving = undefined;
          socket.destroy();
          node.host.reportError('serveOperator', error);
        });
    },
  };
}
