import type { AnyLogEntry, PaxakosNode } from '@paxakos/core';
import type { LeaserApi } from '@paxakos/leaser';
import type { ReleaserApi } from '@paxakos/releaser';
import type { DriveContext } from '@paxakos/simulator';
import type { FeatureApis } from 'paxakos';
import type { DecoratedState } from './decorated-state.ts';

/** A node with all decorations. */
export type FullyDecoratedNode = PaxakosNode<AnyLogEntry, DecoratedState> &
  FeatureApis<{ readonly masterLeases: true }> & { readonly leaser: LeaserApi; readonly releaser: ReleaserApi };

/** One life of a node, with its access to the simulated world. */
export interface WatchedNode {
  readonly node: FullyDecoratedNode;
  readonly context: DriveContext;
}

/** A checker for the decorations. It observes all nodes of a run from outside. */
export interface DecorationWatch {
  /** Called when a node has started. */
  begin?(watched: WatchedNode): void;
  /** Called regularly for each running node. `all` contains the running nodes. */
  look?(watched: WatchedNode, all: readonly WatchedNode[]): void;
  /**
   * Returns a condition that is not met yet after the faults, if there is one. `members` contains the running nodes that the
   * leader knows as members.
   */
  unmetCondition?(leader: WatchedNode, members: readonly WatchedNode[]): string | undefined;
}
