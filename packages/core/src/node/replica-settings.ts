import type { FoundingSnapshot, IncarnationId, LifeId, NodeInfo } from '../contracts/index.ts';
import { readEntry } from '../formats/proposals.ts';
import { changeOf, noopEntry, rejoinEntry, replacedBy, replacementEntry } from '../formats/system-entries.ts';
import type { Origin, ReplicaSettings } from '../protocol/index.ts';
import type { CheckedOptions } from './base/node-options.ts';
import { isMarkedId } from './marked-id.ts';

/** The identity of a node, which is known before its replica is created. */
export interface NodeIdentity {
  readonly self: NodeInfo;
  readonly incarnation: IncarnationId;
  readonly isNewIncarnation: boolean;
  readonly secret: string;
  readonly life: LifeId;
  readonly origin: Origin;
  /** The snapshot with which a founder restores a cluster. */
  readonly snapshot: FoundingSnapshot | undefined;
}

/** Builds a replica's settings from its node's options, identity and voter. */
export function replicaSettings(
  { cluster, clusterId, concurrency, members, random }: CheckedOptions,
  identity: NodeIdentity,
  hooks: Pick<ReplicaSettings, 'bidGuard' | 'tuning' | 'voter' | 'votesWanted'>,
): ReplicaSettings {
  const { secret, snapshot } = identity;
  return {
    ...identity,
    ...hooks,
    initial: { members, concurrency, ...(snapshot && { snapshot }) },
    cluster,
    clusterId,
    createdLife: (life) => isMarkedId('life', life, secret),
    createdIncarnation: (incarnation) => isMarkedId('incarnation', incarnation, secret),
    random,
    entries: {
      noop: noopEntry,
      read: readEntry,
      replacement: replacementEntry,
      rejoin: rejoinEntry,
      changeOf,
      replacedBy,
    },
  };
}
