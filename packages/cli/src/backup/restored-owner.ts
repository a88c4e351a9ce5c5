// A restore under sudo must leave files that the service can use.
import { lstatSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { say } from '../terminal/output.ts';

/** Resolves to the former directory, if it was moved aside to `.old…` within this one, or to `NAME.old…`. Its log belongs to the service. */
export async function formerDirectory(directory: string): Promise<string | undefined> {
  const path = resolve(directory);
  for (const [folder, prefix] of [
    [path, '.old'],
    [dirname(path), `${basename(path)}.old`],
  ] as const) {
    const name = (await readdir(folder).catch(() => [])).find((each) => each.startsWith(prefix));
    // In a folder that others may write, such as /tmp, they could claim the data under that name.
    if (name !== undefined && (folder === path || (lstatSync(folder).mode & 0o022) === 0)) return join(folder, name);
  }
  return undefined;
}

/** Root can only guess the user of the service, so it tells its guess. `sample` is one of the files that it has written in `directory`. */
export function tellOwner(directory: string, sample: string): void {
  if (process.geteuid?.() !== 0) return;
  const { uid } = lstatSync(sample);
  const owner = uid === 0 ? 'root' : `the user ${uid}`;
  say(`The files belong to ${owner}. If the program runs as another user, first give it ${directory} with chown -R.`);
}
