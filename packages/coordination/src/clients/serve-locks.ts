import { type LeaseTable, type SessionRequest, sessionReport } from '@paxakos/leaser';
import { combinedState } from '../state/coordinated.ts';
import { type ClientServices, checkRequest } from './client-service.ts';

/** Asks for the holders of a lock. With `seen`, the answer waits until the first holder has a different token, and lists only that holder. */
export interface HoldersRequest {
  readonly name: string;
  /** 0 stands for no holder. */
  readonly seen?: number;
}

/** A renewal changes no claim. Most lease entries are renewals, so the waiting queries cost little. */
const isAffectedBy = (type: string): boolean => type.startsWith('lease/') && type !== 'lease/extend';

/** Lets clients read their claims, and the holders of locks. */
export function serveLocks(clients: ClientServices): void {
  clients.serve('locks/session', {
    isAffectedBy,
    prepare: (request) => {
      const { session, withPlaces, seen } = (request ?? {}) as SessionRequest;
      checkRequest(request, typeof session === 'string' && (seen === undefined || typeof seen === 'string'));
      const checked = { session, withPlaces: withPlaces === true, ...(seen !== undefined && { seen }) };
      return (state) => sessionReport(combinedState(state).leases, checked);
    },
  });
  clients.serve('locks/holders', {
    isAffectedBy,
    prepare: (request) => {
      const { name, seen } = (request ?? {}) as HoldersRequest;
      checkRequest(request, typeof name === 'string' && (seen === undefined || typeof seen === 'number'));
      return (state) => holders(combinedState(state).leases, name, seen);
    },
  });
}

function holders(table: LeaseTable, name: string, seen: number | undefined): readonly object[] | undefined {
  if ((table.holderOf(name)?.token ?? 0) === seen) return undefined;
  const claims = table.holdersOf(name).slice(0, seen === undefined ? undefined : 1);
  return claims.map(({ holder, token, value }) => ({ node: holder, token, ...(value !== undefined && { value }) }));
}
