import { createHash } from 'node:crypto';
import { join } from 'node:path';
import {
  type Codec,
  InvalidError,
  isPaxakosError,
  type NodeId,
  type RoundNum,
  StorageError,
} from '@paxakos/core/contracts';
import { checkNames } from '@paxakos/core/plugin-kit';
import type { EarlyStateFactory } from './early-state.ts';
import { foundCluster } from './found-cluster.ts';
import { type RecoveredState, recoverState } from './recover-state.ts';
import { TargetFolder } from './target-folder.ts';

/** The options of `migrate`. */
export interface MigrateOptions {
  /** The directories of the old nodes, which must have stopped. Pass all that you have. They are only read. */
  readonly from: readonly string[];
  /** A new or empty folder. It receives one directory for each member. */
  readonly to: string;
  /** The option `state` of the old program, unchanged. */
  readonly state: EarlyStateFactory;
  /**
   * The option `codec` of the old program.
   * @defaultValue `jsonCodec`
   */
  readonly codec?: Codec | undefined;
}

/** A node of the new cluster, and the directory on which it must start. */
export interface MigratedNode {
  readonly id: NodeId;
  readonly directory: string;
}

/** The result of `migrate`. */
export interface Migration {
  /** The name of the cluster, which is the same as before. */
  readonly cluster: string;
  /** The last round of the old log. The new log continues after it. */
  readonly round: RoundNum;
  /** The number of entries in the state that were accepted, but whose commit no directory records. */
  readonly adopted: number;
  /** The voters. A member that has never started gets no directory, and starts on an empty one. */
  readonly nodes: readonly MigratedNode[];
  /** False if an earlier call had already written this result. This call has then changed nothing. */
  readonly isNew: boolean;
}

/**
 * Reads the directories of a cluster in the early format, and founds a new cluster whose state contains every acknowledged entry. Never
 * changes the old directories. If the call is interrupted, repeat it.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is invalid, or if the directories are too few to contain every acknowledged entry.
 * @throws `StorageError` if an old directory is in use, damaged or of another cluster, or if the new ones cannot be written.
 * @throws `SnapshotError` (`PAXAKOS_SNAPSHOT`) if the state or the codec fails.
 */
export async function migrate(options: MigrateOptions): Promise<Migration> {
  checkOptions(options);
  const target = await TargetFolder.at(options.to, options.from);
  const recovered = await recoverState(options.from, options.state, options.codec);
  const { adopted, cluster, round, voters } = recovered;
  const found = (folder: string): Promise<void> => foundCluster(recovered, (id) => join(folder, nameOf(id)));
  const isNew = await target.fill(receiptOf(recovered), found).catch((cause: unknown) => {
    if (isPaxakosError(cause)) throw cause;
    const message = `${target.path} cannot be written (${String(cause)}): check its parent and its disk, and migrate again`;
    throw new StorageError('PAXAKOS_STORAGE_FAILED', message, { cause });
  });
  const nodes = voters.map(({ id }) => ({ id, directory: join(target.path, nameOf(id)) }));
  return { cluster, round, adopted, nodes, isNew };
}

function checkOptions(options: MigrateOptions): void {
  checkNames('migrate', options, ['from', 'to', 'state', 'codec']);
  const { from, to, state, codec } = options;
  const isPath = (path: unknown): boolean => typeof path === 'string' && path !== '';
  if (!Array.isArray(from) || from.length === 0 || !from.every(isPath))
    throw new InvalidError('from', from, 'pass an array with the directory of each old node');
  if (!isPath(to)) throw new InvalidError('to', to, 'pass the path of a new folder');
  if (typeof state?.create !== 'function' || typeof state.thaw !== 'function')
    throw new InvalidError('state', state, 'pass { create, thaw }, as the old program did');
  if (codec !== undefined && (typeof codec?.encode !== 'function' || typeof codec.decode !== 'function'))
    throw new InvalidError('codec', codec, 'pass { encode, decode }, as the old program did');
}

/** Returns the directory name for a node. An id can be any text, so it is escaped. */
function nameOf(id: NodeId): string {
  return encodeURIComponent(id).replace(/^\./, '%2E');
}

function receiptOf({ cluster, round, members, parts }: RecoveredState): string {
  const state = parts.reduce((hash, part) => hash.update(part), createHash('sha256')).digest('hex');
  return `${JSON.stringify({ version: 1, cluster, round, members, state })}\n`;
}
