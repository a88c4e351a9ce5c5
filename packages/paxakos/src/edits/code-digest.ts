// Tells an unchanged program from an edited one. Source text never causes a refusal: it only exempts an unchanged program from one.
import { createHash } from 'node:crypto';
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { attempt } from './state-copies.ts';

/** The files that are nearest to the roots count, up to these limits. */
const filesMax = 500;
const bytesMax = 32 * 1024 * 1024;

const imports = /\b(?:from|import|require)\s{0,9}\(?\s{0,99}["']([^"'\n]{1,300})["']/g;
const suffixes = ['', '.js', '.ts', '.json', '/index.js', '/index.ts'];

const hashOf = (text: string): string => createHash('sha256').update(text).digest('base64url');
const isInstalled = (file: string): boolean => /[\\/]node_modules[\\/]/.test(file);

/**
 * Returns a digest of the files `roots`, of all that they import, and of `functions`. An installed package counts by its manifest and its
 * entry point. Paths do not count, because each release may have its own folder.
 */
export function codeDigest(roots: readonly string[], functions: readonly unknown[]): string {
  const found = roots.flatMap(fileAt);
  // An installed caller is a loader or a test runner, unless the whole application is installed.
  const own = found.filter((file) => !isInstalled(file));
  const files = new Set(own.length > 0 ? own : found.slice(0, 1));
  const hashes = functions.map((each) => hashOf(String(each)));
  let bytes = 0;
  for (const file of files) {
    if (hashes.length >= filesMax || bytes >= bytesMax) break;
    const text = attempt(() => readFileSync(file, 'utf8')) ?? '';
    hashes.push(hashOf(text));
    bytes += text.length;
    if (own.length > 0 && isInstalled(file)) continue;
    for (const [, name = ''] of text.matchAll(imports)) for (const each of importedFiles(file, name)) files.add(each);
  }
  return hashOf(hashes.sort().join());
}

function fileAt(path: string): string[] {
  const paths = [...suffixes.map((suffix) => path + suffix), path.replace(/\.([cm]?)js$/, '.$1ts')];
  const file = paths.find((each) => attempt(() => statSync(each, { throwIfNoEntry: false })?.isFile()));
  return file === undefined ? [] : [attempt(() => realpathSync.native(file)) ?? file];
}

function importedFiles(file: string, name: string): string[] {
  if (name.startsWith('.') || isAbsolute(name)) return fileAt(resolve(dirname(file), name));
  // A program stays unchanged if only this library is upgraded.
  if (/^(node:|@paxakos\/|paxakos(\/|$))/.test(name)) return [];
  const { resolve: find } = createRequire(file);
  const folder = name.split('/', name.startsWith('@') ? 2 : 1).join('/');
  const manifests = (find.paths(name) ?? []).flatMap((each) => fileAt(join(each, folder, 'package.json')));
  const entry = attempt(() => find(name));
  return [...manifests.slice(0, 1), ...(entry !== undefined && isAbsolute(entry) ? [entry] : [])];
}
