import { createHash, randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import { lstat, rename, unlink } from '../files/file-calls.ts';
import { thisClaimant } from './claimant.ts';
import { fileIdOf } from './ended-holder.ts';
import { exists } from './liveness-of.ts';
import { listenIn, stateOf } from './socket-file.ts';

/**
 * A socket that proves the death of its process. The kernel refuses connections only once the process has ended, whatever its container,
 * and whoever has its id by then. A copy of the file refuses too, as does the file itself on another machine. So the name contains a digest
 * of the very file and of the machine.
 *
 * The socket of a worker thread also closes if only that thread ends, and macOS also refuses if the queue of a paused process is full. The
 * name of such a socket contains the id of its process, which must have ended too.
 */
export interface LifeSocket {
  /** The name of the file. */
  readonly name: string;
  /** Ends the socket, and leaves no proof: the process lives on. */
  close(): Promise<void>;
}

/**
 * - `dead`: the death of the process is proven. `running`: the socket does not refuse.
 * - `closed`: the socket refuses, but a process with that id exists.
 * - `void`: the file can never prove anything here, for example after a reboot.
 */
export type LifeState = 'dead' | 'running' | 'closed' | 'void';

/** The id of the process, or 0 if the refusal is enough; and the digest. */
const lifeName = /^life-(\d{1,10})-([0-9a-f]{24})\.sock$/;

export const isLifeSocket = (name: string): boolean => lifeName.test(name);

/** Opens the socket of this process. Resolves to `undefined` if this system or this volume could not prove its death. */
export async function openLifeSocket(directory: string): Promise<LifeSocket | undefined> {
  const socket = await listenForLife(directory);
  if (socket === undefined) return undefined;
  try {
    // Tries both parts of the proof as a host will: the final path is longer, and on some volumes a renamed file is another one.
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
    // If the file remains, the socket must stay open.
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

/** Tells what the socket with this name proves. Rejects if the file is missing. */
export async function lifeStateOf(directory: string, name: string): Promise<LifeState> {
  const [, pid, digest] = lifeName.exec(name) ?? [];
  if ((await stateOf(directory, name)) !== 'refuses') return 'running';
  // This comes after the refusal, so that a file that is replaced meanwhile proves nothing.
  if (digest === undefined || digest !== (await digestOf(directory, name, Number(pid)))) return 'void';
  return Number(pid) !== 0 && exists(Number(pid)) ? 'closed' : 'dead';
}

/** Describes the file as this process sees it. The id of a process means something only in the namespace that has given it. */
async function digestOf(directory: string, name: string, pid: number): Promise<string | undefined> {
  const { platform, boot, host, pidSpace } = await thisClaimant(directory, '', false);
  const file = fileIdOf(await lstat(join(directory, name)));
  const place = platform === 'linux' ? [boot, pid === 0 ? 'any' : pidSpace] : [host];
  const parts = [file, ...place];
  return parts.includes('') ? undefined : createHash('sha256').update(parts.join('\n')).digest('hex').slice(0, 24);
}
