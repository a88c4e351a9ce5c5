import { setTimeout as pause } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import {
  type ApplyContext,
  type Codec,
  createNode,
  jsonCodec,
  type LogEntry,
  type NodeInfo,
  type PaxakosNode,
  StorageError,
} from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { fsStorage } from '@paxakos/storage-fs';
import { deleteClaims } from '@paxakos/storage-fs/internal';
import { encodeBackup } from './encode-backup.ts';
import type { RecoveredState } from './recover-state.ts';

type NameMembers = LogEntry<'paxakos/migrate', { members: readonly NodeInfo[] }>;

/**
 * An empty placeholder for the application's state. When a founder stores a snapshot, its codec returns the already encoded state instead, so all
 * founders share one copy of that state.
 */
interface Carrier {
  apply(entry: NameMembers, context: ApplyContext): void;
  freeze(): null;
}

type Founder = PaxakosNode<NameMembers, Carrier>;

/**
 * The time limit for each step of the founding, in milliseconds. The nodes run in this process, so only a disk that hangs can make a step take this
 * long.
 */
const stepMsMax = 600_000;

/** Founds a cluster with a state, and stops it again. Each voter then has a directory with a snapshot of the state. */
export async function foundCluster(recovered: RecoveredState, directoryOf: (id: string) => string): Promise<void> {
  const { members, round, voters } = recovered;
  const network = memoryNetwork();
  const nodes: Founder[] = [];
  try {
    for (const { id } of voters) nodes.push(await startFounder(recovered, id, network, directoryOf(id)));
    await until(nodes, (node) => node.participation.type === 'active' && node.round >= round);
    // Add the members that have never started now. They could not be founders, because such a member must not count for majorities.
    if (JSON.stringify(members) !== JSON.stringify(voters)) {
      const commit = await (nodes[0] as Founder).append({ id: 'members', type: 'paxakos/migrate', members });
      await until(nodes, (node) => node.round >= commit.round);
    }
  } catch (error) {
    await Promise.allSettled(nodes.map((node) => node.stop()));
    throw error;
  }
  for (const stopped of await Promise.allSettled(nodes.map((node) => node.stop()))) {
    if (stopped.status === 'rejected') throw stopped.reason;
    if (stopped.value === undefined)
      throw new StorageError(
        'PAXAKOS_STORAGE_FAILED',
        'a new node has stored no snapshot: check the disk, and migrate again',
      );
  }
  for (const { id } of voters) await deleteClaims(directoryOf(id));
}

function startFounder(
  recovered: RecoveredState,
  id: string,
  network: ReturnType<typeof memoryNetwork>,
  directory: string,
): Promise<Founder> {
  const { cluster, concurrency, parts, round, voters } = recovered;
  const create = (): Carrier => ({ apply: ({ members }, { setMembers }) => setMembers(members), freeze: () => null });
  const codec: Codec = {
    ...jsonCodec,
    encodeParts: () => parts,
    async decodeParts(given) {
      for await (const _ of given);
      return null;
    },
  };
  return createNode({
    id,
    cluster,
    members: voters,
    concurrency,
    state: { create, thaw: create },
    codec,
    transport: network.transport(id),
    storage: fsStorage({ directory: pathToFileURL(directory) }),
    starting: { as: 'founder', ...(round > 0 && { snapshot: encodeBackup(recovered) }) },
    // No other cluster can answer on this network, so the founders need not wait.
    tuning: { foundingDelayMs: 1 },
  }).start();
}

async function until(nodes: readonly Founder[], isDone: (node: Founder) => boolean): Promise<void> {
  for (const end = performance.now() + stepMsMax; !nodes.every(isDone); await pause(5)) {
    const failed = nodes.find(({ failure }) => failure !== undefined);
    if (failed !== undefined) throw failed.failure;
    if (performance.now() > end)
      throw new StorageError(
        'PAXAKOS_STORAGE_FAILED',
        `the new nodes have made no progress for ${stepMsMax} ms: check the disk, and migrate again`,
      );
  }
}
