import type { RoundNum } from './numbers.ts';

/**
 * The status of a node.
 *
 * - `cutOff`: no majority answers it. Only a node with the `heartbeats` decoration notices this.
 * - `disoriented`: it has no state.
 * - `following`: it has every entry that it knows to be committed.
 * - `lagging`: it lacks entries that it knows to be committed.
 * - `leading`: it may propose entries, because a majority has promised to follow it.
 * - `outdated`: the log contains an entry of a type that this node's code does not handle. The node keeps its state and votes, but applies
 *   nothing until it is restarted with newer code.
 * - `failed`: it has stopped permanently, because its storage failed, an invariant broke, or an `IdentityError` occurred. `failure`
 *   is the error.
 * - `stopped`: it was stopped with `stop()`.
 */
export type Status = 'cutOff' | 'disoriented' | 'following' | 'lagging' | 'leading' | 'outdated' | 'failed' | 'stopped';

/** The rounds in which the node votes (rule P10): none, all rounds from `from` on, or all future rounds. */
export type Participation =
  | { readonly type: 'passive' }
  | { readonly type: 'partiallyActive'; readonly from: RoundNum }
  | { readonly type: 'active' };

/** The status of a node's storage. */
export interface StorageStatus {
  /** True once a write has waited for `tuning.persistMsMax`. It returns to false after the storage has kept up for 10 s. */
  readonly isSlow: boolean;
  /** The memory used by pending writes, in bytes. */
  readonly waitingBytes: number;
}
