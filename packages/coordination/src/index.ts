export { MapCompactedError, MapConflictError, MapFullError } from '@paxakos/errors';
export { LeaseLostError, LeaseTableFullError, LeaseTimeoutError, type PortableLeases } from '@paxakos/leaser';
export { type ClientCoordination, clientCoordination } from './clients/client-coordination.ts';
export type {
  ClientAccess,
  ClientCaller,
  ClientService,
  ClientServices,
  ClientsNeeds,
  EntryGuard,
  QueryWait,
} from './clients/client-service.ts';
export type { ClusterLink, QueryOptions } from './clients/cluster-link.ts';
export {
  type ElectionOptions,
  type Elections,
  type ElectionsNeeds,
  elections,
  type Term,
} from './elections/elections.ts';
export type { SignalOptions, TakeLockOptions } from './locks/lock-options.ts';
export { type LocksOptions, locks } from './locks/locks.ts';
export type {
  HoldingClaim,
  ListLocksOptions,
  Lock,
  LockClaim,
  LockHolder,
  LockStatus,
  Locks,
  ManagedLocks,
  RevokeOptions,
} from './locks/locks-api.ts';
export type { FakeableMap, FakeableMaps } from './maps/fakeable-maps.ts';
export type { ExpireEntry, MapCondition, MapEntry, MapOperation, MapOutcome, TransactEntry } from './maps/map-entry.ts';
export type { TransactionMap } from './maps/map-transaction.ts';
export {
  type ClusterMaps,
  furtherMap,
  type MapInputs,
  type Maps,
  type MapsOptions,
  type MapTransactions,
  maps,
} from './maps/maps.ts';
export { coordinationRefusal, type PluginMap, pluginMap } from './maps/plugin-map.ts';
export { deferredMap } from './maps/replicated-map.ts';
export type { TransactionFunction, TransactionOptions } from './maps/transaction-runner.ts';
export type { InputOf, InputSchema, SchemaResult, ValueSchema } from './maps/value-schema.ts';
export type {
  ClusterMap,
  DeleteOptions,
  IncrementOptions,
  KeyChange,
  KeyValue,
  MapReadOptions,
  RangeOptions,
  SetOptions,
  VersionedMap,
  WatchOptions,
} from './maps/versioned-map.ts';
export { type PresenceNeeds, presence } from './presence/presence.ts';
export type { OwnPresence, Presence, PresenceEntry } from './presence/presence-api.ts';
export type { OwnState } from './state/combined-state.ts';
export { type CoordinatedState, coordinated } from './state/coordinated.ts';
export { type LimitUse, type ObservedOperation, type Observer, Probe, type ProbeReading } from './state/probe.ts';
export { eachGroupIn, groupsIn, locksIn, type PresenceGroup } from './state/state-listings.ts';
