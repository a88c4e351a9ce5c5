import { type AnyLogEntry, type DecorationHost, InvalidError, isPaxakosError } from '@paxakos/core/contracts';
import { ForbiddenError } from '@paxakos/errors';
import {
  decodeLeaseBatch,
  type LeaseBatch,
  type LeaseBatchEntry,
  type LeaseEntry,
  type LeaseFormat,
  type LeaseTable,
  leaseFormats,
  type RevokeEntry,
} from '@paxakos/leaser';
import { idOf } from '../maps/key-selection.ts';
import type { LocalMapStore } from '../maps/local-map-store.ts';
import { type BatchCall, batchVersionOf, decodeBatch, encodeBatch } from '../maps/map-batch.ts';
import {
  type BatchEntry,
  batchVersion,
  type MapCall,
  type MapEntry,
  mapsVersion,
  type Transaction,
} from '../maps/map-entry.ts';
import { isTransaction } from '../maps/map-table.ts';
import { blocksGroup, groupOf } from '../presence/presence-claim.ts';
import { CombinedState } from '../state/combined-state.ts';
import { combinedState, currentState } from '../state/coordinated.ts';
import { restoreGateOf } from '../state/restore-gate.ts';
import {
  type ClientAccess,
  type ClientCaller,
  type ClientServices,
  type ClientsNeeds,
  checkRequest,
} from './client-service.ts';

type Host = DecorationHost<AnyLogEntry, ClientsNeeds>;

/** The decorations that a member has. */
interface GuardedParts {
  locks?: LeaseFormat;
  maps?: LocalMapStore;
}

const guarded = new WeakMap<ClientServices, GuardedParts>();

/** Checks every entry of locks and maps that a client sends. `locks` and `maps` each name their part. */
export function guardClientEntries(host: Host, part: GuardedParts): void {
  const { clients } = host.uses;
  if (clients === undefined) return;
  const known = guarded.get(clients);
  const parts = Object.assign(known ?? {}, part);
  if (known !== undefined) return;
  guarded.set(clients, parts);
  const gate = restoreGateOf(host);
  const empty = new CombinedState(undefined);
  const admit = async (entry: AnyLogEntry, caller: ClientCaller): Promise<AnyLogEntry> => {
    const admitted = await checkedEntry(host, parts, entry as never, caller);
    if (entry.type !== 'lease/extend' && !gate.isOpen) await gate.opened(caller.signal);
    return parts.locks?.stamped(admitted, () => currentState(host)?.leases) ?? admitted;
  };
  clients.guard?.((entry, caller) => (empty.coordinates(entry.type) ? admit(entry, caller) : undefined));
}

/** States what a client may do with each type of entry. A type that has no case here is refused. */
async function checkedEntry(
  host: Host,
  { locks, maps }: GuardedParts,
  entry: LeaseEntry | LeaseBatchEntry | RevokeEntry | MapEntry | BatchEntry,
  caller: ClientCaller,
): Promise<AnyLogEntry> {
  const { type, version = 1 }: { readonly type: string; readonly version?: unknown } = entry;
  const isLease = type.startsWith('lease/');
  if ((isLease ? locks : maps) === undefined)
    throw new InvalidError('entry.type', type, `switch ${isLease ? 'locks' : 'maps'} on for all members`);
  switch (entry.type) {
    case 'lease/take':
      checkRequest(entry, Array.isArray(entry.claims) && entry.claims.every((claim) => isTexts(claim?.names)));
      await demandClaims(host, caller, { ...entry, released: [] });
      break;
    case 'lease/batch':
      await demandLeaseBatch(host, caller, locks as LeaseFormat, entry);
      break;
    case 'lease/extend':
    case 'lease/end':
    case 'lease/clear':
      await demandOwn(host, caller, [entry.session], []);
      break;
    case 'lease/release':
      await demandOwn(host, caller, [], entry.claims);
      break;
    case 'lease/revoke':
      return checkedRevocation(host, caller, locks as LeaseFormat, entry);
    case 'map/transact':
      checkRequest(entry, isTransaction(entry));
      if (caller.isRestricted) await demandChange(caller, entry);
      break;
    case 'map/batch':
      return checkedBatch(maps as LocalMapStore, entry, caller);
    default:
      throw new ForbiddenError(`append an entry of type ${type}`, 'only members append it');
  }
  // In the log, an entry that the members cannot apply would stop all of them.
  if (version !== 1) throw tooNew(version);
  return entry;
}

