import { spawnSync } from 'node:child_process';
import { open, readdir, readFile, readlink } from 'node:fs/promises';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { StorageError } from '@paxakos/core/contracts';
import { processExists } from '@paxakos/storage-fs/internal';

/**
 * The content of a `claim-N` file, which identifies the process that holds a directory. A field is empty if that process's system did not provide
 * it.
 */
interface EarlyClaim {
  readonly pid: number;
  readonly startTime: string;
  readonly boot: string;
  readonly pidSpace: string;
  readonly host: string;
}

const orEmpty = (text: Promise<string>): Promise<string> => text.catch(() => '');

/** Rejects with a `StorageError` if the node of a directory still runs on this machine. Later appends of this node would be lost. */
export async function checkStopped(directory: string): Promise<void> {
  const who = (await runningHolder(directory)) ?? ((await isLocked(directory)) ? 'another process' : undefined);
  if (who === undefined) return;
  throw new StorageError(
    'PAXAKOS_STORAGE_LOCKED',
    `${directory} is in use by ${who}: stop all nodes, and only then copy and migrate their directories`,
  );
}

async function runningHolder(directory: string): Promise<string | undefined> {
  for (const name of (await readdir(directory)).filter((each) => /^claim-\d+$/.test(each))) {
    const claim = claimIn(await orEmpty(readFile(join(directory, name), 'utf8')));
    if (claim !== undefined && (await isRunning(claim))) return `process ${claim.pid}`;
  }
  return undefined;
}

function claimIn(text: string): EarlyClaim | undefined {
  try {
    const claim = JSON.parse(text) as EarlyClaim;
    return Number.isSafeInteger(claim.pid) && claim.pid > 0 ? claim : undefined;
  } catch {
    return undefined;
  }
}

async function isRunning({ pid, startTime, boot, pidSpace, host }: EarlyClaim): Promise<boolean> {
  const isSameBoot = boot === (await orEmpty(readFile('/proc/sys/kernel/random/boot_id', 'utf8'))).trim();
  if (host !== hostname() || !isSameBoot || pidSpace !== (await orEmpty(readlink('/proc/self/ns/pid')))) return false;
  if (startTime === '') return processExists(pid);
  const stat = await orEmpty(readFile(`/proc/${pid}/stat`, 'utf8'));
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return fields[0] !== 'Z' && fields[19] === startTime;
}

/**
 * Returns true if a process has locked the file `lock` in the directory. A node of the early release held that lock if the program `flock` was
 * installed. Unlike a process id, the lock also reveals a node in another container.
 */
async function isLocked(directory: string): Promise<boolean> {
  const file = await open(join(directory, 'lock'), 'r').catch(() => undefined);
  if (file === undefined) return false;
  try {
    return spawnSync('flock', ['-sn', '3'], { stdio: ['ignore', 'ignore', 'ignore', file.fd] }).status === 1;
  } finally {
    await file.close();
  }
}
