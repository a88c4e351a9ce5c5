// A reduced `admin`, which `startReplica` adds to its member even without the option `admin`. Applications get it through that function.

import type { Decoration } from '@paxakos/core/contracts';
import { internalHost } from '@paxakos/core/internal';
import { adminBase, type OperatorApi, operatorApi } from './admin-base.ts';
import { type AdminNeeds, AdminNode } from './cluster/admin-node.ts';

/** Creates an `admin` decoration without a port, a handler or metrics. It answers only the other members, and `serveOperator`. */
export function localAdmin(): Decoration<'admin', OperatorApi, AdminNeeds> {
  return {
    ...adminBase(),
    inert: { serveOperator: undefined },
    install: async (host) => operatorApi(await AdminNode.install(internalHost(host))),
  };
}
