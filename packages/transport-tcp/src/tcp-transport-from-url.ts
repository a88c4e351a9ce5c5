import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { InvalidError, type NodeId } from '@paxakos/core/contracts';
import { parseEndpoint, socketPathBytesMax } from './parse-endpoint.ts';
import { type TcpTransport, tcpTransport } from './tcp-transport.ts';
import type { TcpTransportOptions } from './tcp-transport-options.ts';

const forms =
  'write tcp://ip:port (where this node listens), tcp://id@host:port,id@host:port (every node), or tcp+unix:///directory';
const tlsParameters = ['tlsCa', 'tlsCert', 'tlsKey'] as const;
const parameters: readonly string[] = ['keyFile', ...tlsParameters];

/**
 * Creates a transport from an address.
 *
 * - `tcp://0.0.0.0:7000`: the node listens there, and reaches each peer at the peer's `address`.
 * - `tcp://a@10.0.0.1:7000,b@10.0.0.2:7000`: the address lists every node by id. Special characters in an id are written as `%XX`.
 * - `tcp+unix:///run/app`: the node `a` listens at `/run/app/a.sock`.
 *
 * The parameters name files: `?keyFile=…` for the `key` option, and `?tlsCa=…&tlsCert=…&tlsKey=…` for the `tls` option.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if the address is malformed, or if the key file cannot be read.
 * @example
 * ```ts
 * const transport = transportFromUrl('tcp://0.0.0.0:7000');
 * ```
 */
export function tcpTransportFromUrl(url: string): TcpTransport {
  const [, unix, rest, query = ''] = /^tcp(\+unix)?:\/\/([^?]+)(?:\?(.*))?$/s.exec(url) ?? [];
  // The part after `?` may contain a secret by mistake.
  if (rest === undefined) throw new InvalidError('address', url.split('?', 1)[0], forms);
  const places = unix === undefined ? atHosts(rest) : inDirectory(rest);
  return tcpTransport({ ...places, ...secretsOf(new URLSearchParams(query)) });
}

function atHosts(hosts: string): TcpTransportOptions {
  if (!/[,@]/.test(hosts)) return { listen: checkedHost(hosts) };
  const addresses = new Map<NodeId, string>();
  for (const entry of hosts.split(',')) {
    const [, encoded, host = ''] = /^([^@]+)@(.*)$/.exec(entry) ?? [];
    if (encoded === undefined) throw new InvalidError('address: node', entry, forms);
    const id = unescaped(encoded);
    if (addresses.has(id)) throw new InvalidError('address: node', id, 'list each node only once');
    addresses.set(id, checkedHost(host));
  }
  return { addressOf: ({ id, address }) => addresses.get(id) ?? address };
}

function checkedHost(host: string): string {
  const address = `tcp://${host}`;
  if (parseEndpoint(address) !== undefined) return address;
  throw new InvalidError('address: host', host, 'write host:port (port up to 65535); put an IPv6 address in brackets');
}

function inDirectory(encoded: string): TcpTransportOptions {
  if (!encoded.startsWith('/')) throw new InvalidError('address: directory', encoded, 'write tcp+unix:///directory');
  const directory = unescaped(encoded).replace(/\/+$/, '');
  return {
    addressOf: ({ id }) => {
      // The id is encoded, so that an id such as `../a` stays in the directory.
      const address = `unix://${directory}/${encodeURIComponent(id)}.sock`;
      if (parseEndpoint(address) !== undefined) return address;
      throw new InvalidError(
        'address: directory',
        directory,
        `use a shorter one: a socket path has at most ${socketPathBytesMax} bytes`,
      );
    },
  };
}

function secretsOf(query: URLSearchParams): TcpTransportOptions {
  const unknown = [...query.keys()].find((name) => !parameters.includes(name));
  if (unknown !== undefined) throw new InvalidError('address: parameter', unknown, `use ${parameters.join(', ')}`);
  const keyFile = query.get('keyFile');
  const key = keyFile === null ? {} : { key: readKey(keyFile) };
  if (!tlsParameters.some((name) => query.has(name))) return key;
  const fileOf = (name: (typeof tlsParameters)[number]): (() => Promise<string>) => {
    const path = query.get(name);
    if (path !== null) return () => readFile(path, 'utf8');
    throw new InvalidError(`address: ${name}`, undefined, `TLS needs ${tlsParameters.join(', ')}`, 'is missing');
  };
  return { ...key, tls: { ca: fileOf('tlsCa'), cert: fileOf('tlsCert'), key: fileOf('tlsKey') } };
}

function readKey(path: string): string {
  try {
    return readFileSync(path, 'utf8').trim();
  } catch (error) {
    const problem = `cannot be read (${(error as NodeJS.ErrnoException).code})`;
    throw new InvalidError('address: keyFile', undefined, 'pass the path of a file that contains the key', problem);
  }
}

function unescaped(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw new InvalidError('address', text, 'write special characters as %XX');
  }
}
