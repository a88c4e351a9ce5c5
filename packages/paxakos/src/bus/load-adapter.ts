import { TransportError } from '@paxakos/core';
import { carriedAdapters } from '../packages/carried-packages.ts';
import { applicationModulePaths, installedPackage, libraryModulePaths } from '../packages/installed-packages.ts';
import { isInRange } from '../packages/version-range.ts';
import { loadPackage } from './load-package.ts';

/** The client library of a bus. */
interface Driver {
  readonly bus: string;
  readonly name: string;
  readonly range: string;
  /** The version that error messages tell the user to install. */
  readonly advised: string;
}

/**
 * The client library (the driver) of each transport. The version ranges are not in `package.json`, because a range there would make npm refuse an
 * application that uses another version of the driver itself. `scripts/test/libraries.mjs` lists the tested versions of each range.
 */
const drivers: Readonly<Record<string, Driver>> = {
  '@paxakos/transport-nats': { bus: 'NATS', name: '@nats-io/transport-node', range: '>=3.3.1 <4.0.0', advised: '3' },
  '@paxakos/transport-redis': { bus: 'Redis', name: 'ioredis', range: '>=5.3.2 <7.0.0', advised: '6' },
  '@paxakos/transport-zmq': { bus: 'ZeroMQ', name: 'zeromq', range: '>=6.5.0 <7.0.0', advised: '6' },
};

/**
 * Loads a transport that is bundled in `paxakos`, using the driver that the application has installed. Resolves to `undefined` if this
 * transport is not bundled.
 *
 * @throws `TransportError` (`PAXAKOS_TRANSPORT`) if the driver is missing, or its version is not supported.
 */
export async function loadAdapter(transport: string): Promise<object | undefined> {
  const [driver, load] = [drivers[transport], carriedAdapters[transport]];
  if (driver === undefined || load === undefined) return undefined;
  const { bus, name, range } = driver;
  const unfit = (found: string): TransportError =>
    new TransportError(
      `${bus} needs ${name} ${range}, but ${found} is installed: ${adviceFor(driver)}. To keep your version, add the package ${transport}, which brings its own`,
    );
  // A bundle has no `package.json`, so the version is unknown there. Only a missing export then reveals an unsupported driver.
  const { version } =
    installedPackage(name, libraryModulePaths) ?? installedPackage(name, applicationModulePaths) ?? {};
  if (version !== undefined && !isInRange(version, range)) throw unfit(version);
  const exports = await loadPackage(name);
  if (exports === undefined)
    throw new TransportError(`${bus} needs the package ${name}, which is not installed: ${adviceFor(driver)}`);
  const adapter = await load();
  adapter.useDriver((wanted) => {
    // A bundle with several chunks offers a CommonJS module only as `default`.
    const value: unknown = exports[wanted] ?? Object(exports['default'])[wanted];
    if (value === undefined) throw unfit(`a version without ${wanted}`);
    return value;
  });
  return adapter;
}

function adviceFor({ name, advised }: Driver): string {
  if (!libraryModulePaths().some((path) => path.includes('/.pnpm/'))) return `run "npm install ${name}@${advised}"`;
  // `zeromq` has an install script, and pnpm refuses such a package unless `--allow-build` names it.
  return `run "pnpm add ${name === 'zeromq' ? '--allow-build=zeromq ' : ''}${name}@${advised}"`;
}
