import type { FoundingSnapshot, NodeInfo } from '../contracts/index.ts';
import type { IncarnationId } from '../contracts/numbers.ts';
import { readEntry } from '../formats/proposals.ts';
import { changeOf, noopEntry, rejoinEntry, replacedBy, replacementEntry } from '../formats/system-entries.ts';
import type { Origin, ProtocolSettings } from '../protocol/index.ts';
import { type IdMarks, isMarkedId } from './marked-id.ts';
import type { CheckedOptions } from './runtime/node-options.ts';

/** The identity of a node, which is known before its protocol is created. */
export interface NodeIdentity {
  readonly self: NodeInfo;
  readonly incarnation: IncarnationId;
  readonly isNewIncarnation: boolean;
  readonly marks: IdMarks;
  readonly origin: Origin;
  /** The snapshot with which a founder restores a cluster. */
  readonly snapshot: FoundingSnapshot | undefined;
}

/** Builds the protocol's settings from its node's options, identity and voter. */
export function protocolSettings(
  { cluster, clusterId, concurrency, members, random }: CheckedOptions,
  { marks, ...identity }: NodeIdentity,
  hooks: Pick<ProtocolSettings, 'bidGuard' | 'mayFound' | 'tuning' | 'voter' | 'votesWanted'>,
): ProtocolSettings {
  const { snapshot } = identity;
  return {
    ...identity,
    ...hooks,
    initial: { members, concurrency, ...(snapshot && { snapshot }) },
    cluster,
    clusterId,
    get secret() {
      return marks.secret;
    },
    get life() {
      return marks.life;
    },
    createdLife: (life) => isMarkedId('life', life, marks.secret),
    createdIncarnation: (incarnation) => isMarkedId('incarnation', incarnation, marks.secret),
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
