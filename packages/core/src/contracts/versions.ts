import type { NodeId } from './numbers.ts';

/** The application versions that the members run, according to each node's `version` option. */
export interface Versions {
  /** The version that this node runs. */
  readonly own: number;
  /** The lowest version among `members`; `undefined` if the version of one of them is not known. */
  readonly lowest: number | undefined;
  /**
   * The version of each member that has ever started. The version is `undefined` if the member has not been heard from since this node
   * started.
   */
  readonly members: ReadonlyMap<NodeId, number | undefined>;
}
