import { InvalidError } from '@paxakos/core/contracts';
import { type AddressRules, readServerAddress, readSwitch } from '@paxakos/settings';
import { hostText } from '@paxakos/settings/internal';
import { type NatsTransport, natsTransport } from './nats-transport.ts';

const rules: AddressRules = {
  option: 'address',
  schemes: ['nats', 'nats+tls'],
  parameters: ['prefix', 'ca', 'insecure'],
  remedy: 'write nats://[user:password@ or token@]host:port[,host:port][?prefix=…], or nats+tls:// with ?ca=/path',
};

/**
 * Creates a transport from an address: `nats://[user:password@|token@]host:port[,host:port…][?prefix=…]`. With `nats+tls://…`, the
 * connection uses TLS, and `?ca=/path` can name the CA certificate file. `?insecure` sets the option of that name.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if the address is malformed. The message contains no credentials.
 * @example
 * ```ts
 * const transport = transportFromUrl('nats://orders:secret@10.0.0.1:4222,10.0.0.2:4222?prefix=orders');
 * ```
 */
export function natsTransportFromUrl(url: string): NatsTransport;
/** Creates a transport from an address in a `URL` object. */
export function natsTransportFromUrl(url: string | URL): NatsTransport;
export function natsTransportFromUrl(url: string | URL): NatsTransport {
  const address = readServerAddress(url, rules, 4222);
  const { scheme, user, password, servers, path, parameters } = address;
  const { prefix, ca: caFile } = parameters;
  if (path !== '') throw new InvalidError('address', undefined, rules.remedy, 'has a path');
  if (caFile !== undefined && scheme === 'nats')
    throw new InvalidError('address: ?ca', caFile, 'use it with nats+tls://');
  if (caFile === '') throw new InvalidError('address: ?ca', caFile, 'write the path of a file, or remove it');
  return natsTransport({
    servers: servers.map(({ host, port }) => hostText(host, port)),
    insecure: readSwitch(address, 'insecure'),
    ...(user !== undefined && (password === undefined ? { token: user } : { user, pass: password })),
    ...(prefix !== undefined && { prefix }),
    ...(scheme === 'nats+tls' && { tls: caFile === undefined ? {} : { caFile } }),
  });
}
