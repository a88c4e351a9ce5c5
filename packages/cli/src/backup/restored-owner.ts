// A restore under sudo must leave files that the service can use.

import { lstatSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { shellCommand } from '@paxakos/settings/internal';
import { say } from '../terminal/output.ts';

/**
 * Resolves to the former data directory, whose owner shows which user runs the service. An operator may have moved it to `.old…` inside `directory`,
 * or to `NAME.old…` next to it. Resolves to `undefined` if there is neither.
 */
export async function formerDirectory(directory: string): Promise<string | undefined> {
  const path = resolve(directory);
  for (const [folder, prefix] of [
    [path, '.old'],
    [dirname(path), `${basename(path)}.old`],
  ] as const) {
    const name = (await readdir(folder).catch(() => [])).find((each) => each.startsWith(prefix));
    // Trust a `NAME.old…` next to the directory only if other users cannot write to the parent folder. In /tmp, anyone could create that name, and
    // would become the owner of the restored files.
    if (name !== undefined && (folder === path || (lstatSync(folder).mode & 0o022) === 0)) return join(folder, name);
  }
  return undefined;
}

/** As root, prints who owns the restored files, because the service's user is only a guess. `sample` is one of those files in `directory`. */
export function reportOwner(directory: string, sample: string): void {
  if (process.geteuid?.() !== 0) return;
  const { uid } = lstatSync(sample);
  const owner = uid === 0 ? 'root' : `the user ${uid}`;
  const command = shellCommand('chown -R', ['USER', directory]);
  say(`The files belong to ${owner}. If the program runs as another user, first run ${command}`);
}
