import { InvalidError, type Transport, TransportError } from '../contracts/index.ts';
import { checkPlain, reasonOf, splitAddress } from '../internal/index.ts';
import { namedMemoryTransport } from './named-memory-transport.ts';

/** The options of `connectTransport`. */
export interface ConnectTransportOptions {
  /**
   * Returns the exports of the package with this name, or `undefined` if it is not installed. The default imports the package from
   * core. A bundler cannot follow that import, and a strict package manager, such as pnpm with `hoist: false`, hides the package from core. In
   * both cases, pass this function.
   */
  readonly load?: (name: string) => object | undefined | Promise<object | undefined>;
}

/** The package for each address scheme. Other schemes belong to third-party packages. */
const packages: Readonly<Record<string, string>> = {
  tcp: '@paxakos/transport-tcp',
  zmq: '@paxakos/transport-zmq',
  nats: '@paxakos/transport-nats',
  redis: '@paxakos/transport-redis',
  rediss: '@paxakos/transport-redis',
};

const remedy =
  'pass a bus address, such as nats://host:4222, redis://host:6379, tcp://0.0.0.0:7000?keyFile=bus.key or memory:';
const loadRemedy =
  'If the package is installed, the package manager hides it from core: pass the option { load: (name) => import(name) }';

/**
 * Creates the transport for a bus address, with the installed package of its scheme: `@paxakos/transport-tcp`, `-nats`, `-redis` or `-zmq`,
 * or `paxakos-transport-foo` for `foo:`. `memory:NAME` is a network within this process. The node opens the transport when it starts.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if the value is not a bus address, or if its scheme is unknown.
 * @throws `TransportError` (`PAXAKOS_TRANSPORT`) if the package is missing or does not load.
 */
export async function connectTransport(
  address: string | URL,
  options: ConnectTransportOptions = {},
): Promise<Transport> {
  checkPlain('connectTransport', options, ['load']);
  const load = options.load ?? importPackage;
  if (typeof load !== 'function') throw new InvalidError('load', load, 'pass a function that imports a package');
  const { scheme, rest } = splitAddress(address, { option: 'address', remedy });
  if (scheme === 'memory') return namedMemoryTransport(rest);
  // `foo+x:` needs the same package as `foo:`. The package reads the part after `+` itself.
  const [name = ''] = scheme.split('+', 1);
  const { name: from, exports } = await packageFor(name, load);
  const { transportFromUrl } = exports as Readonly<Record<string, unknown>>;
  if (typeof transportFromUrl !== 'function') {
    throw new TransportError(
      `${from} does not export transportFromUrl, which creates a transport from an address: install a version that exports it`,
    );
  }
  return (await transportFromUrl(`${scheme}:${rest}`)) as Transport;
}

async function packageFor(
  scheme: string,
  load: Required<ConnectTransportOptions>['load'],
): Promise<{ readonly name: string; readonly exports: object }> {
  const known = Object.hasOwn(packages, scheme) ? packages[scheme] : undefined;
  const names = known === undefined ? [`paxakos-transport-${scheme}`, `@paxakos/transport-${scheme}`] : [known];
  for (const name of names) {
    const exports = await loadIfInstalled(name, load);
    if (exports !== undefined) return { name, exports };
  }
  const ifHidden = load === importPackage ? `. ${loadRemedy}` : '';
  if (known !== undefined) {
    // The message does not advise `npm install`: the packages are not on npm yet, so that command could fetch someone else's package of this name.
    throw new TransportError(
      `the package for ${scheme}: addresses is not installed: install ${known} from the same source as @paxakos/core (see docs/packages.md)${ifHidden}`,
    );
  }
  if (scheme === 'tls') {
    const equivalents =
      'for NATS, write nats+tls://; for Redis, rediss://; for TCP, tcp:// with ?tlsCa=…&tlsCert=…&tlsKey=…';
    throw new InvalidError('address', scheme, equivalents, 'has the scheme "tls", which names no bus');
  }
  // The message must not name a package: anyone can publish one under the name that a mistyped scheme leads to.
  throw new InvalidError(
    'address',
    scheme,
    `${remedy}; for a third-party bus, pass its transport instead of an address${ifHidden}`,
    `has the unknown scheme "${scheme}"`,
  );
}

/** A `load` that only imports the package rejects if that is missing. Its error would invite an install by name. */
async function loadIfInstalled(
  name: string,
  load: Required<ConnectTransportOptions>['load'],
): Promise<object | undefined> {
  try {
    return await load(name);
  } catch (error) {
    if (missingPackageOf(error, name) === name) return undefined;
    throw error;
  }
}

/** The code of such an error is the same for a package and for one of its dependencies, and no field has the name. If the text has none, assume `name`. */
const missingPackageOf = (error: unknown, name: string): string =>
  / find (?:package|module) '([^']+)/.exec(reasonOf(error))?.[1] ??
  (Object(error).code === 'ERR_MODULE_NOT_FOUND' ? name : '');

async function importPackage(name: string): Promise<object | undefined> {
  // On Bun, import only packages in the scope `@paxakos`. Bun downloads a missing package by itself, and anyone could publish a package under the
  // name that a third-party scheme leads to.
  if ('Bun' in globalThis && !name.startsWith('@paxakos/')) return undefined;
  try {
    return (await import(name)) as object;
  } catch (cause) {
    const missing = missingPackageOf(cause, name);
    if (missing === name) return undefined;
    const [needed] = /^@paxakos\/[\w-]+/.exec(missing) ?? [];
    const advice =
      needed === undefined
        ? 'reinstall it with its peers, and check that it supports this version of @paxakos/core'
        : `install ${needed} from the same source as the other packages of paxakos (see docs/packages.md)`;
    throw new TransportError(`${name} is installed, but does not load (${reasonOf(cause)}): ${advice}`, { cause });
  }
}
