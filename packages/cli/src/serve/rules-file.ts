// Reads the file of `--rules`. It refuses whatever it does not understand, because a rule that never matches would protect nothing.
import { showText } from '@paxakos/settings';
import { pathOf } from '../cli/options.ts';
import { contentOf, settingOf } from '../cli/settings.ts';
import { UsageError } from '../command-error.ts';
import { reasonOf } from '../reason-of.ts';
import { hides, type Operation, type Range, type Rule } from './client-rules.ts';

/** A member may try all rules for each request. */
const rulesMax = 1_000;
const fieldNames = ['allow', 'deny', 'client', 'proven', 'name', 'key', 'comment'];
const example = '[{ "deny": "revoke" }, { "allow": "*" }]';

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
  append: false,
  query: false,
};
const allOperations = Object.keys(hasKeys) as readonly Operation[];

/** Returns the rules in the file that the option or its variable names. Throws a `UsageError` if one is invalid. */
export function rulesOf(given: string | undefined): readonly Rule[] | undefined {
  const setting = settingOf('--rules', given);
  if (setting === undefined) return undefined;
  const path = given ?? pathOf(setting.name, setting.text);
  const file = `${setting.name} ${showText(path)}`;
  const list = parsed(file, contentOf({ ...setting, text: path }));
  if (!Array.isArray(list) || list.length > rulesMax)
    throw new UsageError(`${file} is no list of up to ${rulesMax} rules: write one such as ${example}`);
  const rules = list.map((rule: unknown, at) => ruleOf(`rule ${at + 1} of ${file}`, rule));
  if (!rules.some(({ allows }) => allows))
    throw new UsageError(`${file} allows nothing: add a rule, such as a last { "allow": "*" }`);
  for (const [at, rule] of rules.entries()) {
    const earlier = rules.slice(0, at).findIndex((each) => each.allows !== rule.allows && hides(each, rule));
    if (earlier >= 0)
      throw new UsageError(
        `rule ${at + 1} of ${file} never applies, because the first match decides: move it before rule ${earlier + 1}`,
      );
  }
  return rules;
}

function parsed(file: string, text: string): unknown {
  try {
    return JSON.parse(text.trim());
  } catch (cause) {
    // The parser may quote the file, which could be that of a secret.
    const place = / at position \d+/.exec(reasonOf(cause))?.[0] ?? '';
    throw new UsageError(`${file} is no valid JSON${place}: write a list such as ${example}`);
  }
}

function ruleOf(where: string, given: unknown): Rule {
  const fields = Object(given) as Readonly<Record<string, unknown>>;
  const allows = 'allow' in fields;
  if (allows === 'deny' in fields) throw new UsageError(`${where} needs either "allow" or "deny", as in ${example}`);
  const unknown = Object.keys(fields).find((name) => !fieldNames.includes(name));
  if (unknown !== undefined)
    throw new UsageError(
      `${where} has the field ${showText(unknown)}: use ${fieldNames.join(', ')}; a prefix is "name": "jobs/*"`,
    );
  const { client = '*', name = '*', key = '*', proven } = fields;
  if (proven !== undefined && typeof proven !== 'boolean')
    throw new UsageError(`"proven" in ${where} is no boolean: write true or false`);
  const verb = allows ? 'allow' : 'deny';
  return {
    allows,
    operations: operationsOf(`"${verb}" in ${where}`, fields[verb], 'key' in fields),
    isProven: proven,
    clients: rangesOf(`"client" in ${where}`, client),
    names: rangesOf(`"name" in ${where}`, name),
    keys: rangesOf(`"key" in ${where}`, key),
  };
}

function operationsOf(where: string, given: unknown, hasKey: boolean): readonly Operation[] {
  const possible = allOperations.filter((operation) => hasKeys[operation] || !hasKey);
  return textsOf(where, given).flatMap((text) => {
    const found = possible.filter((operation) => text === '*' || text === operation);
    if (found.length > 0) return found;
    throw new UsageError(
      `${where} has ${showText(text)}: ${hasKey ? 'with "key", ' : ''}use *, ${possible.join(', ')}`,
    );
  });
}

function rangesOf(where: string, given: unknown): readonly Range[] {
  return textsOf(where, given).map((text) => {
    if (text.slice(0, -1).includes('*')) throw new UsageError(`${where} has ${showText(text)}: use * only at the end`);
    return { text: text.replace(/\*$/, ''), isPrefix: text.endsWith('*') };
  });
}

function textsOf(where: string, given: unknown): readonly string[] {
  const list: readonly unknown[] = [given].flat();
  if (list.length > 0 && list.every((text): text is string => typeof text === 'string' && text !== '')) return list;
  throw new UsageError(`${where} is empty, or no text: write a string, or a list of strings`);
}
