// The folder `replicas` in the directory of a member, through which its processes find it. Safety does not depend on its content.
import { chmod, mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { withShortPath } from '@paxakos/storage-fs/shared';

const folderName = 'replicas';
const noticeName = 'member.json';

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

/** Creates the folder, which only this user can enter, and writes the notice. Only the holder of the directory may call this. */
export async function publish(directory: string, notice: Notice): Promise<void> {
  const folder = join(directory, folderName);
  await mkdir(folder, { recursive: true, mode: 0o700 });
  // A copy of the directory may have lost the mode.
  await chmod(folder, 0o700);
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

export function socketAddressIn(directory: string): Promise<SocketAddress> {
  return new Promise((resolve, reject) => {
    const use = (path: string): Promise<void> =>
      new Promise((end) => {
        const release = (): Promise<void> => {
          end();
          return used;
        };
        resolve({ address: `unix://${path}`, release });
      });
    const used = withShortPath(directory, join(folderName, 'member.sock'), use).catch(reject);
  });
}
