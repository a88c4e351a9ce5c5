// Measures the packed and the minified size of each public package.
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { root } from '../bootstrap.mjs';
import { publicPackages } from './workspace.mjs';

const limitsFile = join(root, 'scripts/size-limits.json');

/** Returns the size of a package's own code, bundled and minified. `folder` contains the unpacked package. */
async function minifiedBytes({ exports, bin = {} }, folder) {
  const targets = [...Object.values(exports).map((target) => target.default), ...Object.values(bin)];
  const { outputFiles } = await build({
    bundle: true,
    entryPoints: targets.filter((path) => path !== undefined).map((path) => join(folder, path)),
    format: 'esm',
    logLevel: 'silent',
    minify: true,
    outdir: folder,
    packages: 'external',
    platform: 'node',
    splitting: true,
    write: false,
  });
  return outputFiles.reduce((sum, { contents }) => sum + contents.length, 0);
}

/** Returns `{ packedBytes, minifiedBytes }` of each public package by name. */
export async function packageSizes(tarballs, consumer) {
  const sizes = publicPackages.map(async ({ manifest }) => [
    manifest.name,
    {
      packedBytes: statSync(tarballs.get(manifest.name)).size,
      minifiedBytes: await minifiedBytes(manifest, join(consumer, 'node_modules', manifest.name)),
    },
  ]);
  return Object.fromEntries(await Promise.all(sizes));
}

export const readLimits = () => JSON.parse(readFileSync(limitsFile, 'utf8'));

/** Returns a message for each size that exceeds its limit, or that has no limit. */
export const excessSizes = (sizes, limits) =>
  Object.entries(sizes).flatMap(([name, measured]) =>
    Object.entries(measured)
      .filter(([kind, bytes]) => !(bytes <= limits[name]?.[kind]))
      .map(([kind, bytes]) => `${name}: ${kind} is ${bytes}, but the limit is ${limits[name]?.[kind] ?? 'missing'}`),
  );

/** Sets each limit that is missing or far too high to 10 % more than the current size. Only a person raises a limit. */
export function acceptSizes(sizes, limits) {
  const adapt = (bytes, limit) => (limit <= bytes * 1.25 ? limit : Math.ceil((bytes * 1.1) / 100) * 100);
  const accepted = Object.entries(sizes).map(([name, measured]) => [
    name,
    Object.fromEntries(Object.entries(measured).map(([kind, bytes]) => [kind, adapt(bytes, limits[name]?.[kind])])),
  ]);
  writeFileSync(limitsFile, `${JSON.stringify(Object.fromEntries(accepted), null, 2)}\n`);
}
