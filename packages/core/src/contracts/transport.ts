import type { NodeInfo } from './node-info.ts';
import type { NodeId } from './numbers.ts';

/** Reports a lost or restored connection, or dropped frames. Never fatal, because the protocol tolerates any loss. */
export interface TransportTrouble {
  readonly type: 'disconnected' | 'reconnected' | 'dropped';
  /** The affected peer; `undefined` if the whole bus is affected. */
  readonly peer?: NodeId;
  /** The number of dropped frames. */
  readonly count?: number;
  /** The cause and, if there is one, the remedy, in one line. */
  readonly reason?: string;
  /**
   * True if the connection was refused because of a setting that someone must correct, such as a wrong key or address. Absent if a peer may merely
   * be down or restarting. With the type `disconnected`, the problem lasts until a `reconnected` report for the same peer. With the type `dropped`,
   * the transport does not know which peer it has refused, so no later report says that the problem has ended.
   */
  readonly isRefusal?: boolean;
}

/** The node for which a transport is opened. */
export interface OwnNode extends NodeInfo {
  /**
   * True if a wrapper encrypts and authenticates each frame, so that the transport needs no protection of its own. It is no separate argument of
   * `open`, which another wrapper between the two might not pass on.
   */
  readonly isSealed?: boolean;
}

/**
 * Carries bytes between the nodes of one cluster, unreliably and without replies. Each bus, such as NATS, has its own transport.
 *
 * A transport may lose, repeat or reorder frames. It must never alter a frame or deliver it to another cluster. It must limit the
 * queue for each peer, because a peer may stop receiving.
 */
export interface Transport {
  /**
   * The largest frame that `send` accepts, in bytes. Valid once `open` has resolved. If the bus sets this limit, the limit may
   * change later.
   */
  readonly frameBytesMax: number;
  /** True if all nodes on this bus run in one process. A node then needs no storage. */
  readonly isInMemory?: boolean;
  /** Equal for transports that use the same bus, so that a process can refuse to start one node twice. A transport that listens omits it. */
  readonly busName?: string | undefined;
  /**
   * Starts receiving frames from the other nodes in the cluster. Resolves when frames from peers can arrive. `deliver` never throws. Before
   * it returns, it copies the parts of the frame that it needs later.
   *
   * If the transport authenticates nodes with per-node keys, it passes the id of the key's owner as `sender`. The receiver then drops the
   * frame if the frame header contains a different sender.
   *
   * @throws `TransportError` (`PAXAKOS_TRANSPORT`) if the bus cannot be opened, and the error of `checkProtection`.
   */
  open(self: OwnNode, deliver: (frame: Uint8Array, sender?: NodeId) => void, cluster: string): Promise<void>;
  /**
   * Makes the check of `open` that the transport admits no strangers from other machines, but opens nothing. So a node can refuse to start before it
   * writes to its storage, or replaces another process. A wrapper that seals frames omits this method.
   *
   * @throws `InvalidError` (`PAXAKOS_INVALID`) if the transport would listen, or use a broker, beyond loopback without protection.
   */
  checkProtection?(self: NodeInfo): Promise<void>;
  /**
   * Sends a frame to each receiver, but never to `self`. Never throws and never waits. The frame may be lost. The caller does not
   * change the frame afterwards.
   */
  send(receivers: readonly NodeInfo[], frame: Uint8Array): void;
  /**
   * Returns the `address` of a node as the log should record it, for example without surrounding white space. Returns `undefined` if the
   * node has no address and needs none. Works before `open`. A transport that uses no addresses omits this method.
   *
   * @throws `InvalidError` (`PAXAKOS_INVALID`) if the address is malformed or belongs to another bus, or if the node needs one and has none.
   */
  checkedAddress?(node: NodeInfo): string | undefined;
  /**
   * Returns every address that the transport would use for these nodes, and the addresses of all other nodes in the transport's own options. A
   * node may appear twice, or not at all. `node.members` uses the result to refuse an address that is taken. A transport that uses no addresses
   * omits this method.
   */
  addressesOf?(nodes: readonly NodeInfo[]): readonly NodeInfo[];
  /**
   * Lets a founder find the members of its cluster name on a broker, whose ids it does not know. Each member calls it once, after `open`. Returns a
   * function that asks. `onFound` then gets the id of each other transport on which this method was called. It returns false once
   * the node has failed, and the transport then answers no question.
   */
  watchMembers?(onFound: (id: NodeId) => boolean): (() => void) | undefined;
  /**
   * Returns a new, unopened transport with the same options. If a client's `cluster` option contains white space or quotes, the client uses a
   * second transport to try the name both with and without them. This method is called only before `open`. A transport that wraps another one
   * returns `undefined` if the inner transport lacks this method.
   */
  unopened?(): Transport | undefined;
  /** Sets the listener to which the transport reports trouble, and replaces any earlier one. */
  onTrouble?(listener: (trouble: TransportTrouble) => void): void;
  /**
   * Closes the transport and everything that it opened. Idempotent. Afterwards, `send` drops frames, and `deliver` is not called.
   */
  close(): Promise<void>;
}
