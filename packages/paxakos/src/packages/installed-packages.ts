import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { ownFile } from './own-file.ts';
import { requireAt } from './require-at.ts';

/** A package on the disk. */
export interface InstalledPackage {
  readonly folder: string;
  readonly version: string;
  /** The version range of each `@paxakos` package that this package needs. Only a plugin that can replace its copy inside `paxakos` declares this. */
  readonly needs: Readonly<Record<string, string>> | undefined;
}

function modulePathsFrom(fileOf: () => string): readonly string[] {
  try {
    return requireAt(fileOf()).resolve.paths('paxakos') ?? [];
  } catch {
    // A deployment may have deleted the current directory.
    return [];
  }
}

/** Returns the `node_modules` folders that are searched from the current directory, and from the main script. */
export function applicationModulePaths(): readonly string[] {
  const [, script = '.'] = process.argv;
  return ['x', script].flatMap((file) => modulePathsFrom(() => resolve(file)));
}

/** Returns the `node_modules` folders that an import in this library searches. */
export function libraryModulePaths(): readonly string[] {
  return modulePathsFrom(ownFile);
}

export function folderOf(name: string, paths: readonly string[]): string | undefined {
  return paths.map((path) => join(path, name)).find((folder) => existsSync(join(folder, 'package.json')));
}

/**
 * Returns the folder and the version of an installed package. Returns `undefined` if the package is absent, or cannot be read, as under
 * `--permission` or during an installation.
 */
export function installedPackage(name: string, pathsOf: () => readonly string[]): InstalledPackage | undefined {
  try {
    const folder = folderOf(name, pathsOf());
    if (folder === undefined) return undefined;
    const { version, paxakos } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
    return { folder, version: String(version), needs: paxakos?.needs };
  } catch {
    return undefined;
  }
}
