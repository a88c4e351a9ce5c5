import { networkInterfaces } from 'node:os';
import { InvalidError } from '@paxakos/core/contracts';
import { cleanSetting, hasInvisible, readHost, showText } from '@paxakos/settings';
import { isLoopback } from '@paxakos/settings/internal';

/** Returns an endpoint as ZeroMQ expects it. The scheme of a bus address, such as `zmq+tcp`, becomes `tcp` or `ipc`. */
export function cleanEndpoint(endpoint: string): string {
  return cleanSetting(String(endpoint)).replace(
    /^(?:zmq\+)?(tcp|ipc):/i,
    (_, scheme: string) => `${scheme.toLowerCase()}:`,
  );
}

/** Returns true if no other machine can reach a socket that is bound to this clean endpoint. Its host may be the name of an interface. */
export function isOnlyLocal(endpoint: string): boolean {
  if (!endpoint.startsWith('tcp://')) return true;
  const [, host = ''] = /^tcp:\/\/\[?(.*?)\]?(?::[^:]*)?$/s.exec(endpoint) ?? [];
  if (isLoopback(host) || host === 'localhost') return true;
  return networkInterfaces()[host]?.every(({ address }) => isLoopback(address)) === true;
}

/** Returns the clean endpoint of a peer. Throws an `InvalidError` if no node can be reached at such an endpoint. */
export function checkedEndpoint(option: string, address: unknown): string {
  const remedy = 'write tcp://host:port, with an IPv6 address in brackets, or ipc:///path';
  if (typeof address !== 'string') throw new InvalidError(option, address, remedy);
  const endpoint = cleanEndpoint(address);
  // ZeroMQ allows a source address before a semicolon.
  const [, hostAndPort] = /^tcp:\/\/(?:[^;]*;)?(.*?)\/?$/s.exec(endpoint) ?? [];
  if (hostAndPort !== undefined && readHost(hostAndPort)?.port !== undefined) return endpoint.replace(/\/$/, '');
  if (/^(ipc|inproc):\/\/./.test(endpoint) && !hasInvisible(endpoint)) return endpoint;
  // Hide any credentials in the message, because the URL of a broker may have been passed by mistake.
  throw new InvalidError(option, address, remedy, `is ${showText(address.replace(/^(.*?:\/\/)?.*@/s, '$1…@'))}`);
}
