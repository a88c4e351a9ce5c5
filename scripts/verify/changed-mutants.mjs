// Chooses the mutants whose fate may have changed since a release.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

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

/**
 * Returns all mutants of each source that has changed, or that has a mutant whose named tests have changed.
 * @type {<M extends { file: string, tests?: string[] }>(mutants: M[], changed: string[]) => M[]}
 */
export function changedMutants(mutants, changed) {
  const isAffected = ({ file, tests }) => {
    const [folder, ...names] = tests ?? [];
    // Of a pattern such as `lock-{endings,nesting}`, the beginning is enough.
    const starts = names.map((name) => join('packages', folder, `test/${name}.test.ts`).replace(/[{*].*/, ''));
    return changed.some((path) => path === file || starts.some((start) => path.startsWith(start)));
  };
  const sources = new Set(mutants.filter(isAffected).map(({ file }) => file));
  return mutants.filter(({ file }) => sources.has(file));
}
