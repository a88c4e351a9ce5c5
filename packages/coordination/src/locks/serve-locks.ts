import type { Clock } from '@paxakos/core/contracts';
import type { LeaseTable } from '@paxakos/leaser';
import type { SessionFeeds, SessionRequest } from '@paxakos/leaser/internal';
import type { ClientService, ClientServices, LocalLink, QueryWait } from '@paxakos/link';
import { checkRequest } from '@paxakos/link/internal';
import { type LockPage, lockPage, type PageRequest } from '../locks/lock-page.ts';
import { lockStatus, statusMark } from '../locks/lock-status.ts';
import type { LockStatus } from '../locks/locks-api.ts';
import { combinedState } from '../state/combined/coordinated.ts';

/** Asks for the holders of a lock. With `seen`, the answer waits until the first holder has a different token, and lists only that holder. */
export interface HoldersRequest {
  readonly name: string;
  /** The token of the first holder that the caller has last seen; 0 if the lock had no holder. */
  readonly seen?: number;
}

/** Asks for the status of a lock. `seen` is the `mark` (fingerprint) of an earlier answer. With it, the member answers only once the mark differs. */
export interface StatusRequest {
  readonly name: string;
  readonly seen?: string;
}

export interface StatusAnswer {
  readonly mark: string;
  readonly status: LockStatus;
}

/** Returns true if an entry of this type can change a claim. Renewals cannot, and most lease entries are renewals, so waiting queries rarely wake. */
const isAffectedBy = (type: string): boolean => type.startsWith('lease/') && type !== 'lease/extend';

/** The common part of the services that read one lock. */
const aboutOneLock: Omit<ClientService, 'prepare'> = {
  isAffectedBy,
  changedKeys: (state) => combinedState(state).leases.changed.flatMap(({ names }) => names),
  authorize: async (request, caller) => {
    const { name } = (request ?? {}) as HoldersRequest;
    checkRequest(request, typeof name === 'string');
    await caller.demand([{ operation: 'readLock', name }]);
    return request;
  },
};

const holdersService: ClientService = {
  ...aboutOneLock,
  prepare: (request, wait: QueryWait) => {
    const { name, seen } = (request ?? {}) as HoldersRequest;
    checkRequest(request, typeof name === 'string' && (seen === undefined || typeof seen === 'number'));
    wait.forKeys([name]);
    return (state) => holders(combinedState(state).leases, name, seen);
  },
};

/** Lets a member and its clients read the holders and waiters of locks. */
export function serveLockReads(link: LocalLink, clients: ClientServices | undefined): void {
  if (link.serves('locks/holders')) return;
  link.serve('locks/holders', holdersService, clients);
  link.serve('locks/status', statusService(link.clock), clients);
  link.serve('locks/list', listService(link.clock), clients);
}

/** Lets each client read its own claims: the locks that its calls hold or wait for. */
export function serveSessions(clients: ClientServices, feeds: SessionFeeds): void {
  clients.serve('locks/session', {
    // `feeds` wakes the queries.
    isAffectedBy: () => false,
    // A client may always read its claims, because each claim was authorized when it was made.
    authorize: async (request) => request,
    prepare: (request, wait: QueryWait) => {
      const { session, seen, since } = (request ?? {}) as SessionRequest;
      checkRequest(
        request,
        typeof session === 'string' && [seen, since].every((each) => each === undefined || typeof each === 'string'),
      );
      wait.onEnd(feeds.onChange(session, () => wait.wake()));
      return (state) => feeds.report(combinedState(state).leases, request as SessionRequest);
    },
  });
}

function statusService(clock: Clock): ClientService {
  return {
    ...aboutOneLock,
    prepare: (request, wait: QueryWait) => {
      const { name, seen } = (request ?? {}) as StatusRequest;
      checkRequest(request, typeof name === 'string');
      wait.forKeys([name]);
      return (state): StatusAnswer | undefined => {
        const { leases } = combinedState(state);
        const mark = statusMark(leases, name);
        return mark === seen ? undefined : { mark, status: lockStatus(leases, name, clock) };
      };
    },
  };
}

function listService(clock: Clock): ClientService {
  const checked = (request: unknown): PageRequest => {
    const { prefix, after, limit } = (request ?? {}) as PageRequest;
    checkRequest(request, typeof prefix === 'string' && typeof after === 'string' && Number.isInteger(limit));
    return { prefix, after, limit };
  };
  return {
    isAffectedBy: () => false,
    authorize: async (request, caller) => {
      await caller.demand([{ operation: 'listLocks', name: checked(request).prefix }]);
      return request;
    },
    prepare: (request) => {
      const page = checked(request);
      return (state) => lockPage(combinedState(state).leases, page, clock);
    },
    async screen(answer, request, { ask, shown }): Promise<LockPage> {
      const { prefix, limit } = checked(request);
      const accessesOf = ({ name }: LockStatus) =>
        (['listLocks', 'readLock'] as const).map((operation) => ({ operation, name }));
      for (let page = answer as LockPage; ;) {
        const locks = await shown({ operation: 'listLocks', name: prefix }, page.locks, accessesOf);
        const after = page.locks.at(-1)?.name;
        if (locks.length > 0 || !page.hasMore || after === undefined)
          return { locks: locks.slice(0, limit), hasMore: page.hasMore || locks.length > limit };
        // `authorize` hides every lock of this page. The client continues after the last lock that it receives, so it would ask for this page
        // forever. So read the next page here.
        page = (await ask({ prefix, after, limit: Math.max(limit, 256) })) as LockPage;
      }
    },
  };
}

function holders(table: LeaseTable, name: string, seen: number | undefined): readonly object[] | undefined {
  if ((table.holderOf(name)?.token ?? 0) === seen) return undefined;
  const claims = seen === undefined ? table.holdersOf(name) : [table.holderOf(name) ?? []].flat();
  return claims.map(({ holder, token, value }) => ({ node: holder, token, ...(value !== undefined && { value }) }));
}
