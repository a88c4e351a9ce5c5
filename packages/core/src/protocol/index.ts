/** The pure protocol, for simulators. It is not covered by semantic versioning, and may change in any release. */

export { Protocol } from './protocol.ts';
export type { ProtocolView } from './state/protocol-view.ts';
export { Window } from './state/window.ts';
export { clusterIdOf } from './terms/cluster-id.ts';
export { compareCoordNums } from './terms/coord-num.ts';
export type { DurableRecord, IdentityRecord } from './terms/durable-record.ts';
export type { Effect } from './terms/effect.ts';
export { fingerprint, type Replacer } from './terms/fingerprint.ts';
export type { Input, StateReport } from './terms/input.ts';
export { type ConflictKind, IdentityConflict } from './terms/invariant.ts';

export {
  defaultTuning,
  type EncodedCandidateVote,
  type EncodedProposalVote,
  type Origin,
  type ProtocolSettings,
  type SystemEntries,
  type VoterHooks,
} from './terms/settings.ts';
export type { Epoch, SnapshotImage } from './terms/snapshot-image.ts';
