import type { NodeInfo } from './node-info.ts';
import type { NodeId } from './numbers.ts';

/** Reports a lost or restored connection, or dropped frames. Never fatal, because the protocol tolerates any loss. */
export interface TransportTrouble {
  readonly type: 'disconnected' | 'reconnected' | 'dropped';
  /** The affected peer; `undefined` if the whole bus is affected. */
  readonly peer?: NodeId;
  /** The number of dropped frames. */
  readonly count?: number;
  readonly reason?: string;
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
  /**
   * Starts receiving frames from the other nodes in the cluster. Resolves when frames from peers can arrive. `deliver` never throws. Before
   * it returns, it copies the parts of the frame that it needs later.
   *
   * If the transport authenticates nodes with per-node keys, it passes the id of the key's owner as `sender`. The receiver then drops the
   * frame if the frame header contains a different sender.
   *
   * @throws `TransportError` (`PAXAKOS_TRANSPORT`) if the bus cannot be opened.
   */
  open(self: NodeInfo, deliver: (frame: Uint8Array, sender?: NodeId) => void, cluster: string): Promise<void>;
  /**
   * Sends a frame to each receiver, but never to `self`. Never throws and never waits. The frame may be lost. The caller does not
   * change the frame afterwards.
   */
  send(receivers: readonly NodeInfo[], frame: Uint8Array): void;
  /** Sets the listener to which the transport reports trouble, and replaces any earlier one. */
  onTrouble?(listener: (trouble: TransportTrouble) => void): void;
  /**
   * Closes the transport and everything that it opened. Idempotent. Afterwards, `send` drops frames, and `deliver` is not called.
   */
  close(): Promise<void>;
}
