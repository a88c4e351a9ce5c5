// Reads the files of the repository: all files that git tracks, and new files that it does not ignore.
import { execFileSync } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

const isText = (bytes) => !bytes.subarray(0, 8_000).includes(0);

/** Returns the paths of the files below `root`. */
export function repositoryPaths(root) {
  const listed = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { cwd: root });
  const isFile = (path) => statSync(join(root, path), { throwIfNoEntry: false })?.isFile();
  return [...new Set(listed.toString().split('\0'))].filter(isFile);
}

/** The programs of a release must stay unchanged, whatever the rules of today say. */
const isReleased = (path) => /^tests\/releases\/[^/]+\/(programs\/|data-program\.mjs$)/.test(path);

/** Returns the files below `root` as a map from path to text. The text of a binary file is empty. */
export function repositoryFiles(root) {
  const textOf = (bytes) => (isText(bytes) ? bytes.toString() : '');
  return new Map(
    repositoryPaths(root)
      .filter((path) => !isReleased(path))
      .map((path) => [path, textOf(readFileSync(join(root, path)))]),
  );
}
