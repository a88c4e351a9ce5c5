import { existsSync, fstatSync, fsyncSync } from 'node:fs';
import { link, open, rename } from 'node:fs/promises';
import { dirname } from 'node:path';
import { giveToOwner } from '@paxakos/storage-fs/internal';
import { CommandError, exitCodes, UsageError, writeError } from '../command-error.ts';
import { writeOutput } from '../terminal/standard-streams.ts';
import { withDrafts } from './drafts.ts';

type Producer<Result> = (write: (chunk: Uint8Array) => Promise<void>) => Promise<Result>;

/** Lets `produce` write a new file, or with `-` standard output. The file appears only if it is complete and durable. */
export async function withOutputFile<Result>(path: string, produce: Producer<Result>): Promise<Result> {
  try {
    return await (path === '-' ? toOutput(produce) : toFile(path, produce));
  } catch (error) {
    throw Error.isError(error) && 'syscall' in error
      ? writeError(path === '-' ? 'standard output' : path, error)
      : error;
  }
}

async function toOutput<Result>(produce: Producer<Result>): Promise<Result> {
  const result = await produce(writeOutput);
  // Some file systems report a full disk only at the sync.
  if (fstatSync(process.stdout.fd).isFile()) fsyncSync(process.stdout.fd);
  return result;
}

function toFile<Result>(path: string, produce: Producer<Result>): Promise<Result> {
  const refuseExisting = (): void => {
    if (existsSync(path)) throw new CommandError(`${path} exists: choose a new name`, { exitCode: exitCodes.refused });
  };
  refuseExisting();
  if (path.endsWith('/')) throw new UsageError(`${path} names a folder: add the name of the file`);
  if (!existsSync(dirname(path))) throw new UsageError(`the folder ${dirname(path)} does not exist: create it first`);
  return withDrafts([dirname(path)], async ([draft = '']) => {
    // Only the owner may read the file, because it contains user data.
    await using file = await open(draft, 'wx', 0o600);
    const result = await produce((chunk) => file.appendFile(chunk));
    await giveToOwner(draft);
    await file.sync();
    // Give the file its final name by a hard link, which, unlike a rename, never replaces a file. If the file system has no links, rename it.
    await link(draft, path).catch(() => {
      refuseExisting();
      return rename(draft, path);
    });
    return result;
  });
}
