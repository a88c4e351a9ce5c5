// Reads the file of `--rules`. A deny rule that matches too little protects too little, so each doubt about one is an error. A doubtful allow rule
// only refuses too much, and gets a warning.
import { showText } from '@paxakos/settings';
import { findNodeAtLocation, type Node } from 'jsonc-parser';
import { pathOf } from '../cli/options.ts';
import { contentOf, settingOf } from '../cli/settings.ts';
import { UsageError } from '../command-error.ts';
import { say } from '../terminal/output.ts';
import { asWrittenAdvice, type Operation, ofRecipes, type Range, type Rule } from './client-rules.ts';
import { ineffectiveRules, overruling } from './ineffective-rules.ts';
import { fieldsForMethod } from './rule-methods.ts';
import { itemsIn, likelyTypoIn, spelled, type TextField, wordLike } from './rule-spelling.ts';
import { example, parseRules } from './rules-syntax.ts';

/** The number of rules is limited, because a member may have to try all of them for each request. */
const rulesMax = 1_000;
const fieldNames = ['allow', 'deny', 'client', 'proven', 'name', 'key', 'asWritten', 'comment'];

const hasKeys: Readonly<Record<Operation, boolean>> = {
  read: true,
  watch: true,
  set: true,
  delete: true,
  lock: false,
  readLock: false,
  listLocks: false,
  revoke: false,
  elect: false,
  readElection: false,
  join: false,
  readPresence: false,
  schedule: false,
  trigger: false,
  listSchedules: false,
  plan: false,
  handle: false,
  listJobs: false,
  append: false,
  query: false,
};
const allOperations = Object.keys(hasKeys) as readonly Operation[];

/** Words that other systems use, each with the operations that it probably means here. They are only suggested in error messages. */
const synonyms: Readonly<Record<string, readonly string[]>> = {
  all: ['*'],
  get: ['read'],
  put: ['set'],
  write: ['set', 'delete'],
};

/** Reports problems of one rule, with its position in the file. */
interface Source {
  /** Describes where a part of the rule is, such as `rule 2 in line 5 of --rules FILE`. */
  locationOf(node: Node): string;
  /** Reports a likely mistake: throws a `UsageError` for a deny rule, and warns for an allow rule. */
  doubt(problem: string): void;
}

/** Returns the rules in the file that the option or its variable names. Throws a `UsageError` if one is invalid. */
export function rulesOf(given: string | undefined, warn: (message: string) => void = say): readonly Rule[] | undefined {
  const setting = settingOf('--rules', given);
  if (setting === undefined) return undefined;
  const path = given ?? pathOf(setting.name, setting.text);
  const file = `${setting.name} ${showText(path)}`;
  const { root, lineOf } = parseRules(file, contentOf({ ...setting, text: path }));
  const nodes = root?.type === 'array' ? root.children : undefined;
  if (nodes === undefined || nodes.length > rulesMax)
    throw new UsageError(`${file} is no list of up to ${rulesMax} rules: write one such as ${example}`);
  const nameOf = ({ number, line }: Pick<Rule, 'number' | 'line'>): string =>
    `rule ${number} in line ${line} of ${file}`;
  const doubt = (mayLeak: boolean, problem: string): void => {
    if (mayLeak) throw new UsageError(problem);
    warn(`warning: ${problem}`);
  };
  const rules = nodes.map((node, at): Rule => {
    const source: Source = {
      locationOf: (part) => nameOf({ number: at + 1, line: lineOf(part) }),
      doubt: (problem) => doubt(findNodeAtLocation(node, ['deny']) !== undefined, problem),
    };
    return { number: at + 1, line: lineOf(node), ...ruleOf(source, node) };
  });
  if (!rules.some(({ allows }) => allows))
    throw new UsageError(`${file} allows nothing: add a rule, such as a last { "allow": "*" }`);
  for (const [at, rule] of rules.entries()) {
    const earlier = overruling(rule, rules.slice(0, at));
    if (earlier !== undefined)
      throw new UsageError(
        `${nameOf(rule)} never applies, because the first match decides: move it before rule ${earlier.number} in line ${earlier.line}`,
      );
  }
  for (const { rule, problem, isHarmless } of ineffectiveRules(rules))
    doubt(!rule.allows && !isHarmless, `${nameOf(rule)} ${problem}`);
  return rules;
}

