import { StorageError } from '@paxakos/core/contracts';
import { nodeFileSystem } from './files/node-file-system.ts';
import { claimsIn } from './lock/claim-file.ts';
import { thisClaimant } from './lock/claimant.ts';
import { signOfCopy } from './lock/copied-claim.ts';
import { probeSocket } from './lock/holder-socket.ts';
import { readRecords } from './log/read-records.ts';
import { recoverLog } from './log/recover-log.ts';
import { refuseEarlyFormat } from './old-formats/early-format.ts';
import { currentViewOf } from './old-formats/version-1.ts';
import { readPlacedBackup } from './snapshots/placed-backup.ts';
import { SnapshotStore } from './snapshots/snapshot-store.ts';
import { storageErrors } from './storage-errors.ts';

/** The content of a node's directory. Reading it throws a `StorageError` if a file is damaged. */
export interface InspectedDirectory {
  /** True if the last process has closed the log. */
  readonly isClean: boolean;
  /** True if a start would take the directory for a copy. */
  readonly isCopy: boolean;
  /** The size of an incomplete last write, in bytes. It was never acknowledged, and the next start clears it. */
  readonly tornBytes: number;
  /** The bytes of the newest snapshot. */
  readonly snapshot: AsyncIterable<Uint8Array> | undefined;
  /** The bytes of a backup that `paxakos restore --data` has placed, until a snapshot replaces it. */
  readonly backup?: AsyncIterable<Uint8Array>;
  /** The records that the snapshot does not cover. */
  readonly records: AsyncIterable<Uint8Array>;
}

/**
 * Checks the log in a directory as a start does, but takes no lock and repairs nothing.
 *
 * @throws `StorageError` if a node uses the directory (`PAXAKOS_STORAGE_LOCKED`), or if a node would refuse its content.
 */
export async function inspectDirectory(directory: string): Promise<InspectedDirectory> {
  // The files of a running node change while they are read, and would look damaged.
  if ((await probeSocket(directory)) === 'answers')
    throw new StorageError('PAXAKOS_STORAGE_LOCKED', `${directory} is in use by a running node: stop the node first`);
  await refuseEarlyFormat(nodeFileSystem, directory);
  const { files } = await currentViewOf(nodeFileSystem, directory);
  const { hasBackup, isClean, segments, snapshot, tornEnd } = await recoverLog(files, directory, 0);
  const captured = segments.map((segment) => ({ segment, blocks: segment.blocks() }));
  const nothing = async (): Promise<void> => {};
  const errors = { delete: nothing, ofRead: (cause: unknown) => storageErrors.failed(directory, cause) };
  const copySign = await signOfCopy(directory, await claimsIn(directory), await thisClaimant(directory, '', false));
  return {
    isClean,
    isCopy: copySign !== undefined,
    tornBytes: Math.max(0, tornEnd - (segments.at(-1)?.endOffset ?? 0)),
    snapshot: new SnapshotStore(files, directory, snapshot, errors).open()?.read(),
    ...(hasBackup && snapshot === undefined && { backup: readPlacedBackup(files, directory) }),
    records: readRecords(files, captured, { position: snapshot?.position ?? 1 }, () => {}, nothing),
  };
}
