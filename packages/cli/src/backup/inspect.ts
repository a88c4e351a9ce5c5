import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { isPaxakosError } from '@paxakos/core';
import type { Founding } from '@paxakos/core/contracts';
import { recoveryAdvice } from '@paxakos/core/internal';
import { decodeRecord } from '@paxakos/core/internal/formats';
import { clusterIdOf, type IdentityRecord } from '@paxakos/core/internal/protocol';
import { inspectDirectory } from '@paxakos/storage-fs/internal/inspect';
import { CommandError, exitCodes } from '../command-error.ts';
import { type OutputArguments, print, sizeOf, tableOf } from '../terminal/output.ts';
import { withProgress } from '../terminal/progress.ts';
import { checkBackup, sourceNameOf, streamOf } from './backup-source.ts';
import { checkSnapshot, rowsOf, summaryOf } from './check-snapshot.ts';

interface LogSummary {
  owner: IdentityRecord | undefined;
  founding: Founding | undefined;
  records: number;
  committed: number;
}

/** Checks the directory of a stopped node or a backup, and prints what it contains. Opens nothing for writing. */
export async function inspect(path: string, given: OutputArguments): Promise<void> {
  if (path !== '-' && (await stat(path)).isDirectory()) return await inspectNode(path, given).catch(withAdvice);
  const checked = await checkBackup(sourceNameOf(path), streamOf(path));
  const summary = summaryOf(checked);
  const lines = [`${sourceNameOf(path)} is an intact backup`, ...tableOf(rowsOf(summary))];
  print(given, { type: 'backup', ...summary, bytes: checked.bytes }, lines);
}

/**
 * Rethrows an error, and adds recovery advice if the storage is corrupt. The advice cannot depend on the cluster's members, because a corrupt storage
 * does not reveal them.
 */
export function withAdvice(cause: unknown): never {
  if (!isPaxakosError(cause, 'PAXAKOS_STORAGE_CORRUPT')) throw cause;
  const { code, message } = cause;
  throw new CommandError(`${message}. ${recoveryAdvice()}`, { cause, code, exitCode: exitCodes.damaged });
}

/** Resolves to true if a directory contains files of a storage. */
export async function hasLog(directory: string): Promise<boolean> {
  const names = await readdir(directory);
  return names.some((name) => /^(log-\d{16}\.seg|snapshot-\d{16}\.(snap|state)|synced-\d+)$/.test(name));
}

async function inspectNode(path: string, given: OutputArguments): Promise<void> {
  if (!(await hasLog(path))) throw await noLog(path);
  const content = await withProgress(() => 'checking the log', inspectDirectory(path));
  const { isClean, isCopy, tornBytes } = content;
  const checked =
    content.snapshot && (await withProgress(() => 'checking the snapshot', checkSnapshot(content.snapshot)));
  const snapshot = checked && summaryOf(checked);
  const backup =
    content.backup && summaryOf(await withProgress(() => 'checking the backup', checkSnapshot(content.backup)));
  const { owner, founding, records, ...log } = await withProgress(() => 'reading the log', readLog(content.records));
  const { cluster, node } = snapshot ?? owner ?? {};
  const clusterId = snapshot?.clusterId ?? (founding && cluster && clusterIdOf(cluster, founding));
  const committed = Math.max(log.committed, snapshot?.round ?? 0);
  const founders = founding?.members.map(({ id }) => id).join(' ');
  const rows =
    snapshot === undefined
      ? [
          ['cluster', `${cluster ?? '-'} (${clusterId ?? 'not formed yet'})`],
          ['node', node ?? '-'],
        ]
      : rowsOf(snapshot);
  if (snapshot === undefined && founders !== undefined) rows.push(['founders', founders]);
  if (backup !== undefined) rows.push(['restored', `a backup of ${backup.cluster}, round ${backup.round}`]);
  rows.push(['log', `${records} records, committed up to round ${committed}`]);
  rows.push(['last stop', isClean && tornBytes === 0 ? 'clean' : 'a crash or a kill']);
  if (isCopy) rows.push(['copy', 'a file was replaced, so a start counts as a restore']);
  if (tornBytes > 0) rows.push(['torn write', `${sizeOf(tornBytes)}, never acknowledged; the next start clears it`]);
  const summary = { type: 'directory', cluster, clusterId, node, committed, records, isClean, tornBytes, snapshot };
  print(given, { ...summary, isCopy, backup }, [`${path} is an intact directory`, ...tableOf(rows)]);
}

export async function readLog(records: AsyncIterable<Uint8Array>): Promise<LogSummary> {
  const log: LogSummary = { owner: undefined, founding: undefined, records: 0, committed: 0 };
  for await (const bytes of records) {
    const record = decodeRecord(bytes);
    log.records += 1;
    if (record.type === 'identity') log.owner = record;
    if (record.type === 'founding') log.founding = record.founding;
    if (record.type === 'commit') log.committed = Math.max(log.committed, record.to);
    if (record.type === 'entries') log.committed = Math.max(log.committed, record.entries.at(-1)?.round ?? 0);
  }
  return log;
}

export async function noLog(path: string): Promise<CommandError> {
  let remedy = 'name the directory of one node, or a backup. To fill a new directory, start the service on it once';
  for (const name of (await readdir(path)).slice(0, 100))
    if (await hasLog(join(path, name)).catch(() => false))
      remedy = `name the directory of one node, such as ${join(path, name)}`;
  return new CommandError(`${path} contains no log: ${remedy}`, { exitCode: exitCodes.notFound });
}
