// An application can install a newer version of a package that is bundled in `paxakos`. That version is then used, or a warning says why not.
import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { InvalidError, systemClock } from '@paxakos/core';
import type { LoggerOption } from '@paxakos/logging';
import { ProblemLog } from '@paxakos/logging/internal';
import { carriedVersions } from './carried-packages.ts';
import { type InstalledPackage, installedPackage, libraryModulePaths } from './installed-packages.ts';
import { requireAt } from './require-at.ts';
import { isInRange, isOlder } from './version-range.ts';

/** The installed packages that are newer than their copies in `paxakos`, by name. The value is a warning if the package cannot be used. */
type NewerPackages = ReadonlyMap<string, string | undefined>;

let found: NewerPackages | undefined;

/** Returns true if a newer installed version of the package replaces the copy that is bundled in `paxakos`. */
export function isUpgraded(name: string): boolean {
  found ??= findNewer();
  return found.has(name) && found.get(name) === undefined;
}

export function warnOfUnusedPackages(logger: LoggerOption, id: string): void {
  found ??= findNewer();
  for (const warning of found.values())
    if (warning !== undefined)
      new ProblemLog(logger, systemClock, id).always('warn', warning, { code: 'unusedPackage' });
}

function findNewer(): NewerPackages {
  const paths = libraryModulePaths();
  const newer = new Map<string, string | undefined>();
  for (const [name, carried] of Object.entries(carriedVersions)) {
    const installed = installedPackage(name, () => paths);
    if (installed === undefined || !isOlder(carried, installed.version)) continue;
    const obstacle = obstacleTo(installed);
    const problem = `${name} ${installed.version} is installed, but paxakos uses its own copy, ${carried}`;
    newer.set(name, obstacle && `${problem}, because ${obstacle}. Upgrade paxakos`);
  }
  return newer;
}

function obstacleTo({ folder, needs }: InstalledPackage): string | undefined {
  if (needs === undefined) return 'its other parts are built on that copy';
  for (const [name, range] of Object.entries(needs)) {
    const version = carriedVersions[name] ?? 'none';
    if (!isInRange(version, range)) return `the newer one needs ${name} ${range}, and paxakos has ${version}`;
  }
  return sharesCore(folder) ? undefined : 'the newer one would load a second core, as it does next to a bundle';
}

/**
 * Returns true if the plugin in `folder` would use the same copy of core as this code. With a second copy, the error classes would
 * differ, and the plugin would not recognise the errors of its node.
 */
function sharesCore(folder: string): boolean {
  try {
    return requireAt(join(realpathSync(folder), 'x'))('paxakos/bundled/core/dist').InvalidError === InvalidError;
  } catch {
    return false;
  }
}
