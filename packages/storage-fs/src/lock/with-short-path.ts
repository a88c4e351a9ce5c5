import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { close, fstat, mkdtemp, open, removeTree, stat, symlink } from '../files/file-calls.ts';

/** The path of a socket has at most 103 bytes on macOS, and 107 on Linux. Node.js silently truncates a longer path. */
const pathBytesMax = 103;

/** Calls `use` with a path to the file `name` in `directory` that is short enough for a socket. The path is valid until `use` settles. */
export async function withShortPath<T>(directory: string, name: string, use: (path: string) => Promise<T>): Promise<T> {
  if (isShort(join(directory, name))) return await use(join(directory, name));
  const descriptor = await open(directory, 'r');
  try {
    // Prefer a path through `/proc`. It needs no writable temporary directory, which many containers lack.
    const alias = `/proc/self/fd/${descriptor}`;
    const [aliased, real] = await Promise.all([stat(`${alias}/.`).catch(() => undefined), fstat(descriptor)]);
    if (aliased?.ino === real.ino && aliased.dev === real.dev) return await use(join(alias, name));
  } finally {
    await close(descriptor);
  }
  // Fall back to `/tmp` if needed: on macOS, the path of the temporary directory alone takes half of the limit.
  const parent = isShort(join(tmpdir(), 'paxakos-XXXXXX', 'd', name)) ? tmpdir() : '/tmp';
  const folder = await mkdtemp(join(parent, 'paxakos-'));
  try {
    await symlink(resolve(directory), join(folder, 'd'));
    return await use(join(folder, 'd', name));
  } finally {
    await removeTree(folder);
  }
}

function isShort(path: string): boolean {
  return Buffer.byteLength(path) <= pathBytesMax;
}