function ruleOf(source: Source, node: Node): Omit<Rule, 'number' | 'line'> {
  const fields = fieldsOf(source, node);
  const allows = fields.has('allow');
  if (allows === fields.has('deny'))
    throw new UsageError(`${source.locationOf(node)} needs either "allow" or "deny", as in ${example}`);
  const isAsWritten = booleanOf(source, 'asWritten', fields) === true;
  const verb = allows ? 'allow' : 'deny';
  const named = textsOf(source, verb, fields.get(verb) as Node);
  const operations = named.flatMap((text) =>
    operationsOf(verb, source.locationOf(text), text.value, fields.has('key')),
  );
  return {
    allows,
    operations,
    isForAll: named.some(({ value }) => value === '*'),
    isProven: booleanOf(source, 'proven', fields),
    isAsWritten,
    clients: rangesOf(source, 'client', fields.get('client'), isAsWritten),
    names: rangesOf(source, 'name', fields.get('name'), isAsWritten),
    keys: rangesOf(source, 'key', fields.get('key'), isAsWritten),
  };
}

function booleanOf(source: Source, field: string, fields: ReadonlyMap<string, Node>): boolean | undefined {
  const node = fields.get(field);
  if (node === undefined || node.type === 'boolean') return node?.value;
  throw new UsageError(`"${field}" in ${source.locationOf(node)} is no boolean: write true or false`);
}

/** Returns the value of each field. If a field occurs twice, the last value counts, as in `JSON.parse`. */
function fieldsOf(source: Source, rule: Node): ReadonlyMap<string, Node> {
  const fields = new Map<string, Node>();
  for (const { children } of (rule.type === 'object' && rule.children) || []) {
    const [key, value] = children as [Node, Node];
    const name: string = key.value;
    if (!fieldNames.includes(name)) {
      const meant = wordLike(name, fieldNames);
      const remedy = meant ? `write "${meant}"` : `use ${fieldNames.join(', ')}; a prefix is "name": "jobs/*"`;
      throw new UsageError(`${source.locationOf(key)} has the field ${showText(name)}: ${remedy}`);
    }
    const former = fields.get(name);
    if (former !== undefined && name !== 'comment') {
      const both = [
        ...new Set([former, value].flatMap((each) => each.children ?? each).map((each) => `${each.value}`)),
      ];
      const remedy = value.type === 'boolean' ? 'delete one' : `write "${name}": ${spelled(both)}, or two rules`;
      source.doubt(`${source.locationOf(key)} has "${name}" twice, and only the last one counts: ${remedy}`);
    }
    fields.set(name, value);
  }
  return fields;
}

function operationsOf(verb: string, location: string, text: string, hasKey: boolean): readonly Operation[] {
  const possible = allOperations.filter((operation) => hasKeys[operation] || !hasKey);
  const found = possible.filter((operation) => text === '*' || text === operation);
  if (found.length > 0) return text === '*' && !hasKey ? [...found, ofRecipes] : found;
  const fields = fieldsForMethod(verb, text);
  if (fields === undefined && /^\w+\.[\w.]+$/.test(text)) return [text as Operation];
  const meant = itemsIn(text, true).flatMap(
    (item) => wordLike(item, ['*', ...possible]) ?? synonyms[wordLike(item, Object.keys(synonyms)) ?? ''] ?? '',
  );
  const guess = meant.length > 0 && !meant.includes('') ? `; you may mean ${spelled(meant)}` : '';
  const where = `"${verb}" in ${location}`;
  if (fields !== undefined && guess === '' && !Object.hasOwn(hasKeys, text))
    throw new UsageError(
      `${where} has ${showText(text)}, which is no operation, and would never match: write ${fields}`,
    );
  throw new UsageError(
    `${where} has ${showText(text)}: ${hasKey ? 'with "key", ' : ''}use *, ${possible.join(', ')}${guess}`,
  );
}

function rangesOf(source: Source, field: TextField, given: Node | undefined, isAsWritten: boolean): readonly Range[] {
  if (given === undefined) return [{ text: '', isPrefix: true }];
  return textsOf(source, field, given).map((node) => {
    const text: string = node.value;
    const isInvalid = text.slice(0, -1).includes('*');
    const typo = likelyTypoIn(text, field);
    if ((typo !== undefined && !isAsWritten) || isInvalid) {
      const { problem = 'is no pattern', meant = 'use * only at the end' } = typo ?? {};
      const remedy = typeof meant === 'string' ? meant : `write ${spelled(meant)}`;
      const message = `"${field}" in ${source.locationOf(node)} has ${showText(text)}, which ${problem}: ${remedy}`;
      if (isInvalid) throw new UsageError(message);
      source.doubt(`${message}. ${asWrittenAdvice}`);
    }
    return { text: text.replace(/\*$/, ''), isPrefix: text.endsWith('*') };
  });
}

function textsOf(source: Source, field: string, given: Node): readonly Node[] {
  const list = (given.type === 'array' && given.children) || [given];
  const wrong = list.length === 0 ? given : list.find(({ type, value }) => type !== 'string' || value === '');
  if (wrong === undefined) return list;
  throw new UsageError(
    `"${field}" in ${source.locationOf(wrong)} is empty, or no text: write a string, or a list of strings`,
  );
}
