// The parts of a member definition: queries on the application's own state, and the gate for its new types of entries.
export type { QueryCalls, QueryFunctions, RunQueryOptions, UnknownQueries, WatchQueryOptions } from './query-api.ts';
export { queryCalls } from './query-calls.ts';
export { ownQueries } from './serve-queries.ts';
export { typeGate } from './type-gate.ts';
export { untilReloaded } from './until-reloaded.ts';
export { type LogUsage, usedBy } from './used-by.ts';
