import type { HandlerContext } from '@paxakos/coordination';
import {
  type AnyLogEntry,
  type ApplyHandlers,
  applyWith as applyOfCore,
  type OutcomeOf,
  type TestableApply,
} from '@paxakos/core';

const ignore = (): void => {};

/**
 * Creates the `apply` function of a state from one handler for each entry type. The compiler checks that no handler is missing, and that
 * each handler returns the outcome of its type. A handler's `plan` and `cancel` need a member with `schedules: true`.
 *
 * The node refuses to append an entry that has no handler. If the log has such an entry, the node keeps its state and becomes `outdated`.
 *
 * @returns The function. It throws an `UnknownEntryError` (`PAXAKOS_UNKNOWN_ENTRY`) if the entry has no handler.
 * @example
 * ```ts
 * const apply = applyWith<Order>({ order: ({ id, guest }, { plan }) => plan('mail', id, { data: guest }) });
 * ```
 */
export function applyWith<E extends AnyLogEntry, Change = unknown>(
  handlers: ApplyHandlers<E, Change, HandlerContext<Change>>,
): TestableApply<E, Change, HandlerContext<Change>> {
  const inner = applyOfCore(handlers as unknown as ApplyHandlers<E, Change>);
  // A context without `setConcurrency` can only come from a unit test, so give it a `plan` and a `cancel` that do nothing. Pass a real context on
  // unchanged, so that `plan` fails on a node that cannot store jobs.
  const apply = (entry: E, context?: HandlerContext<Change>): OutcomeOf<E> =>
    inner(entry, context?.setConcurrency ? context : ({ plan: ignore, cancel: ignore, ...context } as never));
  return Object.assign(apply, { entryTypes: inner.entryTypes }) as never;
}
