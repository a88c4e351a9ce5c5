import { type AppendEffect, AppendError } from './errors.ts';
import type { RoundNum } from './numbers.ts';

/**
 * This node's code does not handle entries of this type. Code: `PAXAKOS_UNKNOWN_ENTRY`; effect: none.
 *
 * `append` rejects with this error before it proposes anything. If your state does not use `applyWith`, have `apply` throw this error for
 * an unknown type before changing anything. The node then keeps its state and becomes `outdated`.
 */
export class UnknownEntryError extends AppendError {
  readonly entryType: string;

  /** `known`: the types that the code handles, if they are known. They appear only in the message. */
  constructor(entryType: string, known: readonly string[] = []) {
    const handled = known.length === 0 ? '' : `; it handles ${known.map((type) => JSON.stringify(type)).join(', ')}`;
    const problem = `the code of this node does not handle entries of type ${JSON.stringify(entryType)}${handled}`;
    super('PAXAKOS_UNKNOWN_ENTRY', 'none', `${problem}: fix the type, or add a handler and restart the node`);
    this.entryType = entryType;
  }
}

/**
 * The log contains an entry of a type that this node's code does not handle. Until the node is restarted with newer code, it applies
 * nothing, and appends and reads fail. Code: `PAXAKOS_OUTDATED`.
 */
export class OutdatedError extends AppendError {
  /** The round and the type of the first entry that the code does not handle. */
  readonly round: RoundNum;
  readonly entryType: string;

  constructor(effect: AppendEffect, round: RoundNum, entryType: string) {
    const problem = `this node is outdated: its code does not handle the entry of type ${JSON.stringify(entryType)} in round ${round}`;
    super('PAXAKOS_OUTDATED', effect, `${problem}. Restart the node with newer code`);
    this.round = round;
    this.entryType = entryType;
  }
}
