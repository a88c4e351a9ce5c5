import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { publicPackagesOf, root } from '@paxakos/scripts/bootstrap.mjs';
import { repositoryPaths } from '@paxakos/scripts/tidy/files.mjs';
import { addressesOf } from '@paxakos/scripts/tidy/manifests.mjs';

export interface PublicPackage {
  readonly name: string;
  readonly folder: string;
  /** The built declarations of each entry point, by the name under which users import it. */
  readonly entryPoints: ReadonlyMap<string, string>;
}

/** All paths are relative to `root`. */
export interface Repository {
  readonly root: string;
  readonly files: ReadonlySet<string>;
  /** The Markdown files that become pages. */
  readonly pages: readonly string[];
  readonly packages: readonly PublicPackage[];
  /** The page of the repository on the web, if it is known. */
  readonly url: string | undefined;
}

/** The reports in `docs/api` serve reviews; the site has typedoc's pages instead. */
const isPage = (path: string): boolean =>
  path.endsWith('.md') && !/^(\.|docs\/api\/|tests\/releases\/)|CHANGELOG/.test(path);

function packagesOf(): PublicPackage[] {
  return publicPackagesOf(root).map(({ folder, manifest: { exports = {}, name } }) => {
    const entryPoints = Object.entries<{ types?: string }>(exports).flatMap(([path, { types }]) =>
      types === undefined ? [] : [[name + path.slice(1), join(folder, types)] as const],
    );
    return { name, folder: relative(root, folder), entryPoints: new Map(entryPoints) };
  });
}

export function readRepository(): Repository {
  const paths: string[] = repositoryPaths(root).toSorted();
  const { repository } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const url = process.env.PAXAKOS_SITE_REPOSITORY || addressesOf(repository, '.').bugs?.replace(/\/issues$/, '');
  return { root, files: new Set(paths), pages: paths.filter(isPage), packages: packagesOf(), url };
}
