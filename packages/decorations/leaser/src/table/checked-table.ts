import { type DecorationHost, InvalidError } from '@paxakos/core/contracts';
import type { LeaseTable } from './lease-table.ts';

/** Returns the lease table of a state. */
export type TableOption = (state: unknown) => LeaseTable;

/** Returns the table of `state`. If the option returns something else, throws an `InvalidError` that names the decoration. */
export function checkedTable(decoration: string, option: TableOption, state: unknown): LeaseTable {
  const table: LeaseTable | undefined = option(state);
  if (typeof table?.claimsOf === 'function') return table;
  throw new InvalidError(`${decoration}.table()`, table, 'it must return the LeaseTable of the state');
}

/**
 * Throws an `InvalidError` if the node's state lacks the table or one of its handlers. The handlers can be checked only if the state lists
 * its entry types.
 */
export function checkState(decoration: string, option: TableOption, host: DecorationHost): void {
  withState(host, (state) => {
    const { handlers } = checkedTable(decoration, option, state);
    const { apply, entryTypes = apply.entryTypes } = state as ListsTypes & { readonly apply: ListsTypes };
    // The handlers for batches and revocations are optional. A state gets these entries only if its factory declares `leaseFormats`.
    const missing = Object.keys(handlers).filter(
      (type) => type !== 'lease/batch' && type !== 'lease/revoke' && entryTypes?.includes(type) === false,
    );
    if (missing.length === 0) return;
    const remedy = `${decoration} needs them; add ...leases.handlers to the handlers of applyWith`;
    throw new InvalidError('state', state, remedy, `has no handlers for ${missing.join(', ')}`);
  });
}

interface ListsTypes {
  readonly entryTypes?: readonly string[];
}

/** If the node has a state, calls `fn` immediately and lets its errors propagate. */
export function withState({ node }: DecorationHost, fn: (state: unknown) => void): void {
  let failure: { readonly error: unknown } | undefined;
  const guarded = (state: unknown): void => {
    try {
      fn(state);
    } catch (error) {
      failure = { error };
    }
  };
  node.read(guarded, { consistency: 'stale' }).catch(() => {});
  if (failure !== undefined) throw failure.error;
}
