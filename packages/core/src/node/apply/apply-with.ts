import type { AnyLogEntry, ApplyContext, ApplyHandlers, OutcomeOf } from '../../contracts/index.ts';
import { UnknownEntryError } from '../../contracts/index.ts';

/** The `apply` function of a state, and the types of the entries that it handles. */
export interface ApplyFunction<E extends AnyLogEntry, Change = unknown> {
  (entry: E, context: ApplyContext<Change>): OutcomeOf<E>;
  readonly entryTypes: readonly E['type'][];
}

type Fitting<E extends AnyLogEntry, Type> = E extends unknown ? (Type extends E['type'] ? E : never) : never;
type WithoutId<E> = E extends unknown ? Omit<E, 'id'> & { readonly id?: string } : never;

/**
 * The result of `applyWith`. A unit test may leave out the id of the entry, and all or a part of the context: the round is then 1, and the functions
 * do nothing. The return type is the outcome type of the given entry, not the union of all outcomes.
 */
export interface TestableApply<E extends AnyLogEntry, Change = unknown, Context = ApplyContext<Change>>
  extends ApplyFunction<E, Change> {
  <Type extends E['type']>(
    entry: { readonly type: Type } & WithoutId<E>,
    context?: Partial<Context>,
  ): OutcomeOf<Fitting<E, Type>>;
}

const ignore = (): void => {};

function completed<Change>(context: Partial<ApplyContext<Change>> | undefined): ApplyContext<Change> {
  // Returns a complete context as it is. A node always passes a complete one, and a copy for each entry would slow it down.
  if (context?.round !== undefined && context.change && context.setMembers && context.setConcurrency)
    return context as ApplyContext<Change>;
  return { round: 1, change: ignore, setMembers: ignore, setConcurrency: ignore, ...context };
}

/**
 * Creates the `apply` function of a state from one handler for each entry type. The compiler checks that no handler is missing, and that
 * each handler returns the outcome of its type.
 *
 * The node refuses to append an entry that has no handler. If the log has such an entry, for example because a newer version of the
 * application appended it, the node keeps its state and becomes `outdated`.
 *
 * @returns The function. It throws an `UnknownEntryError` (`PAXAKOS_UNKNOWN_ENTRY`) if the entry has no handler.
 * @example
 * ```ts
 * type Op = LogEntry<'add', { value: number }, number>;
 *
 * class Sum implements State<Op, number> {
 *   value = 0;
 *   apply = applyWith<Op>({ add: ({ value }) => (this.value += value) });
 *   freeze = () => this.value;
 * }
 * ```
 */
export function applyWith<E extends AnyLogEntry, Change = unknown>(
  handlers: ApplyHandlers<E, Change>,
): TestableApply<E, Change> {
  // The compiler cannot relate the handler of one type to the union of all types. The lookup below does that.
  const byType = handlers as unknown as Readonly<
    Record<string, (entry: E, context: ApplyContext<Change>) => OutcomeOf<E>>
  >;
  const entryTypes = Object.keys(byType);
  const apply = (entry: E, context?: Partial<ApplyContext<Change>>): OutcomeOf<E> => {
    // Ignores inherited properties such as `constructor`.
    const handler = Object.hasOwn(byType, entry.type) ? byType[entry.type] : undefined;
    if (typeof handler !== 'function') throw new UnknownEntryError(entry.type, entryTypes);
    return handler.call(byType, entry, completed(context));
  };
  return Object.assign(apply, { entryTypes: entryTypes as E['type'][] }) as TestableApply<E, Change>;
}
