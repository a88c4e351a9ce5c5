import { existsSync, fstatSync, fsyncSync } from 'node:fs';
import { link, open, rename } from 'node:fs/promises';
import { dirname } from 'node:path';
import { giveToOwner } from '@paxakos/storage-fs/shared';
import { type ConnectionArguments, connect, longMs } from '../cluster/connection.ts';
import { warnIfStale } from '../cluster/pages.ts';
import { CommandError, exitCodes, UsageError, writeError } from '../command-error.ts';
import { print, say, sizeOf } from '../terminal/output.ts';
import { withProgress } from '../terminal/progress.ts';
import { writeOutput } from '../terminal/standard-streams.ts';
import { checkBackup } from './backup-source.ts';
import { type SnapshotSummary, summaryOf } from './check-snapshot.ts';
import { withDrafts } from './drafts.ts';

/** The options of `paxakos backup`. */
export interface BackupArguments extends ConnectionArguments {
  readonly stale?: boolean;
}

type Written = SnapshotSummary & { readonly bytes: number; readonly isStale: boolean };

/** Streams a backup into a new file, or to standard output. The file appears only if it is complete, checked and durable. */
export async function backup(path: string, given: BackupArguments): Promise<void> {
  const written = await (path === '-' ? toOutput(given) : toFile(path, given)).catch((error: unknown) => {
    throw error instanceof Error && 'syscall' in error
      ? writeError(path === '-' ? 'standard output' : path, error)
      : error;
  });
  const line = `wrote and checked round ${written.round} of the cluster "${written.cluster}", from ${written.node}: ${sizeOf(written.bytes)}`;
  if (path === '-') say(line);
  else print(given, { file: path, ...written }, [line]);
}

async function toOutput(given: BackupArguments): Promise<Written> {
  if (process.stdout.isTTY) throw new UsageError('a backup is binary: redirect standard output, or name a file');
  const written = await download(given, writeOutput);
  // Some file systems report a full disk only now.
  if (fstatSync(process.stdout.fd).isFile()) fsyncSync(process.stdout.fd);
  return written;
}

function toFile(path: string, given: BackupArguments): Promise<Written> {
  const refuseExisting = (): void => {
    if (existsSync(path)) throw new CommandError(`${path} exists: choose a new name`, { exitCode: exitCodes.refused });
  };
  refuseExisting();
  if (path.endsWith('/')) throw new UsageError(`${path} names a folder: add the name of the file`);
  if (!existsSync(dirname(path))) throw new UsageError(`the folder ${dirname(path)} does not exist: create it first`);
  return withDrafts([dirname(path)], async ([draft = '']) => {
    // A backup contains all values.
    const file = await open(draft, 'wx', 0o600);
    try {
      const written = await download(given, (chunk) => file.appendFile(chunk));
      await giveToOwner(draft);
      await file.sync();
      // Unlike a rename, a link never replaces a file. Some file systems have no links.
      await link(draft, path).catch(() => {
        refuseExisting();
        return rename(draft, path);
      });
      return written;
    } finally {
      await file.close();
    }
  });
}

async function download(given: BackupArguments, write: (chunk: Uint8Array) => Promise<void>): Promise<Written> {
  const client = await connect(given, longMs);
  const response = await withProgress(() => 'waiting for the snapshot', client.open('GET', '/api/backup', {}));
  const isStale = response.headers['paxakos-stale'] === 'true' || client.isOld;
  // A stopped member cannot ask a majority, and its operator knows that.
  if (isStale && given.stale !== true && !client.isOld) {
    response.destroy();
    const message =
      'no majority has confirmed that this member is up to date: ask another one, or pass --stale for what it has';
    throw new CommandError(message, { exitCode: exitCodes.unavailable });
  }
  warnIfStale({ isStale });
  if (response.headers['paxakos-rebuilt'] === 'true')
    say('a handler has thrown, so this backup ends before that entry. Keep the directory, whose log has the rest');
  const checked = await checkBackup('the answer of the member', client.chunks(response), write);
  return { ...summaryOf(checked), bytes: checked.bytes, isStale };
}
