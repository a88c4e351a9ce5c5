import {
  type AnyLogEntry,
  type AppendFunction,
  type Decoration,
  defineDecoration,
  type Later,
  later,
} from '@paxakos/core/contracts';
import { CheckQueue } from '@paxakos/requests';
import { showText } from '@paxakos/settings';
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
    install(host): object {
      host.aroundAppend((next) => checking(checked, next, new CheckQueue(host)), { mayWait: true });
      return {};
    },
  });
}

function checking(
  checked: ReadonlyMap<unknown, FieldsSchema>,
  next: AppendFunction,
  queue: CheckQueue,
): AppendFunction {
  return (entry, options) => {
    const schema = checked.get(entry?.type);
    if (schema === undefined) return queue.runUnchecked(options, () => next(entry, options));
    return queue.run({
      options,
      value: validated(schema, entry),
      awaited: () => `the schema of type ${showText(entry.type)}`,
      pass: (valid) => next(valid, options),
    });
  };
}
