// A framework's server may run inside its build folder, so a relative path leads there. The next build deletes that folder (H116).
import { basename, dirname } from 'node:path';
import { realpath, stat } from '../files/file-calls.ts';
import { unlessShortage } from '../storage-errors.ts';

/** The build folders of Next.js, Nuxt, Nitro and SvelteKit. */
const names = ['.next', '.nuxt', '.output', '.svelte-kit'];

/** Resolves to the build folder in which `directory` lies. A directory that a link or a mount takes out of that folder does not count. */
export async function buildFolderOf(directory: string): Promise<string | undefined> {
  const real = await nearestExisting(directory);
  for (let folder = real; folder !== dirname(folder); folder = dirname(folder)) {
    if (!names.includes(basename(folder))) continue;
    const [outer, inner] = await Promise.all([stat(folder), stat(real)]);
    return outer.dev === inner.dev ? folder : undefined;
  }
  return undefined;
}

/** Resolves to the real path of `path`, or else of its nearest parent that exists. */
async function nearestExisting(path: string): Promise<string> {
  const real = await realpath(path).catch(unlessShortage(undefined));
  return real ?? (path === dirname(path) ? path : await nearestExisting(dirname(path)));
}
