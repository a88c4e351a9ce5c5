// Hashes the application's source code, to detect whether it was edited since the last run. A changed hash alone refuses nothing:
// it only makes the guard check whether the new code gives different results.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import { requireAt } from '../packages/require-at.ts';
import { attempt } from './state-copies.ts';

/** Limits on the files that are hashed. The search follows imports breadth-first, so at a limit it drops the files farthest from the entry files. */
const filesMax = 500;
const installedMax = 100;
const bytesMax = 32 * 1024 * 1024;

const imports = /\b(?:from|import|require)\s{0,9}\(?\s{0,99}["'`]([^"'`\n]{1,300})["'`]/g;
/** Matches the paths of source files in a `package.json`, including the entry points that `require` cannot resolve. */
const entryPoints = /"(\.\/[^"\n]{1,300}\.(?:m?js|(?<!\.d\.)ts))"/g;
const suffixes = ['', '.js', '.ts', '.tsx', '.json', '/index.js', '/index.ts'];

const hashOf = (text: string): string => createHash('sha256').update(text).digest('base64url');
const isInstalled = (file: string): boolean => /[\\/]node_modules[\\/]/.test(file);

/**
 * Returns a digest of the files `roots`, of everything that they import, and of `functions`. It ignores the dependencies of installed
 * packages. It also ignores file paths, because each release may be deployed to a new folder.
 */
export function codeDigest(roots: readonly string[], functions: readonly unknown[]): string {
  const found = roots.flatMap(fileAt);
  // Skip roots in `node_modules`, which are loaders or test runners, unless the whole application is installed there.
  const own = found.filter((file) => !isInstalled(file));
  const files = new Set(own.length > 0 ? own : found.slice(0, 1));
  const hashes = functions.map((each) => hashOf(String(each)));
  let bytes = 0;
  let installed = 0;
  for (const file of files) {
    if (hashes.length >= filesMax || bytes >= bytesMax) break;
    const text = attempt(() => readFileSync(file, 'utf8')) ?? '';
    hashes.push(hashOf(text));
    bytes += text.length;
    const isForeign = own.length > 0 && isInstalled(file);
    for (const [, name = ''] of text.matchAll(basename(file) === 'package.json' ? entryPoints : imports)) {
      if (isForeign && (!name.startsWith('.') || installed++ >= installedMax)) continue;
      for (const each of importedFiles(file, name)) files.add(each);
    }
  }
  return hashOf(hashes.sort().join());
}

/** Caches the digest of each state factory, because a deployment may replace the files while this process still runs the old code. */
const digests: WeakMap<object, string> = new WeakMap();

/** Returns the digest of a state's code. It is computed at the first call for this factory, and then cached. */
export function loadedDigest(factory: object, files: readonly string[]): string {
  const functions = ['create', 'thaw'].map((name) => Reflect.get(factory, name));
  return digests.getOrInsertComputed(factory, () => codeDigest(files, functions));
}

function fileAt(path: string): string[] {
  const paths = [...suffixes.map((suffix) => path + suffix), path.replace(/\.([cm]?)js$/, '.$1ts')];
  const file = paths.find((each) => attempt(() => statSync(each, { throwIfNoEntry: false })?.isFile()));
  return file === undefined ? [] : [attempt(() => realpathSync.native(file)) ?? file];
}

function importedFiles(file: string, name: string): string[] {
  if (name.startsWith('.') || isAbsolute(name)) return fileAt(resolve(dirname(file), name));
  // Skip Node.js and paxakos itself: an upgrade of this library is not an edit of the program.
  if (/^(node:|@paxakos\/|paxakos(\/|$))/.test(name)) return [];
  const { resolve: find } = requireAt(file);
  const folder = name.split('/', name.startsWith('@') ? 2 : 1).join('/');
  const manifests = (find.paths(name) ?? []).flatMap((each) => fileAt(join(each, folder, 'package.json')));
  const entry = attempt(() => find(name));
  if (entry === undefined && manifests.length === 0) return aliasedFile(dirname(file), name);
  return [...manifests.slice(0, 1), ...(entry !== undefined && isAbsolute(entry) ? [entry] : [])];
}

/**
 * Guesses the file for an alias such as `@/rules` or `src/rules`, which loaders like tsx resolve through `tsconfig.json`. Tries the usual
 * layouts in each parent folder, up to the root of the package.
 */
function aliasedFile(folder: string, name: string): string[] {
  const paths = [name.replace(/^[@~#$]/, ''), name.slice(name.indexOf('/') + 1)];
  const found = paths.flatMap((path) => fileAt(join(folder, path))).filter((file) => /\.[jt]sx?$/.test(file));
  const isTop = folder === dirname(folder) || existsSync(join(folder, 'package.json'));
  return found.length > 0 || isTop ? found : aliasedFile(dirname(folder), name);
}
