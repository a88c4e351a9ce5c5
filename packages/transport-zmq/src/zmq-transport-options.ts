import { InvalidError, type NodeId, type NodeInfo } from '@paxakos/core/contracts';
import { checkPlain } from '@paxakos/core/internal';
import { checkedInteger } from '@paxakos/core/plugin-kit';
import { cleanSetting } from '@paxakos/settings';
import { isCurveKey, keyOf } from './curve-key-pair.ts';
import { cleanEndpoint } from './endpoint.ts';

/**
 * The keys for CURVE, ZeroMQ's built-in encryption, as Z85-encoded strings. Only the owners of the keys in `peers` can connect.
 * Each of them can send only under its own id.
 */
export interface CurveOptions {
  /** The public key of this node. The other nodes list this key in their `peers`, under the id of this node. */
  readonly publicKey: string;
  /** The secret key of this node. */
  readonly secretKey: string;
  /**
   * The public key of every node, by id. The transport reads this object on each use, so you can change it at run time. Add the
   * key of a new node before the node starts, and delete the key of a node that was removed.
   */
  readonly peers: Readonly<Record<NodeId, string>>;
}

/** The options of `zmqTransport`. */
export interface ZmqTransportOptions {
  /**
   * The endpoint at which to listen, such as `tcp://0.0.0.0:7000`, `tcp://127.0.0.1:*` or `ipc:///run/app/a.sock`.
   * @defaultValue the result of `addressOf` for this node, or else its `address`
   */
  readonly bind?: string;
  /**
   * Returns the endpoint at which a node can be reached. The transport calls this function for each frame, so it should be fast.
   * @defaultValue the `address` of the node
   */
  readonly addressOf?: (node: NodeInfo) => string | undefined;
  /**
   * The keys that encrypt all frames and authenticate their senders.
   * @defaultValue none. The node then listens only on loopback or over IPC, unless it has `insecure`
   */
  readonly curve?: CurveOptions;
  /**
   * Lets the node listen beyond loopback without `curve`. Any process that reaches the port can then read and change all data.
   * @defaultValue false
   */
  readonly insecure?: boolean;
  /**
   * The maximum size of a frame, in bytes. It must be the same on every node.
   * @defaultValue 16 MiB
   */
  readonly frameBytesMax?: number;
  /**
   * The maximum number of bytes queued for one peer. Beyond this limit, the oldest frames are dropped. The value must be at least
   * `frameBytesMax`.
   * @defaultValue 32 MiB, or `frameBytesMax` if that is larger
   */
  readonly peerQueueBytesMax?: number;
  /**
   * The maximum number of frames queued for one peer. Beyond this limit, the oldest frames are dropped.
   * @defaultValue 65,536
   */
  readonly peerQueueFramesMax?: number;
  /**
   * The maximum number of connections to peers. At this limit, a new connection replaces an unused one, or the oldest one if all
   * are in use. At most 256 connections to peers that are down are kept.
   * @defaultValue 4,352, which is enough for all clients of a member
   */
  readonly peersMax?: number;
  /**
   * The time after which an unused connection to a peer is closed, in milliseconds. The actual delay can be up to twice this value.
   * @defaultValue 600,000
   */
  readonly peerIdleMs?: number;
  /**
   * The delay before the transport reconnects, in milliseconds. It doubles after each failed attempt, up to `reconnectMsMax`.
   * @defaultValue 10
   */
  readonly reconnectMs?: number;
  /**
   * The maximum delay between connection attempts, in milliseconds.
   * @defaultValue 500
   */
  readonly reconnectMsMax?: number;
  /**
   * The interval between the probes sent over each connection, in milliseconds.
   * @defaultValue 1,000
   */
  readonly heartbeatMs?: number;
  /**
   * The time after which an unanswered probe, handshake or connection attempt fails, in milliseconds.
   * @defaultValue 3,000
   */
  readonly heartbeatMsMax?: number;
}

/** The checked options, with all defaults filled in. */
export interface ResolvedZmqOptions extends Required<Omit<ZmqTransportOptions, 'bind' | 'curve'>> {
  readonly bind: string | undefined;
  readonly curve: CurveOptions | undefined;
}

