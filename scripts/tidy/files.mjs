// Reads the files of the repository: all files that git tracks, and new files that it does not ignore.
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import ignore from 'ignore';

const isText = (bytes) => !bytes.subarray(0, 8_000).includes(0);

/** Returns undefined if `root` is no clone, if git is missing, or if git distrusts the owner of the clone. */
function pathsOfGit(root) {
  // Without this check, git would answer for a repository that lies around `root`.
  if (!existsSync(join(root, '.git'))) return undefined;
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8' });
  return status === 0 ? [...new Set(stdout.split('\0'))] : undefined;
}

/** Returns the paths below `folder` that no `.gitignore` excludes. `outer` tests a path against the rules of the folders above. */
function unignoredPaths(folder, outer = (path) => /^\.git\/?$/.test(path)) {
  const file = join(folder, '.gitignore');
  const rules = ignore({ ignorecase: false }).add(existsSync(file) ? readFileSync(file, 'utf8') : '');
  const isIgnored = (path) => outer(path) || rules.ignores(path);
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = entry.isDirectory() ? `${entry.name}/` : entry.name;
    if (isIgnored(path)) return [];
    if (!entry.isDirectory()) return [path];
    return unignoredPaths(join(folder, path), (inner) => isIgnored(path + inner)).map((inner) => path + inner);
  });
}

/** Returns the paths of the files below `root`. Also works without git, as in a downloaded archive. */
export function repositoryPaths(root) {
  const isFile = (path) => statSync(join(root, path), { throwIfNoEntry: false })?.isFile();
  return (pathsOfGit(root) ?? unignoredPaths(root)).filter(isFile);
}

/** The programs of a release must stay unchanged, whatever the rules of today say. */
const isReleased = (path) => /^tests\/releases\/[^/]+\/(programs\/|data-[\w-]+\.mjs$)/.test(path);

/** Returns the files below `root` as a map from path to text. The text of a binary file is empty. */
export function repositoryFiles(root) {
  const textOf = (bytes) => (isText(bytes) ? bytes.toString() : '');
  return new Map(
    repositoryPaths(root)
      .filter((path) => !isReleased(path))
      .map((path) => [path, textOf(readFileSync(join(root, path)))]),
  );
}
