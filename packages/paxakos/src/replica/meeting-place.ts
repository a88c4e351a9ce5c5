// The folder `replicas` in the directory of a member, through which its processes find it. Safety does not depend on its content.
import { randomBytes } from 'node:crypto';
import { lstatSync, unlinkSync } from 'node:fs';
import { chmod, lstat, mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { withShortPath } from '@paxakos/storage-fs/shared';

const folderName = 'replicas';
const noticeName = 'member.json';
const socketName = 'member.sock';
/** Through this socket, `paxakos … --data` reaches the admin routes. */
export const operatorSocketName = 'admin.sock';
const starterName = 'starting.pid';

/** What the latest host has published. Later releases may add fields. */
export interface Notice {
  readonly id: string;
  readonly cluster?: string | undefined;
  readonly adminUrl?: string | undefined;
}

/** The address of the member's socket. It is valid until `release` is called. */
export interface SocketAddress {
  readonly address: string;
  release(this: void): Promise<void>;
}

/** Tells the other processes that this one holds the directory and reads its log. `publish` ends that. */
export async function announceStart(directory: string): Promise<void> {
  await mkdir(join(directory, folderName), { recursive: true, mode: 0o700 });
  await writeFile(join(directory, folderName, starterName), String(process.pid));
}

/** Resolves to the id of the process that has announced its start. That process may have ended. */
export async function starterIn(directory: string): Promise<number> {
  return Number(await readFile(join(directory, folderName, starterName), 'utf8'));
}

/** Creates the folder, which only this user can enter, and writes the notice. Only the holder of the directory may call this. */
export async function publish(directory: string, notice: Notice): Promise<void> {
  const folder = join(directory, folderName);
  await mkdir(folder, { recursive: true, mode: 0o700 });
  // A copy of the directory may have lost the mode.
  await chmod(folder, 0o700);
  await rm(join(folder, starterName), { force: true });
  const text = `${JSON.stringify(notice)}\n`;
  const path = join(folder, noticeName);
  if ((await readFile(path, 'utf8').catch(() => '')) === text) return;
  await writeFile(`${path}.new`, text);
  await rename(`${path}.new`, path);
}

/** Resolves to `undefined` if no host has published a notice. Rejects if this user may not read it. */
export async function noticeIn(directory: string): Promise<Notice | undefined> {
  try {
    const notice = JSON.parse(await readFile(join(directory, folderName, noticeName), 'utf8')) as Notice | null;
    return typeof notice?.id === 'string' ? notice : undefined;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EACCES') throw error;
    return undefined;
  }
}

/**
 * Makes the socket that `listen` opens the member's. Node.js deletes the original path of a socket that closes, although a later host may
 * have that path by then. So the socket begins under a name of its own. Resolves to a function that deletes it, unless it was replaced.
 */
export async function placeSocket(
  directory: string,
  listen: (socket: SocketAddress) => Promise<void>,
  finalName: string = socketName,
): Promise<() => void> {
  const name = `${randomBytes(4).toString('hex')}.s`;
  const [draft, path] = [join(directory, folderName, name), join(directory, folderName, finalName)];
  await listen(await socketAddressIn(directory, name));
  const { ino } = await lstat(draft);
  await rename(draft, path);
  // Synchronous, because the next host may begin once the storage has closed.
  return () => {
    try {
      if (lstatSync(path).ino === ino) unlinkSync(path);
    } catch {
      // The next host replaces a socket that remains.
    }
  };
}

export function socketAddressIn(directory: string, name: string = socketName): Promise<SocketAddress> {
  return new Promise((resolve, reject) => {
    const use = (path: string): Promise<void> =>
      new Promise((end) => {
        const release = (): Promise<void> => {
          end();
          return used;
        };
        resolve({ address: `unix://${path}`, release });
      });
    const used = withShortPath(directory, join(folderName, name), use).catch(reject);
  });
}
