// Reads the default catalog of pnpm, which pins the dependencies of all packages. This file runs before any parser of YAML is installed, so
// it reads only the form that pnpm writes: a name and a version on each line.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './bootstrap.mjs';

/** @type {(text: string) => Map<string, string>} */
function catalogOf(text) {
  const section = /^catalog:\n((?: .*\n)*)/m.exec(text)?.[1] ?? '';
  const entries = section.matchAll(/^ {2}["']?([\w@/.-]+)["']?: (\S+)$/gm);
  return new Map(entries.map(([, name, version]) => [name, version]));
}

/** The version of each dependency by name. */
export const catalog = catalogOf(readFileSync(join(root, 'pnpm-workspace.yaml'), 'utf8'));

/**
 * Replaces each `catalog:` in a field such as `dependencies` by the version, because only pnpm knows that protocol.
 * @type {(dependencies: Record<string, string>) => Record<string, string>}
 */
export const withVersions = (dependencies) =>
  Object.fromEntries(
    Object.entries(dependencies).map(([name, range]) => [name, range === 'catalog:' ? catalog.get(name) : range]),
  );
