import { InvalidError, type NodeInfo } from '@paxakos/core/contracts';
import { type PeerAddressRules, readPeerAddress, readSwitch } from '@paxakos/settings';
import { unlistedNode } from '@paxakos/settings/internal';
import { listedZmqTransport, type ZmqTransport, zmqTransport } from './zmq-transport.ts';

const rules: PeerAddressRules = {
  option: 'address',
  schemes: ['zmq+tcp', 'zmq+ipc'],
  directoryScheme: 'zmq+ipc',
  parameters: ['insecure'],
  hasWildcards: true,
  remedy:
    'write zmq+tcp://ip:port (where this node listens), zmq+tcp://id@host:port,id@host:port (every node), or zmq+ipc:///directory',
};

/** The maximum length of a socket path, in bytes. */
const socketPathBytesMax = process.platform === 'darwin' ? 103 : 107;

/**
 * Creates a transport from an address.
 *
 * - `zmq+tcp://0.0.0.0:7000`: the node listens there, and reaches each peer at the peer's `address`.
 * - `zmq+tcp://a@10.0.0.1:7000,b@10.0.0.2:7000`: the address lists the endpoint of every node by id. Special characters in an id
 *   are written as `%XX`.
 * - `zmq+ipc:///run/app`: the node `a` listens at `/run/app/a.sock`.
 *
 * Beyond loopback, wrap the transport in `authenticated`, as `paxakos` does for an address with a key, or add `?insecure`.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if the address is malformed.
 * @example
 * ```ts
 * const transport = authenticated(transportFromUrl('zmq+tcp://0.0.0.0:7000'), { key });
 * ```
 */
export function zmqTransportFromUrl(url: string): ZmqTransport;
/** Creates a transport from an address in a `URL` object. */
export function zmqTransportFromUrl(url: string | URL): ZmqTransport;
export function zmqTransportFromUrl(url: string | URL): ZmqTransport {
  const parts = readPeerAddress(url, rules);
  const { listen, nodes, directory } = parts;
  const insecure = readSwitch(parts, 'insecure');
  if (directory !== undefined) return inDirectory(directory);
  if (nodes === undefined) return zmqTransport({ bind: `tcp://${listen}`, insecure });
  return listedZmqTransport(
    {
      insecure,
      addressOf({ id, address }) {
        const endpoint = nodes.has(id) ? `tcp://${nodes.get(id)}` : address;
        if (endpoint === undefined) throw unlistedNode(id, nodes);
        return endpoint;
      },
    },
    [...nodes.keys()],
  );
}

function inDirectory(directory: string): ZmqTransport {
  const addressOf = ({ id }: NodeInfo): string => {
    // An id can be any text, even `../a`. It is encoded, so that the path stays in the directory.
    const path = `${directory}/${encodeURIComponent(id)}.sock`;
    if (Buffer.byteLength(path) <= socketPathBytesMax) return `ipc://${path}`;
    throw new InvalidError(
      'address: directory',
      path,
      `choose a shorter one: the path of a socket has at most ${socketPathBytesMax} bytes`,
    );
  };
  return zmqTransport({ addressOf });
}
