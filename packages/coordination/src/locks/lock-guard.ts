import type { AnyLogEntry } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { ForbiddenError } from '@paxakos/errors';
import { type LeaseEntry, leaseFormats } from '@paxakos/leaser';
import {
  decodeLeaseBatch,
  type LeaseBatch,
  type LeaseBatchEntry,
  type LeaseFormat,
  type RevokeEntry,
} from '@paxakos/leaser/internal';
import type { ClientCaller, ClientsNeeds } from '@paxakos/link';
import { checkRequest } from '@paxakos/link/internal';
import { guardEntries, ofFirstVersion, onlyMembers, tooNew } from '../shared/guard-entries.ts';
import { currentState } from '../state/combined/coordinated.ts';
import { blocksGroup, groupOf } from '../state/entries/reserved-names.ts';

type Host = InternalHost<ClientsNeeds>;

/** Validates and authorizes every lock entry that a client sends. */
export function guardLocks(host: Host, format: LeaseFormat): void {
  guardEntries(
    host,
    (type) => type.startsWith('lease/'),
    (entry, caller) => checkedEntry(host, format, entry, caller),
    (entry) => format.stamped(entry, () => currentState(host)?.leases),
  );
}

/** Resolves to the lock entry of a client if the client may append it, and rejects otherwise. A type that has no case here is refused. */
async function checkedEntry(
  host: Host,
  format: LeaseFormat,
  entry: LeaseEntry | LeaseBatchEntry | RevokeEntry,
  caller: ClientCaller,
): Promise<AnyLogEntry> {
  switch (entry.type) {
    case 'lease/take':
      checkRequest(entry, Array.isArray(entry.claims) && entry.claims.every((claim) => isTexts(claim?.names)));
      await demandClaims(caller, { ...entry, released: [] });
      break;
    case 'lease/batch':
      await demandLeaseBatch(host, caller, format, entry);
      break;
    case 'lease/extend':
    case 'lease/end':
    case 'lease/clear':
      checkOwn(caller, [entry.session], []);
      break;
    case 'lease/release':
      checkOwn(caller, [], entry.claims);
      break;
    case 'lease/revoke':
      return checkedRevocation(host, caller, format, entry);
    default:
      throw onlyMembers(entry);
  }
  return ofFirstVersion(entry);
}

async function demandClaims(caller: ClientCaller, { holder, session, released, claims }: LeaseBatch): Promise<void> {
  if (holder !== caller.id) throw foreignClaim();
  if (claims.some(blocksGroup)) throw new ForbiddenError('lock a group of presence', 'use client.presence');
  checkOwn(caller, [session], [...released, ...claims.map(({ claim }) => claim)]);
  if (caller.isRestricted)
    await caller.demand(claims.flatMap(({ names }) => names.map((name) => ({ operation: 'lock', name }) as const)));
}

async function demandLeaseBatch(
  host: Host,
  caller: ClientCaller,
  format: LeaseFormat,
  { bytes }: LeaseBatchEntry,
): Promise<void> {
  const version = bytes instanceof Uint8Array ? (bytes[0] ?? 0) : 0;
  if (version > leaseFormats.leases) throw tooNew(version);
  const batch = decodeLeaseBatch(bytes);
  checkRequest(bytes, batch !== undefined);
  await demandClaims(caller, batch as LeaseBatch);
  // If the cluster cannot use batches of lock entries yet, refuse this batch. The error makes the client fall back to entries of version 1.
  const refusal = format.allowsBatches(currentState(host)?.leases) ? undefined : format.refusal();
  if (refusal !== undefined) throw refusal;
}

/**
 * Authorizes a revocation. It is the only entry with which a client may act on the claims of others, which is safe because it never creates two
 * holders.
 */
async function checkedRevocation(
  host: Host,
  caller: ClientCaller,
  format: LeaseFormat,
  entry: RevokeEntry,
): Promise<AnyLogEntry> {
  const { name, version } = entry;
  if (version !== 3) throw tooNew(version);
  checkRequest(entry, typeof name === 'string');
  if (groupOf(name) !== undefined) throw new ForbiddenError('revoke entries of presence', 'let their processes leave');
  // Demand `lock` too, so that an `authorize` function that protects a lock need not name the operation `revoke`.
  if (caller.isRestricted)
    await caller.demand([
      { operation: 'revoke', name },
      { operation: 'lock', name },
    ]);
  const refusal = format.revokeRefusal(currentState(host)?.leases);
  if (refusal !== undefined) throw refusal;
  return entry;
}

/**
 * Throws unless all these sessions and claims belong to the caller. A claim is one call's request to hold a lock.
 *
 * An id has the form `holder/life/number`. So it names its owner even if the lease table does not contain it yet, or this member lags.
 */
function checkOwn(caller: ClientCaller, sessions: readonly string[], claims: readonly string[]): void {
  checkRequest(claims, isTexts(sessions) && isTexts(claims));
  const ownerOf = (id: string): string | undefined => /^(.*)\/[^/]*\/[^/]*$/s.exec(id)?.[1];
  if ([...sessions, ...claims].some((id) => id.length > idLengthMax || ownerOf(id) !== caller.id)) throw foreignClaim();
}

/** The maximum length of the id of a session or claim. No process creates a longer id, and the lease table would refuse one. */
const idLengthMax = 1_024;

function isTexts(value: unknown): boolean {
  return Array.isArray(value) && value.every((each) => typeof each === 'string');
}

function foreignClaim(): ForbiddenError {
  return new ForbiddenError('act on the locks of another process', 'use client.locks');
}
