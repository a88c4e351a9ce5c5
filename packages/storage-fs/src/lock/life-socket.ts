import { createHash, randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import { lstat, rename, unlink } from '../files/file-calls.ts';
import { thisClaimant } from './claimant.ts';
import { fileIdOf } from './ended-holder.ts';
import { exists } from './liveness-of.ts';
import { listenIn, stateOf } from './socket-file.ts';

/**
 * A Unix socket with which other processes can prove that this process has died. The kernel refuses connections only after the process has
 * ended. That works across containers, and even if the PID is reused. But a copy of the socket file also refuses connections, and so does the
 * same file on another machine. So the file's name contains a hash that identifies the file and the machine.
 *
 * In two cases a refusal is not enough: a worker's socket closes when only that thread ends, and macOS also refuses if the backlog of a paused
 * process is full. The name then also contains the PID, and that process must be gone too.
 */
export interface LifeSocket {
  /** The name of the file. */
  readonly name: string;
  /** Deletes the file and closes the socket, so that the running process is not mistaken for dead. */
  close(): Promise<void>;
}

/**
 * - `dead`: the death of the process is proven. `running`: the socket does not refuse.
 * - `closed`: the socket refuses, but a process with that id exists.
 * - `void`: the file can never prove anything here, for example after a reboot.
 */
export type LifeState = 'dead' | 'running' | 'closed' | 'void';

/** Matches the file name `life-PID-HASH.sock`. The PID is 0 if a refused connection alone proves that the process has died. */
const lifeName = /^life-(\d{1,10})-([0-9a-f]{24})\.sock$/;

export const isLifeSocket = (name: string): boolean => lifeName.test(name);

/** Opens the socket of this process. Resolves to `undefined` if this system or this volume could not prove its death. */
export async function openLifeSocket(directory: string): Promise<LifeSocket | undefined> {
  const socket = await listenForLife(directory);
  if (socket === undefined) return undefined;
  try {
    // Test the socket as another process will later: it must be reachable, and the hash in its name must match. The rename can break both: the final
    // path is longer than the temporary one, and on some volumes a rename changes the file's identity.
    const [, pid, digest] = lifeName.exec(socket.name) ?? [];
    const isReached = (await stateOf(directory, socket.name)) === 'answers';
    if (isReached && digest === (await digestOf(directory, socket.name, Number(pid)))) return socket;
  } catch (error) {
    await socket.close();
    throw error;
  }
  await socket.close();
  return undefined;
}

async function listenForLife(directory: string): Promise<LifeSocket | undefined> {
  const draft = `${randomBytes(8).toString('hex')}.s`;
  const server = await listenIn(directory, draft);
  if (server === undefined) return undefined;
  try {
    const pid = isMainThread && process.platform === 'linux' ? 0 : process.pid;
    const digest = await digestOf(directory, draft, pid);
    if (digest === undefined) {
      await server.close();
      return undefined;
    }
    const name = `life-${pid}-${digest}.sock`;
    await rename(join(directory, draft), join(directory, name));
    // Close the socket only if its file was deleted. A file that refuses connections would prove a death that has not happened.
    const close = (): Promise<void> =>
      unlink(join(directory, name)).then(
        () => server.close(),
        () => {},
      );
    return { name, close };
  } catch (error) {
    await server.close();
    throw error;
  }
}

/** Resolves to what the socket with this name proves about its process. Rejects if the file is missing. */
export async function lifeStateOf(directory: string, name: string): Promise<LifeState> {
  const [, pid, digest] = lifeName.exec(name) ?? [];
  if ((await stateOf(directory, name)) !== 'refuses') return 'running';
  // Check the hash after the connection was refused, so that a file that was replaced in between proves nothing.
  if (digest === undefined || digest !== (await digestOf(directory, name, Number(pid)))) return 'void';
  return Number(pid) !== 0 && exists(Number(pid)) ? 'closed' : 'dead';
}

/**
 * Resolves to the hash for a socket's name, or to `undefined` if a part is unknown. The hash covers the identity of the file and of this machine. If
 * `pid` is not 0, it also covers the PID namespace, outside of which a PID means nothing.
 */
async function digestOf(directory: string, name: string, pid: number): Promise<string | undefined> {
  const { platform, boot, host, pidSpace } = await thisClaimant(directory, '', false);
  const file = fileIdOf(await lstat(join(directory, name)));
  const machine = platform === 'linux' ? [boot, pid === 0 ? 'any' : pidSpace] : [host];
  const parts = [file, ...machine];
  return parts.includes('') ? undefined : createHash('sha256').update(parts.join('\n')).digest('hex').slice(0, 24);
}
