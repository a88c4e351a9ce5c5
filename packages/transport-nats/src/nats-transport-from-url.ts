import { InvalidError } from '@paxakos/core/contracts';
import { type NatsTransport, natsTransport } from './nats-transport.ts';
import { type NatsTransportOptions, withoutLogin } from './nats-transport-options.ts';

const form = 'nats://[user:password@ or token@]host:port[,host:port][?prefix=…], or nats+tls:// with ?ca=/path';
const pattern = /^nats(\+tls)?:\/\/(?:([^@/?]*)@)?([^@/?]+)\/?(?:\?(.*))?$/;

/**
 * Creates a transport from an address: `nats://[user:password@|token@]host:port[,host:port…][?prefix=…]`. With `nats+tls://…`, the
 * connection uses TLS, and `?ca=/path` can name the CA certificate file.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if the address is malformed. The message contains no credentials.
 * @example
 * ```ts
 * const transport = transportFromUrl('nats://10.0.0.1:4222,10.0.0.2:4222?prefix=orders');
 * ```
 */
export function natsTransportFromUrl(url: string): NatsTransport {
  const match = pattern.exec(url);
  if (match === null) throw new InvalidError('address', withoutLogin(url), `write ${form}`);
  const [, tls, login, hosts = '', search = ''] = match;
  const servers = hosts.split(',');
  for (const server of servers) checkServer(server);
  const query = new URLSearchParams(search);
  for (const name of query.keys()) {
    // The message does not contain the value, because it may be a secret.
    if (name !== 'prefix' && name !== 'ca')
      throw new InvalidError(`address: ?${name}`, undefined, `write ${form}`, 'is not supported');
  }
  const prefix = query.get('prefix');
  const caFile = query.get('ca');
  if (caFile !== null && tls === undefined) throw new InvalidError('address: ?ca', caFile, 'use it with nats+tls://');
  const options: NatsTransportOptions = { servers, ...loginOf(login) };
  return natsTransport({
    ...options,
    ...(prefix === null ? {} : { prefix }),
    ...(tls === undefined ? {} : { tls: caFile === null ? {} : { caFile } }),
  });
}

function checkServer(server: string): void {
  const port = /^(?:\[[0-9a-fA-F:.]+\]|[^:[\]\s]+)(?::(\d{1,5}))?$/.exec(server);
  const number = Number(port?.[1] ?? 4222);
  if (port !== null && number >= 1 && number <= 65_535) return;
  // If the text after the colon is not a port number, it may be a password whose @ is missing. The message hides this text.
  throw new InvalidError(
    'address: server',
    server.replace(/:.*\D.*$/s, ':…'),
    'write host:port (port up to 65535); put an IPv6 address in brackets',
  );
}

function loginOf(login: string | undefined): { user?: string; pass?: string; token?: string } {
  if (login === undefined || login === '') return {};
  const [user = '', ...rest] = login.split(':');
  try {
    if (rest.length === 0) return { token: decodeURIComponent(user) };
    return { user: decodeURIComponent(user), pass: decodeURIComponent(rest.join(':')) };
  } catch {
    throw new InvalidError(
      'address: user and password',
      undefined,
      'write special characters as %XX',
      'cannot be decoded',
    );
  }
}
