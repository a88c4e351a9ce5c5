import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { link, open, rename } from 'node:fs/promises';
import { dirname } from 'node:path';
import { type ConnectionArguments, connect, longMs } from '../cluster/connection.ts';
import { CommandError, exitCodes, UsageError } from '../command-error.ts';
import { print, say, sizeOf } from '../terminal/output.ts';
import { withProgress } from '../terminal/progress.ts';
import { checkSnapshot, type SnapshotSummary, summaryOf } from './check-snapshot.ts';
import { withDraft } from './drafts.ts';

/** The options of `paxakos backup`. */
export interface BackupArguments extends ConnectionArguments {
  readonly stale?: boolean;
}

type Written = SnapshotSummary & { readonly bytes: number };

/** Streams a backup into a new file, or to standard output. The file appears only if it is complete, checked and durable. */
export async function backup(path: string, given: BackupArguments): Promise<void> {
  const written = path === '-' ? await toOutput(given) : await toFile(path, given);
  const line = `wrote and checked round ${written.round} of the cluster "${written.cluster}", from ${written.node}: ${sizeOf(written.bytes)}`;
  if (path === '-') say(line);
  else print(given, { file: path, ...written }, [line]);
}

function toOutput(given: BackupArguments): Promise<Written> {
  if (process.stdout.isTTY) throw new UsageError('a backup is binary: redirect standard output, or name a file');
  return download(given, async (chunk) => void (process.stdout.write(chunk) || (await once(process.stdout, 'drain'))));
}

function toFile(path: string, given: BackupArguments): Promise<Written> {
  const refuseExisting = (): void => {
    if (existsSync(path)) throw new CommandError(`${path} exists: choose a new name`, { exitCode: exitCodes.refused });
  };
  refuseExisting();
  if (!existsSync(dirname(path))) throw new UsageError(`the folder ${dirname(path)} does not exist: create it first`);
  return withDraft(dirname(path), async (draft) => {
    // A backup contains all values.
    const file = await open(draft, 'wx', 0o600);
    try {
      const written = await download(given, (chunk) => file.appendFile(chunk));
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
  if (response.headers['paxakos-stale'] === 'true' && given.stale !== true) {
    response.destroy();
    const message =
      'no majority has confirmed that this member is up to date: ask another one, or pass --stale for what it has';
    throw new CommandError(message, { exitCode: exitCodes.unavailable });
  }
  let bytes = 0;
  const chunks = async function* (): AsyncGenerator<Uint8Array> {
    for await (const chunk of client.chunks(response)) {
      await write(chunk);
      bytes += chunk.length;
      // The decoder copies with `slice`, which in a `Buffer` does not copy.
      yield new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length);
    }
  };
  const checked = await withProgress(() => `received ${sizeOf(bytes)}`, checkSnapshot(chunks()));
  return { ...summaryOf(checked), bytes };
}
