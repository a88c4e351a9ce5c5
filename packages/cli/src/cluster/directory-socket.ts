// Connects to the host: of the processes that call `startReplica` with one directory, the one that runs the member. It listens on a Unix socket in
// that directory. `replicas-folder.ts` of paxakos creates the socket, and the other files that are read here.
import { once } from 'node:events';
import { existsSync, statSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { showPath } from '@paxakos/settings/internal';
import { holderOf, replicaNames, stateOf, withShortPath } from '@paxakos/storage-fs/internal';
import { CommandError, exitCodes } from '../command-error.ts';

const { folder: folderName, operatorSocket, starter } = replicaNames;
/** The socket is absent while another replica takes over as the host. A command waits this many milliseconds for the takeover to begin. */
const handOverMs = 2_000;
const pollMs = 50;

/** Returns true if `startReplica` has used the directory, or if this user lacks the permission to check that. */
export function isOfReplicas(directory: string): boolean {
  try {
    return statSync(join(directory, folderName)).isDirectory();
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EACCES';
  }
}

/** Throws a `CommandError` unless replicas have used the directory. `holding` describes the process that holds its lock, for the message. */
export function checkOfReplicas(directory: string, holding?: string): void {
  if (isOfReplicas(directory)) return;
  const unused = `${holding === undefined ? '' : `which ${holding}, and `}which startReplica has not used`;
  const problem = existsSync(directory) ? unused : 'which does not exist';
  const remedy = 'name the storage of your replicas; for startNode and paxakos serve, use --url';
  throw new CommandError(`--data is ${showPath(directory)}, ${problem}: ${remedy}`, { exitCode: exitCodes.usage });
}

/** A connection that has failed, with the remedy for its cause. */
export class NoHostError extends Error {
  readonly remedy: string;

  constructor(message: string, remedy: string) {
    super(message);
    this.remedy = remedy;
  }
}

/**
 * Resolves to a connection to the process that runs the member (the host), or to `undefined` if no process holds the directory. Waits up to
 * `timeoutMs` while a host is still reading its log, or while another command holds the directory. If no process holds it, waits up to `handOverMs`
 * for a new host. With `isPatient` false, that last wait happens only if a replica runs that could become the host.
 */
export async function connectToHost(
  directory: string,
  { timeoutMs, signal }: { readonly timeoutMs: number; readonly signal?: AbortSignal | undefined },
  isPatient: boolean,
): Promise<Socket | undefined> {
  const startedAt = performance.now();
  for (let startingAt = startedAt; ; await sleep(pollMs, undefined, { signal })) {
    try {
      return await withShortPath(directory, join(folderName, operatorSocket), connectTo);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      const isDenied = code === 'EACCES' || code === 'EPERM';
      // Connecting needs write permission, so a dead socket in a read-only copy is denied too. Report the denial only if a host may be running.
      if (isDenied && (await mayBeHeld(directory)))
        throw new NoHostError('this user may not enter it', 'run the command as the user of the replicas');
      if (!isDenied && code !== 'ENOENT' && code !== 'ECONNREFUSED' && code !== 'EAGAIN') throw error;
    }
    const holder = await holderOf(directory).catch(() => undefined);
    if (holder === undefined && !isPatient && !(await hasReplica(directory))) return undefined;
    const isStarting = holder !== undefined && existsSync(join(directory, folderName, starter));
    const now = performance.now();
    if (isStarting || holder?.isCommand === true) startingAt = now;
    if (now - startedAt < timeoutMs && now - startingAt < handOverMs) continue;
    if (holder === undefined) return undefined;
    const who = `process ${holder.pid} on ${holder.hostname}`;
    const wait = 'wait, or pass a greater --timeout';
    if (holder.isCommand === true) throw new NoHostError(`another command, ${who}, is changing it`, wait);
    if (isStarting) throw new NoHostError(`${who} is still reading its log`, wait);
    checkOfReplicas(directory, `${who} holds`);
    const remedy = 'run the command on that machine; the host needs the flag admin on';
    throw new NoHostError(`${who} holds it, but takes no commands`, remedy);
  }
}

/** Resolves to false only if the lock files of the directory prove that no process holds it. */
const mayBeHeld = (directory: string): Promise<boolean> =>
  holderOf(directory).then(
    (holder) => holder !== undefined,
    () => true,
  );

/** Resolves to true if a replica runs that could take over as the host. Each replica listens on its own socket in the folder. */
async function hasReplica(directory: string): Promise<boolean> {
  const folder = join(directory, folderName);
  for (const name of await readdir(folder).catch(() => []))
    if (name.endsWith('.sock') && (await stateOf(folder, name)) === 'answers') return true;
  return false;
}

async function connectTo(path: string): Promise<Socket> {
  const socket = connect(path);
  await once(socket, 'connect');
  return socket;
}
