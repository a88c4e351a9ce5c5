/// <reference lib="esnext.disposable" preserve="true" />
import type { NodeId, NodeInfo, Transport } from '@paxakos/core/contracts';

/**
 * Optional capabilities of a transport or its fixture. Cases that need an undeclared capability are left out.
 *
 * - `ordered`: the frames from one node to another may be lost, but never arrive out of order.
 * - `privateFrames`: if a receiver overwrites its frame, no other receiver is affected.
 * - `provesSenders`: each node has its own key, and `deliver` receives the id of the node whose key protects the frame.
 * - `multiCluster`: the fixture can create nodes of several clusters on one bus.
 * - `reportsDrops`: `onTrouble` reports frames that are dropped because a peer does not accept them.
 * - `reportsConnections`: `onTrouble` reports when the connection to a peer is lost, and when it is restored.
 * - `resources`: the fixture has `resources()`.
 * - `memory`: the fixture has `memoryBytes()`.
 * - `reportsBusLoss`: the fixture can stop and start the bus's servers through `fixture.bus`. `onTrouble` reports when the bus goes down
 *   (`disconnected`, with no peer) and when it comes back (`reconnected`), as well as every frame dropped in between.
 * - `pausesBus`: the fixture's `bus` has `pause` and `resume`, and `onTrouble` reports frames that a paused bus does not accept.
 * - `remote`: the fixture has `remote()`.
 *
 * A transport over a broker declares `reportsBusLoss`, but not `reportsConnections`, because a broker does not report which nodes
 * are connected. It declares `reportsDrops` only if the broker, like Redis, tells the sender when a frame reaches no subscribers.
 */
export type TransportCapability =
  | 'ordered'
  | 'privateFrames'
  | 'provesSenders'
  | 'multiCluster'
  | 'reportsDrops'
  | 'reportsConnections'
  | 'resources'
  | 'memory'
  | 'reportsBusLoss'
  | 'pausesBus'
  | 'remote';

/** A node that is not open yet. */
export interface TransportNode {
  /** The id of the node, and the address at which its peers reach it. */
  readonly info: NodeInfo;
  readonly transport: Transport;
}

/**
 * Controls the servers of a bus. It must affect only the servers of this fixture, because other cases may run at the same time.
 */
export interface BusControl {
  /** Kills all servers immediately, as `kill -9` does. Resolves when they have ended. */
  stop(): Promise<void>;
  /** Starts the servers again at the same addresses. Resolves when they accept connections. */
  start(): Promise<void>;
  /** Suspends the servers, as SIGSTOP does. Connections remain open, but the servers read nothing. */
  pause?(): void;
  /** Undoes `pause`. */
  resume?(): void;
}

/** An open node in a separate process. It echoes every frame of up to 1,000 bytes to one designated node. */
export interface RemoteNode {
  readonly info: NodeInfo;
  /** Suspends the process, as SIGSTOP does. */
  pause(): void;
  /** Undoes `pause`. */
  resume(): void;
  /** Kills the process, as `kill -9` does. Resolves when it has ended. */
  kill(): Promise<void>;
}

/** A bus for one test case. Disposing of the fixture stops everything that it started. */
export interface TransportFixture extends AsyncDisposable {
  /**
   * Creates a transport for a node. The transport is not open yet. Ids and cluster names can be any text of up to 255 bytes.
   * Another call with the same id and cluster simulates a restart of the node. The default cluster is `'main'`.
   */
  node(id: NodeId, cluster?: string): TransportNode | Promise<TransportNode>;
  /** Returns the names of all resources that are keeping the process alive, as `process.getActiveResourcesInfo()` does. */
  resources?(): readonly string[];
  /** Returns the process's current memory use in bytes, excluding garbage if possible. */
  memoryBytes?(): number | Promise<number>;
  /** The servers of the bus. */
  readonly bus?: BusControl;
  /**
   * Starts a node of the cluster `'main'` in a separate process. The node sends each frame back to `home`. Disposing of the
   * fixture ends the process.
   */
  remote?(id: NodeId, home: NodeInfo): Promise<RemoteNode>;
}
