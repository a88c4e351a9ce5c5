import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { TransportError } from '@paxakos/core';
import { reasonOf } from '@paxakos/core/internal';
import { applicationModulePaths, folderOf } from '../packages/installed-packages.ts';

/**
 * Returns the advice for a missing package. It does not suggest `npm install`, because on a registry without this project, somebody else
 * may own the package name.
 */
export const installRemedy = (name: string): string =>
  `install ${name} from the same source as paxakos (see docs/packages.md)`;

type PackageExports = Readonly<Record<string, unknown>>;

/**
 * Loads a package that is installed next to `paxakos` or in the application. Resolves to its exports, or to `undefined` if it is not installed.
 *
 * @throws `TransportError` (`PAXAKOS_TRANSPORT`) if a package does not load. `cause` is the reason.
 */
export async function loadPackage(name: string): Promise<PackageExports | undefined> {
  return (await importFromLibrary(name)) ?? (await importForApplication(name));
}

/** Loads the small entry point `@paxakos/admin/internal/local`, which the tarball of `paxakos` includes. Resolves to `undefined` if it is missing. */
export async function loadLocalAdmin(): Promise<PackageExports | undefined> {
  try {
    return await import('@paxakos/admin/internal/local');
  } catch (error) {
    if (isMissing(error, '@paxakos/admin')) return undefined;
    throw doesNotLoad('@paxakos/admin', error);
  }
}

async function importFromLibrary(name: string): Promise<PackageExports | undefined> {
  try {
    // A bundler includes a package only if its name is a literal. Inside `try`, a bundler also accepts that the package is missing.
    if (name === '@paxakos/admin') return await import('@paxakos/admin');
    if (name === '@paxakos/transport-nats') return await import('@paxakos/transport-nats');
    if (name === '@paxakos/transport-redis') return await import('@paxakos/transport-redis');
    if (name === '@paxakos/metrics') return await import('@paxakos/metrics');
    if (name === '@paxakos/tracing') return await import('@paxakos/tracing');
    // biome-ignore-start lint/correctness/noUndeclaredDependencies: the packer makes the drivers optional peers
    if (name === 'ioredis') return await import('ioredis');
    if (name === '@nats-io/transport-node') return await import('@nats-io/transport-node');
    // biome-ignore-end lint/correctness/noUndeclaredDependencies: only the drivers
    // Bun can download a missing package by itself, and anyone can publish a package under a third-party name.
    if ('bun' in process.versions && !name.startsWith('@paxakos/')) return undefined;
    return (await import(name)) as PackageExports;
  } catch (error) {
    if (isMissing(error, name)) return undefined;
    throw doesNotLoad(name, error);
  }
}

/**
 * Imports a package from the application's dependencies. A normal `import` cannot find the package if `paxakos` itself is installed
 * elsewhere, for example globally.
 */
async function importForApplication(name: string): Promise<PackageExports | undefined> {
  const found = folderOf(name, applicationModulePaths());
  if (found === undefined) return undefined;
  try {
    return (await import(pathToFileURL(join(found, entryOf(found))).href)) as PackageExports;
  } catch (error) {
    throw doesNotLoad(name, error);
  }
}

const conditions: ReadonlySet<string> = new Set(['node', 'import', 'module-sync', 'default']);

/** Returns the file that an import of the package loads. Node.js itself resolves packages only relative to the importing file. */
function entryOf(folder: string): string {
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Record<string, unknown>;
  const { exports, main } = manifest;
  const entryPoint = isRecord(exports) && '.' in exports ? exports['.'] : exports;
  return targetOf(entryPoint) ?? (typeof main === 'string' ? main : 'index.js');
}

function targetOf(entryPoint: unknown): string | undefined {
  if (typeof entryPoint === 'string') return entryPoint;
  if (!isRecord(entryPoint)) return undefined;
  for (const [condition, inner] of Object.entries(entryPoint)) {
    const target = conditions.has(condition) ? targetOf(inner) : undefined;
    if (target !== undefined) return target;
  }
  return undefined;
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

/** Matches the messages with which Node.js, Bun, Deno and Yarn report a missing package. */
const missingPackage = /(?:(?:Cannot|Could not) find (?:package|module) '|tried to access )([^\s',]+)/;

/** Returns `true` if the package itself is missing, and `false` if one of its dependencies is. If the text names neither, the code decides. */
const isMissing = (error: unknown, name: string): boolean =>
  (missingPackage.exec(reasonOf(error))?.[1] ?? (Object(error).code === 'ERR_MODULE_NOT_FOUND' && name)) === name;

/**
 * The advice for an ES module bundle that fails with "Dynamic require". The clients of NATS and Redis are CommonJS modules, so they need a `require`
 * function, which such a bundle lacks.
 */
const bundleRemedy = `bundle with --banner:js="import { createRequire as requireFrom } from 'node:module'; const require = requireFrom(import.meta.url);"`;

function doesNotLoad(name: string, cause: unknown): TransportError {
  const reason = reasonOf(cause);
  return new TransportError(`${name} is installed, but does not load (${reason}): ${remedyFor(reason)}`, { cause });
}

function remedyFor(reason: string): string {
  if (reason.startsWith('Dynamic require')) return bundleRemedy;
  // If the plugin misses a package such as `@paxakos/core`, advise installing that package. The plugin imports it by name, so it cannot find the
  // copy that is bundled inside `paxakos`.
  const [needed] = /^@paxakos\/[\w-]+/.exec(missingPackage.exec(reason)?.[1] ?? '') ?? [];
  if (needed !== undefined) return installRemedy(needed);
  return 'reinstall it with its peers, and check that it supports this version of paxakos';
}