/** ZeroMQ would ignore a path or parameters after a port. */
const bindForm = /^(tcp:\/\/[^/?#]+\/?$|ipc:\/\/.)/;

const mebibyte = 1024 * 1024;
const int32Max = 2 ** 31 - 1;

function readCount(options: ZmqTransportOptions, name: keyof ZmqTransportOptions, fallback: number): number {
  return checkedInteger(name, options[name] ?? fallback, 1, int32Max);
}

/** Returns the options with clean keys. `peers` stays the object of the application, which may change it. */
function checkedCurve(curve: CurveOptions): CurveOptions {
  const remedy = 'pass a key from curveKeyPair(), which has 40 characters in Z85';
  if (!isCurveKey(curve.publicKey)) throw new InvalidError('curve.publicKey', curve.publicKey, remedy);
  // The message does not contain the value, because it is a secret.
  if (!isCurveKey(curve.secretKey)) throw new InvalidError('curve.secretKey', undefined, remedy, 'is not a valid key');
  if (typeof curve.peers !== 'object' || curve.peers === null) {
    throw new InvalidError('curve.peers', curve.peers, 'pass the public key of every node, by id');
  }
  const owners = new Map<string, NodeId>();
  for (const [id, key] of Object.entries(curve.peers)) {
    if (!isCurveKey(key)) throw new InvalidError(peerOption(id), key, remedy);
    const owner = owners.get(cleanSetting(key));
    if (owner !== undefined) {
      throw new InvalidError(
        peerOption(id),
        key,
        'create a key pair for each node',
        `is the same as ${peerOption(owner)}`,
      );
    }
    owners.set(cleanSetting(key), id);
  }
  return {
    publicKey: cleanSetting(curve.publicKey),
    secretKey: cleanSetting(curve.secretKey),
    get peers() {
      return curve.peers;
    },
  };
}

const peerOption = (id: NodeId): string => `curve.peers[${JSON.stringify(id)}]`;

/**
 * Throws an `InvalidError` if `peers` lists a different key for this node. With that mismatch, the other nodes would drop all frames from
 * this node.
 */
export function checkOwnKey({ publicKey, peers }: CurveOptions, self: NodeId): void {
  if (!Object.hasOwn(peers, self) || keyOf(peers, self) === publicKey) return;
  const remedy = `start node "${self}" with the key pair that its peers know`;
  throw new InvalidError(peerOption(self), undefined, remedy, 'does not match curve.publicKey');
}

/** Returns the options with all defaults filled in. Throws an `InvalidError` that names an invalid option. */
export function resolveOptions(options: ZmqTransportOptions): ResolvedZmqOptions {
  checkPlain('zmqTransport', options, ['bind']);
  const bind = typeof options.bind === 'string' ? cleanEndpoint(options.bind) : options.bind;
  if (bind !== undefined && (typeof bind !== 'string' || !bindForm.test(bind))) {
    throw new InvalidError('bind', bind, 'pass an endpoint such as tcp://0.0.0.0:7000 or ipc:///run/app/a.sock');
  }
  const curve = options.curve === undefined ? undefined : checkedCurve(options.curve);
  const { insecure = false } = options;
  if (typeof insecure !== 'boolean') throw new InvalidError('insecure', insecure, 'pass true or false');
  if (insecure && curve !== undefined)
    throw new InvalidError('insecure', insecure, 'remove it: keys are always checked', 'has no effect with curve');
  const frameBytesMax = readCount(options, 'frameBytesMax', 16 * mebibyte);
  const peerQueueBytesMax = readCount(options, 'peerQueueBytesMax', Math.max(32 * mebibyte, frameBytesMax));
  if (peerQueueBytesMax < frameBytesMax) {
    throw new InvalidError('peerQueueBytesMax', peerQueueBytesMax, `pass at least frameBytesMax, ${frameBytesMax}`);
  }
  return {
    bind,
    curve,
    insecure,
    addressOf: options.addressOf ?? ((node) => node.address),
    frameBytesMax,
    peerQueueBytesMax,
    peerQueueFramesMax: readCount(options, 'peerQueueFramesMax', 65_536),
    peersMax: readCount(options, 'peersMax', 4_352),
    peerIdleMs: readCount(options, 'peerIdleMs', 600_000),
    reconnectMs: readCount(options, 'reconnectMs', 10),
    reconnectMsMax: readCount(options, 'reconnectMsMax', 500),
    heartbeatMs: readCount(options, 'heartbeatMs', 1_000),
    heartbeatMsMax: readCount(options, 'heartbeatMsMax', 3_000),
  };
}
