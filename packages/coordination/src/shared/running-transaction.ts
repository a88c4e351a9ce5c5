// A transaction's function may run several times, or without committing. A call that bypasses the function's arguments takes effect in every run,
// so this file warns of such calls.
import { InvalidError } from '@paxakos/core/contracts';
import type { WarnOnce } from './warn-once.ts';

/** Reports a warning for the transaction whose function is on the stack; `undefined` outside such a function. */
let warn: WarnOnce | undefined;

/** Calls `fn`, the function of a transaction. While it runs, `warnInTransaction` reports through `warnOfCall`, and `refuseInTransaction` throws. */
export function inTransaction<Result>(warnOfCall: WarnOnce, fn: () => Result): Result {
  const outer = warn;
  warn = warnOfCall;
  try {
    return fn();
  } finally {
    warn = outer;
  }
}

/** Warns if the present call comes from the function of a transaction. `owner.call` is its name, such as `locks.take`. */
export function warnInTransaction(owner: string, call: string): void {
  if (warn === undefined) return;
  const name = owner === '' ? call : `${owner}.${call}`;
  const remedy = 'use the maps and the plan that the function receives, or make this call after the transaction';
  warn(
    name,
    `${name}() was called in the function of a transaction, but is no part of it, and happens in each run of that function: ${remedy}`,
  );
}

/** Lets `append` of a node or a client warn in a transaction's function. Applications do not need this function. */
export function warnOfAppends<Target extends { append(...given: never[]): unknown }>(target: Target): Target {
  const append = target.append.bind(target);
  target.append = (...given) => {
    warnInTransaction('', 'append');
    return append(...given);
  };
  return target;
}

/** Throws in a transaction's function, where a call of `schedules` would take effect even if the transaction does not commit. */
export function refuseInTransaction(call: 'plan' | 'cancel'): void {
  if (warn === undefined) return;
  const remedy = `use the second argument of its function: maps.transaction((maps, { ${call} }) => …)`;
  throw new InvalidError(`schedules.${call}`, undefined, remedy, 'was called in a transaction');
}
