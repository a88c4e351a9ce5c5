import { hasInvisible } from '@paxakos/core/contracts';

/** A host, without brackets, and its port if the text has one. */
export interface Host {
  readonly host: string;
  readonly port: number | undefined;
}

const pattern = /^(?:\[([\w:.%]+)\]|([^\s"'`#$*,/:<>?@[\\\]{}]+))(?::(\d{1,5}))?$/;

/** Reads `host`, `host:port` or `[IPv6]:port`. Returns `undefined` if the text is malformed. */
export function readHost(text: string): Host | undefined {
  const [, bracketed, name, port] = pattern.exec(text) ?? [];
  const host = bracketed ?? name;
  if (host === undefined || hasInvisible(host) || Number(port) > 65_535) return undefined;
  return { host, port: port === undefined ? undefined : Number(port) };
}

/** Returns `host:port`, with an IPv6 address in brackets. */
export function hostText(host: string, port: number | string): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}

/**
 * Returns the name that a TLS client sends to this host (SNI). RFC 6066 allows neither an IP address, for which the result is `undefined`,
 * nor a final dot.
 */
export function serverNameOf(host: string): string | undefined {
  return /^[\d.]*$|:/.test(host) ? undefined : host.replace(/\.$/, '');
}

/** Returns true if only this machine can reach a process that listens at this IP address. */
export function isLoopback(ip: string): boolean {
  return /^((::ffff:)?127(\.\d+){3}|(0{0,4}:){2,7}0{0,3}1)$/i.test(ip);
}
