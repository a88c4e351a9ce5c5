import type { NodeId } from './numbers.ts';
import type { UpgradeError } from './upgrade-error.ts';

/**
 * A format of messages or entries that can change between releases. A process reads every version up to its own, and the processes tell
 * each other these versions. Write a version only if its readers understand it.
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
  /** Returns true if this node reads the version of a message. Otherwise, emits a `trouble` event with both versions. */
  accepts(sender: NodeId, version: number | undefined): boolean;
}

/** A process that could take the storage of a node over. */
export interface Standby {
  /** Names it in messages, such as `process 4711`. */
  readonly name: string;
  /** Returns the highest version that it reads of one of the state's `formats`, or of `paxakos/storage`. `'version'` asks for its option `version`. */
  reads(format: string): number;
  /** Returns false if it is known to lack this type of the application's entries. */
  handles(type: string): boolean;
}

/** The standbys of a node. The node declares only what all of them read, so that each one can continue its log. */
export interface Standbys {
  readonly all: readonly Standby[];
  /** Calls `listener` after each change of `all`. Returns a function that ends that. */
  onChange(listener: () => void): () => void;
}
