// Decides on which files the result of a task depends. A needless input only repeats a task, but a missing one hides a failure.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { manifests, root } from '../bootstrap.mjs';
import { repositoryPaths } from '../tidy/files.mjs';

/** @typedef {(path: string) => boolean} Inputs */

/** The tests of these packages read the manual, `deploy`, or packages on which they do not depend. */
const readers = ['bench', 'examples', 'packages/cli', 'playground', 'scripts', 'site'];

const packages = manifests()
  .map((path) => ({ ...JSON.parse(readFileSync(path, 'utf8')), folder: relative(root, dirname(path)) }))
  .filter(({ folder }) => folder !== '');

/** @type {(folder: string, found?: Set<string>) => Set<string>} */
function withDependencies(folder, found = new Set()) {
  if (found.has(folder)) return found;
  found.add(folder);
  const { dependencies, devDependencies, peerDependencies } = packages.find((each) => each.folder === folder);
  const needed = { ...dependencies, ...devDependencies, ...peerDependencies };
  for (const each of packages) if (each.name in needed) withDependencies(each.folder, found);
  return found;
}

/**
 * The settings in the root, and the scripts that build and run the tests. The root's manifest changes with each version of `paxakos`, and
 * the lockfile names its tools.
 */
const isTooling = (path) =>
  /^([^/]+|scripts\/((pack|verify)\/)?[^/]+\.mjs)$/.test(path) && !path.endsWith('.md') && path !== 'package.json';

/** @type {Inputs} */
export const everything = () => true;

/**
 * Returns the inputs of some test files of a package, by default of all.
 * @type {(folder: string, files?: string[]) => Inputs}
 */
export function inputsOfTests(folder, files) {
  const needed = withDependencies(folder);
  const runsTestsOfCore = files?.some((file) => file.includes('/core-suite.')) === true;
  return (path) => {
    // Only the first tier of the scripts reads the mutants, and it depends on everything.
    if (path.startsWith('scripts/mutants/')) return false;
    const owner = packages.find((each) => path.startsWith(`${each.folder}/`))?.folder;
    // Tests may read the pages of their own package, but not those of a dependency.
    const isNeeded = path.endsWith('.md') ? owner === folder : needed.has(owner);
    if (!path.startsWith(`${owner}/test/`)) return readers.includes(folder) || isNeeded || isTooling(path);
    if (owner !== folder) return runsTestsOfCore && owner === 'packages/core';
    const isTestFile = /\.test\.(ts|mjs)$/.test(path) && !path.includes('/runners/');
    return !isTestFile || (files?.includes(relative(folder, path)) ?? true);
  };
}

/**
 * Reads all files of a repository, committed or not. Returns a function that hashes the inputs of a task, as they were then.
 * @type {(repository: string) => (task: { name: string, inputs: Inputs }) => string}
 */
export function readContent(repository) {
  const hashOf = (data) => createHash('sha256').update(data).digest('hex');
  const paths = repositoryPaths(repository).sort((one, other) => (one < other ? -1 : 1));
  const files = paths.map((path) => [path, hashOf(readFileSync(join(repository, path)))]);
  const runtime = [process.version, process.platform, process.arch];
  return ({ name, inputs }) => hashOf(JSON.stringify([name, runtime, files.filter(([path]) => inputs(path))]));
}
