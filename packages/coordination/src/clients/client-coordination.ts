import type { AnyLogEntry, Commit, CommunicatorTrouble } from '@paxakos/core/contracts';
import { checkNames } from '@paxakos/core/plugin-kit';
import { RemoteLeaser, type RemoteTable, type SessionReport } from '@paxakos/leaser';
import { type Elections, LockElections } from '../elections/elections.ts';
import { defaultLabel } from '../locks/default-label.ts';
import type { LocksOptions } from '../locks/locks.ts';
import type { LockHolder, Locks, ManagedLocks } from '../locks/locks-api.ts';
import { ManagedLeaseLocks } from '../locks/managed-locks.ts';
import { type ClusterMaps, checkedSchemas, type MapsOptions, mapsOver } from '../maps/maps.ts';
import { clientPresence } from '../presence/client-presence.ts';
import type { Presence } from '../presence/presence-api.ts';
import type { ClusterLink, QueryOptions } from './cluster-link.ts';
import { followRemote } from './follow-remote.ts';
import { remoteLockSource } from './remote-lock-source.ts';
import { RemoteMapStore } from './remote-map-store.ts';
import type { HoldersRequest } from './serve-locks.ts';

/** The locks, elections and maps of a client. */
export interface ClientCoordination<Values> {
  readonly locks: Locks;
  readonly elections: Elections;
  readonly maps: ClusterMaps<Values>;
  /** Ends all locks and terms, and waits for a limited time until the members have removed them. Never rejects. */
  handOver(this: void): Promise<void>;
}

/**
 * Creates the APIs of a client. `connect` from `@paxakos/client` calls this function, so applications do not need it.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 */
export function clientCoordination<Values extends object>(
  link: ClusterLink,
  locks: LocksOptions,
  maps: MapsOptions<Values>,
): ClientCoordination<Values> & { readonly locks: ManagedLocks; readonly presence: Presence } {
  checkNames('locks', locks, ['durationMs', 'label']);
  const { durationMs, label = defaultLabel() } = locks;
  const reportTrouble = (trouble: CommunicatorTrouble): void => link.reportTrouble?.(trouble);
  const leaser = new RemoteLeaser(remoteTable(link), link.random, durationMs, label);
  link.onLoss?.((error) => leaser.abandon(error));
  const leaseLocks = new ManagedLeaseLocks(
    {
      leaser,
      holdersOf: (name, signal) => holdersOf(link, { name }, { mode: 'linearizable', signal }),
      reportTrouble,
    },
    remoteLockSource(link),
  );
  return {
    locks: leaseLocks,
    elections: new LockElections({
      locks: leaseLocks,
      clock: link.clock,
      stopping: link.signal,
      watchHolder: (name, signal) => watchHolder(link, name, signal),
      reportTrouble,
    }),
    maps: mapsOver(new RemoteMapStore(link), checkedSchemas(maps), link.codec) as ClusterMaps<Values>,
    presence: clientPresence(link, leaseLocks),
    handOver: () => leaser.close(),
  };
}

function remoteTable(link: ClusterLink): RemoteTable {
  const append = link.createAppender();
  const report: RemoteTable['report'] = (request, signal) =>
    link.query<SessionReport>('locks/session', request, {
      mode: request.seen === undefined ? 'stale' : 'waiting',
      signal,
    });
  let isServed = false;
  const appendServed = async (entry: AnyLogEntry, signal: AbortSignal): Promise<Commit<unknown>> => {
    // Members with maps but without locks would apply the claim, and would never clear it. This query fails on such members.
    if (!isServed) await report({ session: '', withPlaces: false }, signal);
    isServed = true;
    // With the id of the client, the id of the entry could be too long.
    return append({ ...entry, id: entry.id.slice(link.id.length + 1) }, signal);
  };
  return {
    id: link.id,
    clock: link.clock,
    report,
    append: appendServed,
    appendBatch: appendServed,
    roundTripMs: () => link.roundTripMs ?? 0,
    hasMajority: (waitMs, signal) => hasMajority(link, waitMs, signal),
    reportTrouble: (trouble) => link.reportTrouble?.(trouble),
  };
}

/** A read waits for a move to another member, and for slow disks. A canvass fails if the client reaches only some members. */
function hasMajority(link: ClusterLink, waitMs: number, signal: AbortSignal): Promise<boolean> {
  return new Promise((resolve, reject) => {
    link.query('round', null, { mode: 'linearizable', signal }).then(() => resolve(true), reject);
    link.canvass?.(waitMs, signal).then((isServed) => isServed && resolve(true), reject);
  });
}

async function holdersOf(
  link: ClusterLink,
  request: HoldersRequest,
  options: QueryOptions,
): Promise<readonly LockHolder[]> {
  const answer = await link.query<readonly LockHolder[]>('locks/holders', request, options);
  return answer.value.map(({ node, token, value }) => ({ node, token, value }));
}

function watchHolder(
  link: ClusterLink,
  name: string,
  signal: AbortSignal | undefined,
): AsyncIterableIterator<LockHolder | undefined> {
  let seen = -1;
  const fetch = async (end: AbortSignal): Promise<readonly (LockHolder | undefined)[]> => {
    const [holder] = await holdersOf(link, { name, seen }, { mode: 'waiting', signal: end });
    seen = holder?.token ?? 0;
    return [holder];
  };
  return followRemote(fetch, [signal, link.signal]);
}
