import type { ClientService, QueryWait } from '@paxakos/link';
import { checkRequest } from '@paxakos/link/internal';
import type { GroupFeeds } from './group-feeds.ts';
import { lockOf } from './presence-claim.ts';

/** Asks for the changes of a group after a cursor. */
export interface ChangesRequest {
  readonly group: string;
  readonly cursor: string;
}

/** Lets processes watch groups. They join and list through the services of the locks. */
export function changesService(feeds: GroupFeeds): ClientService {
  return {
    isAffectedBy: () => false,
    authorize: async (request, caller) => {
      await caller.demand([{ operation: 'readPresence', name: checked(request).group }]);
      return request;
    },
    prepare: (request, wait: QueryWait) => {
      const { group, cursor } = checked(request);
      const { report, end } = feeds.follow(lockOf('watch', group), cursor, () => wait.wake());
      wait.onEnd(end);
      return report;
    },
  };
}

function checked(request: unknown): ChangesRequest {
  const { group, cursor } = (request ?? {}) as ChangesRequest;
  checkRequest(request, typeof group === 'string' && typeof cursor === 'string');
  return { group, cursor };
}