async function demandClaims(
  host: Host,
  caller: ClientCaller,
  { holder, session, released, claims }: LeaseBatch,
): Promise<void> {
  if (holder !== caller.id) throw foreignClaim();
  if (claims.some(blocksGroup)) throw new ForbiddenError('lock a group of presence', 'use client.presence');
  await demandOwn(host, caller, [session], [...released, ...claims.map(({ claim }) => claim)]);
  if (caller.isRestricted)
    await caller.demand(claims.flatMap(({ names }) => names.map((name) => lockAccess(name, true))));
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
  await demandClaims(host, caller, batch as LeaseBatch);
  // A refused client falls back to the entries of version 1.
  const refusal = format.allowsBatches(currentState(host)?.leases) ? undefined : format.refusal();
  if (refusal !== undefined) throw refusal;
}

/** A revocation never makes two holders, so it is the one entry with which a client may act on the claims of others. */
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
  // An `authorize` function that protects a lock from a client may not know the operation `revoke`.
  if (caller.isRestricted) await caller.demand([{ operation: 'revoke', name }, lockAccess(name, true)]);
  const refusal = format.revokeRefusal(currentState(host)?.leases);
  if (refusal !== undefined) throw refusal;
  return entry;
}

/** Returns the access to a lock, or to the election or the group that it stands for. */
export function lockAccess(lock: string, isTaking: boolean): ClientAccess {
  const group = groupOf(lock);
  if (group !== undefined) return { operation: isTaking ? 'join' : 'readPresence', name: group };
  const election = /^election\/(.*)/s.exec(lock)?.[1];
  if (election === undefined) return { operation: isTaking ? 'lock' : 'readLock', name: lock };
  return { operation: isTaking ? 'elect' : 'readElection', name: election };
}

/**
 * Rejects unless all these sessions and claims belong to the caller.
 *
 * An id has the form `holder/life/number`, so it names its owner before it is in the table, and however far this member lags. The clients
 * of the first release leave the holder out. Such an id belongs to its holder in the table, and nobody else can guess it beforehand.
 */
async function demandOwn(
  { node }: Host,
  caller: ClientCaller,
  sessions: readonly string[],
  claims: readonly string[],
): Promise<void> {
  checkRequest(claims, isTexts(sessions) && isTexts(claims));
  const ownerOf = (id: string): string | undefined => /^(.*)\/[^/]*\/[^/]*$/s.exec(id)?.[1];
  const isForeign = (holder: string | undefined): boolean => holder !== undefined && holder !== caller.id;
  const ids = [...sessions, ...claims];
  if (ids.some((id) => id.length > idLengthMax || isForeign(ownerOf(id)))) throw foreignClaim();
  if (ids.every((id) => ownerOf(id) !== undefined)) return;
  const holdersIn = (table: LeaseTable): readonly (string | undefined)[] => [
    // `lease/clear` also accepts the id of a revoked claim.
    ...sessions.map((session) => (table.session(session) ?? table.find(session))?.holder),
    ...claims.map((claim) => table.find(claim)?.holder),
  ];
  const read = (consistency: 'stale' | 'linearizable'): Promise<readonly (string | undefined)[]> =>
    node.read((state) => holdersIn(combinedState(state).leases), { consistency, signal: caller.signal });
  const known = await read('stale');
  if ((known.includes(undefined) ? await read('linearizable') : known).some(isForeign)) throw foreignClaim();
}

/** No process makes longer ids, and the table would not accept them. */
const idLengthMax = 1_024;

