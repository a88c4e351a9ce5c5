/** The pure protocol, for simulators. It is not covered by semantic versioning, and may change in any release. */

export { NumberMap } from './collections/number-map.ts';
export { supportedAt } from './lead/heartbeat.ts';
export { PromiseCoverage } from './lead/promise-coverage.ts';
export { Protocol } from './protocol.ts';
export type { ProtocolStatus, ProtocolView } from './state/protocol-view.ts';
export { Window } from './state/window.ts';
export { clusterIdOf, hashId } from './terms/cluster-id.ts';
export { compareCoordNums, greaterCoordNum, nextCoordNum, sameCoordNum } from './terms/coord-num.ts';
export type * from './terms/durable-record.ts';
export type * from './terms/effect.ts';
export { fingerprint, type Replacer } from './terms/fingerprint.ts';
export type * from './terms/input.ts';
export { BrokenInvariant, type ConflictKind, IdentityConflict } from './terms/invariant.ts';
export { hasAnswers, majorityOf, spareVotes } from './terms/quorum.ts';
export { sameBytes } from './terms/same-bytes.ts';
export * from './terms/settings.ts';
export type * from './terms/snapshot-image.ts';
