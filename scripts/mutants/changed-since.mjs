import { spawnSync } from 'node:child_process';

/**
 * Returns the paths that differ from a commit, including new and uncommitted files. Returns undefined if the clone lacks that commit.
 * @type {(repository: string, commit: string) => string[] | undefined}
 */
export function changedSince(repository, commit) {
  const lists = [
    ['diff', '-z', '--name-only', '--no-renames', commit, '--'],
    ['ls-files', '-z', '--others', '--exclude-standard'],
  ].map((args) => spawnSync('git', args, { cwd: repository, encoding: 'utf8' }));
  if (lists.some(({ status }) => status !== 0)) return undefined;
  return lists.flatMap(({ stdout }) => stdout.split('\0').slice(0, -1));
}
