/** A host and a port, or the path of a Unix socket. */
export type Endpoint = { readonly host: string; readonly port: number } | { readonly path: string };

/** The forms of a node's address, for error messages. */
export const addressForms = 'write tcp://host:port, with an IPv6 address in brackets, or unix:///path';

/** The maximum length of a socket path, in bytes. The system would silently cut a longer one. */
export const socketPathBytesMax: number = process.platform === 'darwin' ? 103 : 107;

/** Parses the address of a node. Returns `undefined` if it is malformed. */
export function parseEndpoint(address: string): Endpoint | undefined {
  if (address.startsWith('unix:///')) {
    const path = address.slice('unix://'.length);
    return Buffer.byteLength(path) <= socketPathBytesMax && !path.includes('\0') ? { path } : undefined;
  }
  const [, bracketed, name, port] = /^tcp:\/\/(?:\[([\w:.%]+)\]|([\w.-]+)):(\d{1,5})$/.exec(address) ?? [];
  const host = bracketed ?? name;
  return host === undefined || Number(port) > 65_535 ? undefined : { host, port: Number(port) };
}