async function demandChange(caller: ClientCaller, transaction: Transaction): Promise<void> {
  checkRequest(transaction, isTransaction(transaction));
  const { conditions, operations } = transaction;
  const changed = new Set(operations.map(idOf));
  await caller.demand([
    ...operations.map(
      ({ map, key, value }): ClientAccess => ({ operation: value === undefined ? 'delete' : 'set', name: map, key }),
    ),
    // The outcome of a condition reveals the version of its key.
    ...conditions
      .filter((each) => !changed.has(idOf(each)))
      .map(({ map, key }): ClientAccess => ({ operation: 'read', name: map, key })),
  ]);
}

async function demandCall(caller: ClientCaller, call: MapCall): Promise<void> {
  const { step } = call;
  if (step === undefined || step.kind === 'turn') return demandChange(caller, call);
  const { map: name, key } = step;
  if (step.kind === 'prefix') return caller.demand([{ operation: 'delete', name, key, isPrefix: true }]);
  // An increment reveals the value. It needs the same rights if it has to run as a transaction.
  return caller.demand([
    { operation: 'set', name, key },
    { operation: 'read', name, key },
  ]);
}

/** Replaces the calls that are not allowed, so that the other calls of the batch still succeed. */
async function allowedCalls(calls: readonly MapCall[], caller: ClientCaller): Promise<readonly BatchCall[]> {
  const refusals = await refusalsOf(calls, (call) => demandCall(caller, call));
  if (!refusals.includes(undefined)) throw refusals[0];
  return calls.map((call, at): BatchCall => (refusals[at] === undefined ? call : 'refused'));
}

async function checkedBatch(store: LocalMapStore, entry: BatchEntry, caller: ClientCaller): Promise<AnyLogEntry> {
  const version = batchVersionOf(entry.bytes) ?? 0;
  if (version < batchVersion || version > mapsVersion) throw tooNew(version);
  if (store.allowedUpTo(version) < version) {
    // Another member has told the client that all members read batches. The log may prove it.
    await store.lookUp(() => {}, { consistency: 'linearizable', signal: caller.signal });
    const refusal = store.allowedUpTo(version) < version ? store.format.refusalOf(version, 'a batch') : undefined;
    if (refusal !== undefined) throw refusal;
  }
  const calls = decodeBatch(entry.bytes) ?? [];
  checkRequest(entry, calls.length > 0 && !calls.includes('refused'));
  const checked = withOneWish(caller.isRestricted ? await allowedCalls(calls as readonly MapCall[], caller) : calls);
  if (checked.every((call, at) => call === calls[at])) return entry;
  return { ...entry, bytes: encodeBatch(checked) } as BatchEntry;
}

/** A place in the queue delays other writers. A process needs only one, and only for a transaction that changes something. */
export function withOneWish(calls: readonly BatchCall[]): readonly BatchCall[] {
  let isGranted = false;
  return calls.map((call) => {
    if (call === 'refused' || call.step?.kind !== 'turn' || call.step.wish === 'none') return call;
    if (isGranted || call.operations.length === 0) return { ...call, step: { ...call.step, wish: 'none' } };
    isGranted = true;
    return call;
  });
}

/** Resolves to the `ForbiddenError` of each part of a request, or to `undefined` for a part that is allowed. */
export function refusalsOf<Part>(
  parts: readonly Part[],
  demand: (part: Part) => Promise<void>,
): Promise<readonly (ForbiddenError | undefined)[]> {
  const refusalOf = (error: unknown): ForbiddenError => {
    if (isPaxakosError(error, 'PAXAKOS_FORBIDDEN')) return error;
    throw error;
  };
  return Promise.all(parts.map((part) => demand(part).then(() => undefined, refusalOf)));
}

function isTexts(value: unknown): boolean {
  return Array.isArray(value) && value.every((each) => typeof each === 'string');
}

function foreignClaim(): ForbiddenError {
  return new ForbiddenError('act on the locks of another process', 'use client.locks');
}

function tooNew(version: unknown): InvalidError {
  return new InvalidError('entry.version', version, 'upgrade the members before their clients');
}
