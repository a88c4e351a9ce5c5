// The packer copies this module into the tarballs of core and `paxakos`, whose main entry points export this `createNode`. If `paxakos` is
// installed, the tarballs of core, `storage-fs` and others only forward to its copies, even to older ones. The warning cannot be a part of
// core, because it is the older core that runs. This module also runs in browsers and in CommonJS, so it has no `node:` import.
import { createNode as createRunningNode } from '@paxakos/core';

let hasLooked = false;

export function createNode(options) {
  const builder = createRunningNode(options);
  if (hasLooked) return builder;
  hasLooked = true;
  try {
    for (const warning of unusedPackageWarnings()) console.warn('%s', `paxakos warn ${warning}`);
  } catch {
    // Browsers have no files, and `--permission` or a running installation can hide them. The node works all the same.
  }
  return builder;
}

function* unusedPackageWarnings() {
  const [fs, path, module] = ['fs', 'path', 'module'].map((name) => globalThis.process.getBuiltinModule(name));
  const read = (...parts) => JSON.parse(fs.readFileSync(path.join(...parts), 'utf8'));
  const places = module.createRequire(ownFile()).resolve.paths('paxakos');
  const scopes = places.map((place) => path.join(place, '@paxakos')).filter((scope) => fs.existsSync(scope));
  for (const name of new Set(scopes.flatMap((scope) => fs.readdirSync(scope)))) {
    const folder = scopes.map((scope) => path.join(scope, name)).find((each) => fs.existsSync(each));
    if (folder === undefined) continue;
    // A tarball forwards only to a `paxakos` in the same `node_modules`.
    const holder = path.join(fs.realpathSync(folder), '../../paxakos/dist');
    if (!fs.existsSync(path.join(holder, 'bundled', name))) continue;
    const installed = read(folder, 'package.json');
    if (installed.paxakos?.forwards !== true) continue;
    // `forwards` and `carried.json` came with the same release, so a `paxakos` without this file is older.
    const list = path.join(holder, 'carried.json');
    const carried = fs.existsSync(list) ? read(list)[installed.name] : undefined;
    if (carried !== undefined && carried.localeCompare(installed.version, 'en', { numeric: true }) >= 0) continue;
    const problem = `${installed.name} ${installed.version} is installed, but paxakos uses its own copy`;
    yield `${problem}, ${carried ?? 'which is older'}, because its other parts are built on that copy. Upgrade paxakos`;
  }
}

/** Returns the file that contains this code, which may be a bundle. */
function ownFile() {
  return globalThis.process.getBuiltinModule('util').getCallSites(1, { sourceMap: false })[0].scriptName;
}
