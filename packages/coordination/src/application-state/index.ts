// The parts of a member definition: queries on the application's own state, and the gate for its new types of entries.

export type { HandlerContext } from '../state/combined/handler-jobs.ts';
export type { StateVersion } from '../state/combined/migration.ts';
export { versionedFactory } from '../state/combined/versioned-state.ts';
export { describedAppends } from './fields/described-appends.ts';
export type { EntryCheck, MemberVersion } from './member-version.ts';
export type { QueryCalls, QueryFunctions, RunQueryOptions, UnknownQueries, WatchQueryOptions } from './query-api.ts';
export { queryCalls } from './query-calls.ts';
export { ownQueries } from './serve-queries.ts';
export { typeGate } from './type-gate.ts';
export { untilReloaded } from './until-reloaded.ts';
export { type LogUsage, usedBy } from './used-by.ts';
export { type VersionLayers, versionLayers } from './version-layers.ts';
export type { MemberVersionApi, VersionStatus } from './versions/version-status.ts';
