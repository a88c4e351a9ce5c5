import { InvalidError, type Transport, TransportError } from '@paxakos/core';
import { loadPackage } from './load-package.ts';
import { namedMemoryTransport } from './named-memory-transport.ts';

/** The transport package for each address scheme. Other schemes belong to third-party packages. */
const packages: Readonly<Record<string, string>> = {
  zmq: '@paxakos/transport-zmq',
  nats: '@paxakos/transport-nats',
  redis: '@paxakos/transport-redis',
  rediss: '@paxakos/transport-redis',
};

const remedy = 'pass a bus address, such as nats://host:4222, redis://host:6379, zmq+tcp://0.0.0.0:7000 or memory:';

/**
 * Creates the transport for a bus address. The node opens the transport when it starts.
 *
 * `nats:` addresses need the package `@paxakos/transport-nats`, and `redis:` addresses need `@paxakos/transport-redis`. The package
 * for `zmq+…:` addresses is installed together with `paxakos`. `memory:NAME` is a network within this process, and each name is a
 * separate network. Any other scheme, such as `foo:` or `foo+x:`, needs the package `paxakos-transport-foo` or
 * `@paxakos/transport-foo`, which must export `transportFromUrl`. These packages can be installed next to `paxakos` or in the
 * application.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if the string is not a bus address. The message never includes the password.
 * @throws `TransportError` (`PAXAKOS_TRANSPORT`) if the package is missing or does not load. The message says what to install.
 * @example
 * ```ts
 * const transport = await connectTransport('nats://10.0.0.1:4222');
 * ```
 */
export async function connectTransport(address: string): Promise<Transport> {
  const [scheme, rest] = partsOf(address);
  if (scheme === 'memory') return namedMemoryTransport(rest);
  // `foo+x:` needs the same package as `foo:`. The package reads the part after `+` itself.
  const [name = ''] = scheme.split('+', 1);
  const known = Object.hasOwn(packages, name) ? packages[name] : undefined;
  const names = known === undefined ? [`paxakos-transport-${name}`, `@paxakos/transport-${name}`] : [known];
  const { name: from, exports } = await loadPackage(names, `${name}:`);
  const { transportFromUrl } = exports;
  if (typeof transportFromUrl !== 'function') {
    throw new TransportError(
      `${from} does not export transportFromUrl, which creates a transport from an address: install a version that exports it`,
    );
  }
  return (await transportFromUrl(`${scheme}:${rest}`)) as Transport;
}

function partsOf(address: unknown): readonly [scheme: string, rest: string] {
  if (typeof address !== 'string') throw new InvalidError('address', address, remedy);
  const [, given = '', rest = ''] = /^([a-z][a-z0-9-]*(?:\+[a-z0-9+.-]*)?):(.*)$/is.exec(address) ?? [];
  const scheme = given.toLowerCase();
  // The pattern above also matches `host:port` and `user:password@host`.
  if (scheme === 'memory' || !/^\d*\/?$|^(?!\/\/).*@/s.test(rest)) return [scheme, rest];
  // If the address may contain a password, the message does not repeat it.
  throw new InvalidError('address', address, remedy, /[@?]/.test(address) ? 'is malformed' : undefined);
}
