import { InvalidError } from '@paxakos/core/contracts';
import { cleanSetting, readHost, showText } from '@paxakos/settings';
import { hostText } from '@paxakos/settings/internal';

/** A host and a port, or the path of a Unix socket. */
export type Endpoint = { readonly host: string; readonly port: number } | { readonly path: string };

/** The forms of a node's address, for error messages. */
export const addressForms = 'write tcp://host:port, with an IPv6 address in brackets, or unix:///path';

/** The maximum length of a socket path, in bytes. The system would silently cut a longer one. */
export const socketPathBytesMax: number = process.platform === 'darwin' ? 103 : 107;

/** Parses the address of a node. Returns `undefined` if it is malformed. */
export function parseEndpoint(address: unknown): Endpoint | undefined {
  const [, scheme, rest = ''] = /^(tcp|unix):\/\/(.*)$/is.exec(cleanSetting(String(address))) ?? [];
  if (scheme?.toLowerCase() === 'unix')
    return /^\/[^\0]*$/.test(rest) && Buffer.byteLength(rest) <= socketPathBytesMax ? { path: rest } : undefined;
  const { host, port } = readHost(rest.replace(/\/$/, '')) ?? {};
  return host === undefined || port === undefined ? undefined : { host, port };
}

/** Like `parseEndpoint`, but throws an `InvalidError` if the address is malformed. */
export function checkedEndpoint(option: string, address: unknown): Endpoint {
  const endpoint = parseEndpoint(address);
  if (endpoint !== undefined) return endpoint;
  throw new InvalidError(
    option,
    address,
    addressForms,
    typeof address === 'string' ? `is ${showAddress(address)}` : undefined,
  );
}

/** Formats a node's address for a message. Hides any login, because the user may have passed a broker's address by mistake. */
export function showAddress(address: string): string {
  return showText(address.replace(/^(.*?:\/\/)?.*@/s, '$1…@'));
}

/** Returns the address of an endpoint in its canonical form. */
export function endpointText(endpoint: Endpoint): string {
  return 'path' in endpoint ? `unix://${endpoint.path}` : `tcp://${hostText(endpoint.host, endpoint.port)}`;
}
