import { readFile } from 'node:fs/promises';
import { InvalidError } from '@paxakos/core/contracts';
import { type PeerAddress, type PeerAddressRules, readPeerAddress, readSwitch } from '@paxakos/settings';
import { plusRemedy } from '@paxakos/settings/internal';
import { keyIn, keyParameters } from '@paxakos/settings/internal/bus-access';
import { parseEndpoint, socketPathBytesMax } from './parse-endpoint.ts';
import { listedTcpTransport, type TcpTransport, tcpTransport } from './tcp-transport.ts';
import type { TcpTransportOptions } from './tcp-transport-options.ts';

const tlsParameters = ['tlsCa', 'tlsCert', 'tlsKey'] as const;

const rules: PeerAddressRules = {
  option: 'address',
  schemes: ['tcp', 'tcp+unix'],
  directoryScheme: 'tcp+unix',
  parameters: [...keyParameters, ...tlsParameters, 'insecure'],
  remedy:
    'write tcp://ip:port (where this node listens), tcp://id@host:port,id@host:port (every node), or tcp+unix:///directory',
};

/**
 * Creates a transport from an address.
 *
 * - `tcp://0.0.0.0:7000`: the node listens there, and reaches each peer at the peer's `address`.
 * - `tcp://a@10.0.0.1:7000,b@10.0.0.2:7000`: the address lists every node by id. Special characters in an id are written as `%XX`.
 * - `tcp+unix:///run/app`: the node `a` listens at `/run/app/a.sock`.
 *
 * The parameters name files: `?keyFile=…` for the `key` option, and `?tlsCa=…&tlsCert=…&tlsKey=…` for the `tls` option.
 * `?sharedKey=…` contains the key itself, and `?insecure` sets the option of that name.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if the address is malformed, or if the key file cannot be read.
 * @example
 * ```ts
 * const transport = transportFromUrl('tcp://0.0.0.0:7000?keyFile=bus.key');
 * ```
 */
export function tcpTransportFromUrl(url: string): TcpTransport;
/** Creates a transport from an address in a `URL` object. */
export function tcpTransportFromUrl(url: string | URL): TcpTransport;
export function tcpTransportFromUrl(url: string | URL): TcpTransport {
  const address = readPeerAddress(url, rules);
  const { listen, nodes, directory, parameters } = address;
  const protection = { ...secretsOf(parameters), insecure: readSwitch(address, 'insecure') };
  if (nodes !== undefined) return listedTcpTransport(protection, nodes);
  return tcpTransport({
    ...protection,
    ...(directory === undefined ? { listen: `tcp://${listen}` } : inDirectory(directory)),
  });
}

function inDirectory(directory: string): TcpTransportOptions {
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

function secretsOf(parameters: PeerAddress['parameters']): TcpTransportOptions {
  const text = keyIn(parameters);
  const key = text === undefined ? {} : { key: text };
  if (!tlsParameters.some((name) => name in parameters)) return key;
  const fileOf = (name: (typeof tlsParameters)[number]): (() => Promise<string>) => {
    const path = parameters[name];
    if (path !== undefined)
      return () =>
        readFile(path, 'utf8').catch((error: Error) => {
          throw Object.assign(error, { message: error.message + plusRemedy(path) });
        });
    throw new InvalidError(`address: ${name}`, undefined, `TLS needs ${tlsParameters.join(', ')}`, 'is missing');
  };
  return { ...key, tls: { ca: fileOf('tlsCa'), cert: fileOf('tlsCert'), key: fileOf('tlsKey') } };
}
