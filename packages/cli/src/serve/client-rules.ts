import { showText } from '@paxakos/settings';
import type { Authorize, ClientRequest } from 'paxakos';

export type Operation = ClientRequest['operation'];

/** Matches one exact text, or with `isPrefix` all texts that begin with it. */
export interface Range {
  readonly text: string;
  readonly isPrefix: boolean;
}

export interface Rule {
  /** The position of the rule in its file, from 1. */
  readonly number: number;
  readonly line: number;
  readonly allows: boolean;
  readonly operations: readonly Operation[];
  /** True if the operations were written as `*`. */
  readonly isForAll: boolean;
  readonly isProven: boolean | undefined;
  /** True if the author has confirmed that the texts of the rule are no typos. */
  readonly isAsWritten: boolean;
  readonly clients: readonly Range[];
  readonly names: readonly Range[];
  readonly keys: readonly Range[];
  /**
   * For a deny rule: if true, the rule only hides the matching names from a list. Otherwise, it refuses each request for a list that could contain
   * such a name.
   */
  readonly isFilter?: boolean;
}

export const asWrittenAdvice = 'If you mean exactly this, add "asWritten": true to the rule';

/** Stands for all operations that recipes define, such as `queues.push`. */
export const ofRecipes = '*.*';

/** The prefixes of the names of a schedule's locks. A schedule has one lock for each run that can be in progress, up to 16. */
const lanes = Array.from({ length: 16 }, (_, lane) => `paxakos/schedule/${lane}/`);

export const hasOperation = ({ operations }: Rule, operation: Operation): boolean =>
  operations.includes(operation) || (operation.includes('.') && operations.includes(ofRecipes));

export const covers = (outer: Range, inner: Range): boolean =>
  outer.isPrefix ? inner.text.startsWith(outer.text) : !inner.isPrefix && inner.text === outer.text;

/**
 * Returns the `authorize` function for these rules. The first rule that matches a request decides, and a request that matches none is refused. If the
 * rules name clients, it warns once when a client's id is not proven by the bus, because any process could claim that id.
 */
export function authorizeBy(given: readonly Rule[], warn: (message: string) => void): Authorize {
  const rules = given.flatMap(withImplied);
  let mustWarn = rules.some(({ clients, isProven }) => isProven !== true && clients.some(({ text }) => text !== ''));
  // Keep the unused `_state`. A member makes trial copies of its state, to try its queries on them, only if `authorize` has three parameters.
  return (request, explain, _state) => {
    if (mustWarn && !request.isProven) {
      mustWarn = false;
      warn(
        `warning: the rules name clients, but the bus has not proven the id ${showText(request.client)}, so any process can use it: give each process its own key or certificate`,
      );
    }
    const rule = rules.find((each) => matches(each, request));
    if (rule?.allows === true) return true;
    explain?.(
      rule === undefined
        ? 'no rule of --rules allows it'
        : `rule ${rule.number} in line ${rule.line} of --rules denies it`,
    );
    return false;
  };
}

/** Returns `rule`, followed by the deny rules that it implies. If a client may not read something, a watch or a list of locks must not reveal it. */
export function withImplied(rule: Rule): readonly Rule[] {
  if (rule.allows) return [rule];
  const below = (prefix: string): Range[] => rule.names.map((name) => ({ ...name, text: prefix + name.text }));
  // The name of a running job's lock ends with the kind, a line break, and the key.
  const jobLocks = below('paxakos/schedule/job/').map(({ text, isPrefix }) => ({
    text: isPrefix ? text : `${text}\n`,
    isPrefix: true,
  }));
  const implied: Partial<Record<Operation, Rule>> = {
    read: { ...rule, operations: ['watch'] },
    readLock: { ...rule, operations: ['listLocks'] },
    readElection: { ...rule, operations: ['listLocks'], names: below('election/') },
    listSchedules: { ...rule, operations: ['listLocks'], names: lanes.flatMap(below), isFilter: true },
    listJobs: { ...rule, operations: ['listLocks'], names: jobLocks, isFilter: true },
  };
  return [rule, ...rule.operations.flatMap((operation) => implied[operation] ?? [])];
}

function matches(
  rule: Rule,
  { client, isProven, operation, name, key, isPrefix = false, within }: ClientRequest,
): boolean {
  // An allow rule must cover the whole requested range. A deny rule matches if it overlaps any part of it.
  const meets = (ranges: readonly Range[], asked: Range): boolean =>
    ranges.some((range) => covers(range, asked) || (!rule.isFilter && !rule.allows && covers(asked, range)));
  const isList = operation === 'listLocks' && within === undefined;
  return (
    hasOperation(rule, operation) &&
    (rule.isProven ?? isProven) === isProven &&
    meets(rule.clients, { text: client, isPrefix: false }) &&
    meets(rule.names, { text: name, isPrefix: isList || (isPrefix && key === undefined) }) &&
    meets(rule.keys, { text: key ?? '', isPrefix })
  );
}
