import { showText } from '@paxakos/settings';
import type { Authorize, ClientRequest } from 'paxakos';

export type Operation = ClientRequest['operation'];

/** One text, or all that begin with it. */
export interface Range {
  readonly text: string;
  readonly isPrefix: boolean;
}

export interface Rule {
  readonly allows: boolean;
  readonly operations: readonly Operation[];
  readonly isProven: boolean | undefined;
  readonly clients: readonly Range[];
  readonly names: readonly Range[];
  readonly keys: readonly Range[];
}

const covers = (outer: Range, inner: Range): boolean =>
  outer.isPrefix ? inner.text.startsWith(outer.text) : !inner.isPrefix && inner.text === outer.text;

/** Returns true if `earlier` matches each request that `later` names. */
export const hides = (earlier: Rule, later: Rule): boolean =>
  later.operations.every((operation) => earlier.operations.includes(operation)) &&
  (earlier.isProven === undefined || earlier.isProven === later.isProven) &&
  (['clients', 'names', 'keys'] as const).every((part) =>
    later[part].every((inner) => earlier[part].some((outer) => covers(outer, inner))),
  );

/** The first rule that matches decides, and without one the request is refused. Warns once if a decision rests on an unproven id. */
export function authorizeBy(given: readonly Rule[], warn: (message: string) => void): Authorize {
  const rules = given.flatMap(withImplied);
  let mustWarn = rules.some(({ clients, isProven }) => isProven !== true && clients.some(({ text }) => text !== ''));
  return (request) => {
    if (mustWarn && !request.isProven) {
      mustWarn = false;
      warn(
        `warning: the rules name clients, but the bus has not proven the id ${showText(request.client)}, so any process can use it: give each process its own key or certificate`,
      );
    }
    return rules.find((rule) => matches(rule, request))?.allows === true;
  };
}

/** A watch or a list must not show what a client is denied to read. */
function withImplied(rule: Rule): readonly Rule[] {
  if (rule.allows) return [rule];
  const terms = rule.names.map((name) => ({ ...name, text: `election/${name.text}` }));
  const implied: Partial<Record<Operation, Rule>> = {
    read: { ...rule, operations: ['watch'] },
    readLock: { ...rule, operations: ['listLocks'] },
    readElection: { ...rule, operations: ['listLocks'], names: terms },
  };
  return [rule, ...rule.operations.flatMap((operation) => implied[operation] ?? [])];
}

function matches(rule: Rule, { client, isProven, operation, name, key, isPrefix = false }: ClientRequest): boolean {
  // A request for a range is allowed only as a whole, and denied for any part.
  const meets = (ranges: readonly Range[], asked: Range): boolean =>
    ranges.some((range) => covers(range, asked) || (!rule.allows && covers(asked, range)));
  return (
    rule.operations.includes(operation) &&
    (rule.isProven ?? isProven) === isProven &&
    meets(rule.clients, { text: client, isPrefix: false }) &&
    meets(rule.names, { text: name, isPrefix: operation === 'listLocks' || (isPrefix && key === undefined) }) &&
    meets(rule.keys, { text: key ?? '', isPrefix })
  );
}
