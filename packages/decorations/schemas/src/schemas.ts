import {
  AbortedError,
  type AnyLogEntry,
  type AppendFunction,
  type Decoration,
  defineDecoration,
  type Later,
  later,
  ShutDownError,
} from '@paxakos/core/contracts';
import { isInLine, unlessAborted } from '@paxakos/core/plugin-kit';
import { checkedSchemas, type EntrySchemas, type FieldsSchema, validated } from './entry-schemas.ts';

/**
 * Creates a decoration that checks each entry against the schema of its type before the node appends it. An entry that a handler cannot
 * apply would make every node discard its state. Add the decoration before `clients`, so that it also checks the entries of clients.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if a value is no Standard Schema.
 * @example
 * ```ts
 * createNode(options).with(schemas<Op>({ put: z.object({ item: z.string(), count: z.int() }) }));
 * ```
 */
export function schemas<E extends AnyLogEntry = AnyLogEntry>(
  byType: EntrySchemas<E>,
): Decoration<'schemas', object, { readonly clients: Later }> {
  const checked = checkedSchemas(byType);
  return defineDecoration()({
    name: 'schemas',
    needs: { clients: later() },
    install({ aroundAppend, signal }): object {
      aroundAppend((next) => checking(checked, next, signal), { mayWait: true });
      return {};
    },
  });
}

function checking(
  checked: ReadonlyMap<unknown, FieldsSchema>,
  next: AppendFunction,
  stopped: AbortSignal,
): AppendFunction {
  /** Settles when the last entry that had to wait for an asynchronous schema has been passed on. */
  let last: Promise<unknown> | undefined;
  return (entry, options) => {
    const schema = checked.get(entry?.type);
    // Locks must not wait for the schemas of the application.
    if (schema === undefined && !isInLine(options)) return next(entry, options);
    const result = schema === undefined ? entry : validated(schema, entry);
    if (last === undefined && !(result instanceof Promise)) return next(result, options);
    const turn = Promise.allSettled([last, result]).then(() => result);
    const running = unlessAborted(turn, stopped, () => new ShutDownError('none'));
    const ready = unlessAborted(running, options.signal, (reason) => new AbortedError('none', reason));
    const commit = ready.then((valid) => next(valid, options));
    const passed = Promise.allSettled([turn, running, ready]).then(() => {
      if (last === passed) last = undefined;
    });
    last = passed;
    return commit;
  };
}
