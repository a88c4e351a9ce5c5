import { type ConnectionArguments, connect, longMs } from '../cluster/connection.ts';
import { warnIfStale } from '../cluster/pages.ts';
import { CommandError, exitCodes, UsageError } from '../command-error.ts';
import { print, say, sizeOf } from '../terminal/output.ts';
import { withProgress } from '../terminal/progress.ts';
import { checkBackup } from './backup-source.ts';
import { type SnapshotSummary, summaryOf } from './check-snapshot.ts';
import { withOutputFile } from './output-file.ts';

type Written = SnapshotSummary & { readonly bytes: number; readonly isStale: boolean };

/** Streams a backup into a new file, or to standard output. The file appears only if it is complete, checked and durable. */
export async function backup(path: string, given: ConnectionArguments): Promise<void> {
  if (path === '-' && process.stdout.isTTY)
    throw new UsageError('a backup is binary: redirect standard output, or name a file');
  const written = await withOutputFile(path, (write) => download(given, write));
  const line = `wrote and checked round ${written.round} of the cluster "${written.cluster}", from ${written.node}: ${sizeOf(written.bytes)}`;
  if (path === '-') say(line);
  else print(given, { file: path, ...written }, [line]);
}

async function download(given: ConnectionArguments, write: (chunk: Uint8Array) => Promise<void>): Promise<Written> {
  const client = await connect(given, longMs);
  const { copy, response } = await withProgress(() => 'waiting for the snapshot', client.download('/api/backup'));
  const isStale = response.headers['paxakos-stale'] === 'true' || client.isOld;
  if (isStale && given.stale !== true) {
    response.destroy();
    const message =
      'no majority has confirmed that this member is up to date: ask another one, or pass --stale for what it has';
    throw new CommandError(message, { exitCode: exitCodes.unavailable });
  }
  warnIfStale({ isStale });
  if (response.headers['paxakos-rebuilt'] === 'true')
    say('a handler has thrown, so this backup ends before that entry. Keep the directory, whose log has the rest');
  const checked = await checkBackup('the answer of the member', copy(write));
  return { ...summaryOf(checked), bytes: checked.bytes, isStale };
}
