import type { Transport } from '@paxakos/core';
import { connectTransport as connectWith } from '@paxakos/core/connect';
import { splitAddress } from '@paxakos/settings';
import { isUrl } from '@paxakos/settings/internal';
import { transportFromUrl } from '@paxakos/transport-tcp';
import { withKey } from './keyed-address.ts';
import { loadAdapter } from './load-adapter.ts';
import { loadPackage } from './load-package.ts';

const remedy =
  'pass a bus address, such as nats://host:4222, redis://host:6379, tcp://0.0.0.0:7000?keyFile=bus.key or memory:';

/**
 * Creates the transport for a bus address. The node opens the transport when it starts. White space and quotes around the address are
 * ignored. With `?keyFile=`, a transport over NATS, Redis or ZeroMQ encrypts and authenticates its frames with that key.
 *
 * `tcp:` and `tcp+unix:` addresses need no other package. `nats:` addresses need `@nats-io/transport-node`, `redis:` addresses need
 * `ioredis`, and `zmq+…:` addresses need `zeromq`. `memory:NAME` is a network within this process,
 * and each name is a separate network. Any other scheme, such as `foo:` or `foo+x:`, is known only if `paxakos-transport-foo` or
 * `@paxakos/transport-foo` is installed, and exports `transportFromUrl`. These packages can be installed next to `paxakos` or in the
 * application.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if the string is not a bus address, or if its scheme is unknown. The message never
 * includes the password.
 * @throws `TransportError` (`PAXAKOS_TRANSPORT`) if the package is missing or does not load. The message says what to do.
 * @example
 * ```ts
 * const transport = await connectTransport('nats://10.0.0.1:4222?keyFile=bus.key');
 * ```
 */
export function connectTransport(address: string): Promise<Transport>;
/** Creates the transport for a bus address in a `URL` object. */
export function connectTransport(address: string | URL): Promise<Transport>;
export async function connectTransport(address: string | URL): Promise<Transport> {
  const { scheme, rest } = addressPartsOf(address);
  return await withKey(`${scheme}:${rest}`, (text) => connectWith(text, { load }));
}

async function load(name: string): Promise<object | undefined> {
  if (name === '@paxakos/transport-tcp') return { transportFromUrl };
  // Prefer a transport package that is installed over the copy that is bundled in `paxakos`, because the installed one brings its own client library.
  return (await loadPackage(name)) ?? (await loadAdapter(name));
}

/** Returns true if the `transport` option is a bus address, and not a transport. */
export function isAddress(transport: unknown): transport is string | URL {
  return typeof transport === 'string' || isUrl(transport);
}

/** Returns the scheme of a bus address in lower case, and the text after its colon. */
export function addressPartsOf(address: unknown): { readonly scheme: string; readonly rest: string } {
  return splitAddress(address, { option: 'address', remedy });
}
