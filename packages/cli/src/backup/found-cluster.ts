import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { type Codec, createNode, jsonCodec, type Member, type PaxakosNode } from '@paxakos/core';
import type { SnapshotImage } from '@paxakos/core/internal/protocol';
import { memoryNetwork } from '@paxakos/core/memory';
import { fsStorage } from '@paxakos/storage-fs';
import { deleteClaims } from '@paxakos/storage-fs/internal';
import { CommandError } from '../command-error.ts';
import type { BackupFile } from './backup-file.ts';

/** A member of the restored cluster, and its directory. */
export interface Founder {
  readonly member: Member;
  readonly directory: string;
}

/** The time limit for founding the cluster, in milliseconds. All nodes run in this process, so only a hanging disk can exceed it. */
const foundingMsMax = 600_000;

/**
 * Writes the directories of a new cluster. It starts all founders in this process from the backup, with the option `starting`, and stops them once
 * the cluster exists. The state is copied as bytes, so any program and any codec can continue from the directories. The cluster's initial
 * configuration records that it comes from a backup, which makes the members raise their fencing tokens.
 */
export async function foundCluster(
  file: BackupFile,
  image: SnapshotImage,
  founders: readonly Founder[],
): Promise<void> {
  const network = memoryNetwork();
  const create = () => ({ apply: (): void => {}, freeze: (): null => null });
  const codec: Codec = {
    ...jsonCodec,
    encodeParts: () => file.stateParts(),
    async decodeParts(parts) {
      for await (const _ of parts);
      return null;
    },
  };
  const nodes: PaxakosNode[] = [];
  try {
    for (const { member, directory } of founders) {
      const node = createNode({
        id: member.id,
        cluster: image.cluster,
        literalNames: true,
        members: founders.map((founder) => founder.member),
        concurrency: image.facts.concurrency,
        version: image.version ?? 1,
        state: { create, thaw: create, versionOf: () => (image.isMigrated === true ? image.version : undefined) },
        codec,
        transport: network.transport(member.id),
        storage: fsStorage({ directory: pathToFileURL(directory) }),
        starting: { as: 'founder', snapshot: file.chunks() },
        // Do not wait for an existing cluster to answer: this in-memory network has none.
        tuning: { foundingDelayMs: 1 },
      });
      nodes.push(await node.start());
    }
    await founded(nodes);
  } catch (error) {
    await Promise.allSettled(nodes.map((node) => node.stop()));
    throw error;
  }
  for (const stopped of await Promise.allSettled(nodes.map((node) => node.stop()))) {
    if (stopped.status === 'rejected') throw stopped.reason;
    if (stopped.value === undefined)
      throw new CommandError('a member has stored no snapshot: check the disk, and restore again');
  }
  for (const { directory } of founders) await deleteClaims(directory);
}

async function founded(nodes: readonly PaxakosNode[]): Promise<void> {
  const end = performance.now() + foundingMsMax;
  while (nodes.some(({ clusterId, members }) => clusterId === undefined || members.all.length === 0)) {
    const failed = nodes.find(({ failure }) => failure !== undefined);
    if (failed !== undefined) throw failed.failure;
    if (performance.now() > end) throw new CommandError('the disk makes no progress: check it, and restore again');
    await sleep(5);
  }
}
