// A restore under sudo must leave files that the service can use.
import { lstatSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { say } from '../terminal/output.ts';

/** Resolves to the previous data directory, if it was moved to `.old…` inside this one, or to `NAME.old…`. It shows which user runs the service. */
export async function formerDirectory(directory: string): Promise<string | undefined> {
  const path = resolve(directory);
  for (const [folder, prefix] of [
    [path, '.old'],
    [dirname(path), `${basename(path)}.old`],
  ] as const) {
    const name = (await readdir(folder).catch(() => [])).find((each) => each.startsWith(prefix));
    // Trust a sibling only if others cannot write to the parent. In /tmp, anyone could create that name, and would get the restored files.
    if (name !== undefined && (folder === path || (lstatSync(folder).mode & 0o022) === 0)) return join(folder, name);
  }
  return undefined;
}

/** As root, prints who owns the restored files, because the service's user is only a guess. `sample` is one of those files in `directory`. */
export function reportOwner(directory: string, sample: string): void {
  if (process.geteuid?.() !== 0) return;
  const { uid } = lstatSync(sample);
  const owner = uid === 0 ? 'root' : `the user ${uid}`;
  say(`The files belong to ${owner}. If the program runs as another user, first give it ${directory} with chown -R.`);
}
