// A transaction's function may run several times, or without committing. A call that bypasses the function's arguments would take effect in every
// run, so this file refuses such calls.
import { InvalidError } from '@paxakos/core/contracts';

/** True while the function of a transaction is on the stack. */
let isInTransaction = false;

/** Calls `fn`, the function of a transaction. */
export function inTransaction<Result>(fn: () => Result): Result {
  const outer = isInTransaction;
  isInTransaction = true;
  try {
    return fn();
  } finally {
    isInTransaction = outer;
  }
}

/**
 * Makes these methods of `target` throw in the function of a transaction. They throw instead of rejecting, because that function awaits no promise,
 * and would miss a rejection. `owner` names the target in the error, such as `locks`. Applications do not need this function.
 */
export function outsideTransactions<Target extends object>(
  owner: string,
  target: Target,
  calls: readonly (keyof Target & string)[],
): Target {
  for (const call of calls) {
    const method = (target[call] as (...given: unknown[]) => unknown).bind(target);
    const outsideTransaction = (...given: unknown[]): unknown => {
      if (isInTransaction) throw refusalOf(owner, call);
      return method(...given);
    };
    Object.defineProperty(target, call, { value: outsideTransaction, writable: true, configurable: true });
  }
  return target;
}

function refusalOf(owner: string, call: string): InvalidError {
  const remedy =
    call === 'plan' || call === 'cancel'
      ? `use the second argument of its function: maps.transaction((maps, { ${call} }) => …)`
      : 'use the maps and the plan that its function receives, or make this call after the transaction';
  return new InvalidError(owner === '' ? call : `${owner}.${call}`, undefined, remedy, 'was called in a transaction');
}
