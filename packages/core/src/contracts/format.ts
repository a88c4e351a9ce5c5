import type { NodeId } from './numbers.ts';
import type { UpgradeError } from './upgrade-error.ts';

/**
 * A format of messages or entries that can change between releases. A process can read every version up to the highest one that it knows, and tells
 * the other processes that number. Write a version only if all its readers understand it.
 */
export interface Format {
  /** The highest version that every member is known to read. A member that has never started does not count. */
  readonly readByAll: number;
  /** Returns the highest version that a member is known to read; 1 until the member has named a higher one. */
  readBy(member: NodeId): number;
  /**
   * Returns the error for a call that needs `version` on every member; `undefined` if all of them read it. The error is retryable while no
   * member is known to be too old. `what` names the call in the message.
   */
  refusalOf(version: number, what: string): UpgradeError | undefined;
  /**
   * Returns true if this node can read `version`, the format version of a message from `sender`. Otherwise, emits a `trouble` event that names this
   * version and the node's own.
   */
  accepts(sender: NodeId, version: number | undefined): boolean;
}

/** A process that could take over the storage of a node. */
export interface Standby {
  /** The name of the process in error messages, such as `process 4711`. */
  readonly name: string;
  /**
   * Returns the highest version of a format that the process reads. `format` is one of the state's `formats`, or `paxakos/storage`. For
   * `'version'`, returns the `version` option of the process.
   */
  reads(format: string): number;
  /** Returns false if the process is known to have no handler for this entry type. */
  handles(type: string): boolean;
}

/**
 * The processes that could take over the storage of a node. The node declares only the format versions that all of them can read, so that each of
 * them can continue its log.
 */
export interface Standbys {
  readonly all: readonly Standby[];
  /** Calls `listener` after each change of `all`. Returns a function that removes the listener. */
  onChange(listener: () => void): () => void;
}
