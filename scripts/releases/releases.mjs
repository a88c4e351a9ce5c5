// Reads the records of the released commits in the folder `tests/releases`. docs/release-tests.md describes their files.
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { extractSync } from 'tar';
import { publicPackagesOf, root } from '../bootstrap.mjs';

export const releasesFolder = join(root, 'tests/releases');

/** The name of the newest record. The names are commits, which have no order in a clone without history. */
export const previousRelease = readFileSync(join(releasesFolder, 'latest'), 'utf8').trim();

/** The `formatVersionMax` that keeps the way back to the previous release open. */
export const previousFormatMax = 10;

/** Returns the path of a file or folder in the record of the previous release. */
export const previousPath = (part) => join(releasesFolder, previousRelease, part);

export const readPrevious = (file) => JSON.parse(readFileSync(previousPath(file), 'utf8'));

/** Returns `{ name, folder, path }` for each release whose record has this file or folder. Throws if there is none. */
export function releasesWith(part) {
  const found = readdirSync(releasesFolder)
    .map((name) => ({ name, folder: join(releasesFolder, name), path: join(releasesFolder, name, part) }))
    .filter(({ path }) => existsSync(path));
  if (found.length === 0) throw new Error(`no folder in releases has ${part}`);
  return found;
}

/** Copies `data-program.mjs` and its modules from one folder to another. */
export function copyDataProgram(from, to) {
  for (const file of readdirSync(from)) if (/^data-.+\.mjs$/.test(file)) copyFileSync(join(from, file), join(to, file));
}

export function unpackArchive(file, folder, options) {
  mkdirSync(folder, { recursive: true });
  // The segments of a log are mostly zeros, so `tar` would take a recorded directory for an attack.
  extractSync({ file, cwd: folder, maxDecompressionRatio: Number.POSITIVE_INFINITY, ...options });
}

/** Links the dependencies of a package on other projects from the workspace into the folder of a program. */
export function linkForeignDependencies({ dependencies, peerDependencies }, consumer) {
  const places = [...publicPackagesOf(root), { folder: join(root, 'examples') }].map(({ folder }) =>
    join(folder, 'node_modules'),
  );
  for (const name of Object.keys({ ...dependencies, ...peerDependencies }).filter(
    (each) => !/^@?paxakos(\/|$)/.test(each),
  )) {
    const [target, path] = [
      places.map((place) => join(place, name)).find(existsSync),
      join(consumer, 'node_modules', name),
    ];
    if (target === undefined || existsSync(path)) continue;
    mkdirSync(dirname(path), { recursive: true });
    symlinkSync(realpathSync(target), path);
  }
}

/** Unpacks the `packages.tar.br` of a release, so that a program in `consumer` can import it. Returns `{ folder, manifest }` of each package. */
export function installRelease(archive, consumer) {
  const modules = join(consumer, 'node_modules');
  unpackArchive(archive, modules);
  const names = ['paxakos', ...readdirSync(join(modules, '@paxakos')).map((name) => `@paxakos/${name}`)];
  return names.map((name) => {
    const manifest = JSON.parse(readFileSync(join(modules, name, 'package.json'), 'utf8'));
    linkForeignDependencies(manifest, consumer);
    return { folder: join(modules, name), manifest };
  });
}

export const installPrevious = (consumer) => installRelease(previousPath('packages.tar.br'), consumer);

/** Installs the previous release in `consumer`, and resolves to the exports of its `paxakos`. */
export function importPrevious(consumer) {
  installPrevious(consumer);
  const file = join(consumer, 'previous-release.mjs');
  writeFileSync(file, "export * from 'paxakos';");
  return import(pathToFileURL(file).href);
}
