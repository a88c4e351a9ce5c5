import type { LookupFunction } from 'node:net';
import { InvalidError, type NodeInfo } from '@paxakos/core/contracts';
import { checkedInteger, checkedMs, checkNames } from '@paxakos/core/plugin-kit';
import { keyLengthMin } from '@paxakos/settings/internal/bus-access';
import { checkedEndpoint } from './parse-endpoint.ts';
import { frameBytesMax } from './tcp-connection.ts';
import type { TlsOptions } from './tls-credentials.ts';

/** The options of `tcpTransport`. An address is `tcp://host:port` or `unix:///path`. */
export interface TcpTransportOptions {
  /**
   * The address at which this node listens, such as `tcp://0.0.0.0:7000`. With the port 0, the system chooses a port.
   * @defaultValue the address of this node. A process without an address does not listen, and gets its answers over its own connections.
   */
  readonly listen?: string;
  /**
   * Returns the address of a node, or `undefined` if it has none.
   * @defaultValue the `address` of the member
   */
  readonly addressOf?: (node: NodeInfo) => string | undefined;
  /**
   * Resolves host names. The transport calls it for each new connection.
   * @defaultValue `lookup` from `node:dns`
   */
  readonly lookup?: LookupFunction;
  /**
   * A secret of at least 32 characters that all nodes share. Both ends of a connection prove that they know it. It keeps strangers out, but
   * does not encrypt or sign the frames. White space and quotes around it are ignored.
   * @defaultValue none. The node then listens only on loopback or at a Unix socket, unless it has `tls` or `insecure`
   */
  readonly key?: string;
  /**
   * Lets any process that reaches the port connect without a key, and so read and change all data. With `key`, this node talks both to nodes that
   * have the key and to nodes that have none, so a running cluster can get its key one node at a time.
   * @defaultValue false
   */
  readonly insecure?: boolean;
  /**
   * Encrypts the connections with TLS 1.3, and binds the id of each node to its certificate.
   * @defaultValue no encryption
   */
  readonly tls?: TlsOptions;
  /**
   * The maximum size of the frames that wait for one connection, in bytes. Further frames are dropped.
   * @defaultValue 16 MiB
   */
  readonly queuedBytesMax?: number;
  /**
   * The time after which a silent connection counts as lost, and the time limit for a new connection, in milliseconds.
   * @defaultValue 5,000
   */
  readonly silenceMs?: number;
}

/** The options with their defaults. */
export type CheckedTcpOptions = TcpTransportOptions &
  Required<Pick<TcpTransportOptions, 'addressOf' | 'queuedBytesMax' | 'silenceMs'>>;

/** Returns the options with their defaults. Throws an `InvalidError` if an option is unknown or invalid. */
export function checkedTcpOptions(options: TcpTransportOptions): CheckedTcpOptions {
  checkNames('tcpTransport', options, [
    'listen',
    'addressOf',
    'lookup',
    'key',
    'insecure',
    'tls',
    'queuedBytesMax',
    'silenceMs',
  ]);
  const { listen, addressOf = ({ address }) => address, lookup, key, insecure = false, tls } = options;
  const { queuedBytesMax = 16 * frameBytesMax, silenceMs = 5_000 } = options;
  if (listen !== undefined) checkedEndpoint('listen', listen);
  for (const [name, value] of Object.entries({ addressOf, lookup, 'tls.nameOf': tls?.nameOf }))
    if (value !== undefined && typeof value !== 'function') throw new InvalidError(name, value, 'pass a function');
  if (key !== undefined && (typeof key !== 'string' || key.length < keyLengthMin))
    throw new InvalidError(
      'key',
      undefined,
      `pass a random string of ${keyLengthMin} or more characters`,
      'is invalid',
    );
  if (typeof insecure !== 'boolean') throw new InvalidError('insecure', insecure, 'pass true or false');
  if (insecure && tls !== undefined && key === undefined)
    throw new InvalidError(
      'insecure',
      insecure,
      'remove it: certificates are always checked',
      'has no effect with TLS',
    );
  if (tls !== undefined) checkTls(tls);
  checkedInteger('queuedBytesMax', queuedBytesMax, 2 * frameBytesMax, Number.MAX_SAFE_INTEGER);
  return { ...options, addressOf, queuedBytesMax, silenceMs: checkedMs('silenceMs', silenceMs) };
}

function checkTls(tls: TlsOptions): void {
  checkNames('tls', tls, ['ca', 'cert', 'key', 'nameOf']);
  for (const name of ['ca', 'cert', 'key'] as const) {
    const source: unknown = tls[name];
    if (typeof source === 'function' || (typeof source === 'string' && source.includes('-----BEGIN '))) continue;
    // The value may be a secret, so the message does not repeat it.
    throw new InvalidError(`tls.${name}`, undefined, 'pass PEM text, or a function that returns it', 'is not PEM text');
  }
}
