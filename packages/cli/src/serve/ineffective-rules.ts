// Finds the rules, and the parts of rules, that never decide a request.
import { covers, hasOperation, type Range, type Rule, withImplied } from './client-rules.ts';

/** One value of a field of a rule, and a test for whether another rule matches that value too. */
interface Value {
  readonly text: string;
  isIn(this: void, rule: Rule): boolean;
}

/**
 * Elections, presence, schedules and jobs use internal locks and maps, whose names match `prefix`. Before it applies the rules, a member translates a
 * `raw` operation on such a name into one of `operations`. So a rule with the raw operation and the internal name never matches.
 */
const translations = [
  { prefix: /^election\//, raw: ['lock', 'readLock'], operations: ['elect', 'readElection'] },
  { prefix: /^paxakos\/presence\//, raw: ['lock', 'readLock'], operations: ['join', 'readPresence'] },
  { prefix: /^paxakos\/schedule\/job\//, raw: ['lock', 'readLock'], operations: ['handle', 'listJobs'] },
  { prefix: /^paxakos\/jobs$/, raw: ['read', 'watch', 'set', 'delete'], operations: ['plan', 'handle', 'listJobs'] },
  { prefix: /^paxakos\/schedule\/(\d+\/)?/, raw: ['lock', 'readLock'], operations: ['schedule', 'listSchedules'] },
  {
    prefix: /^paxakos\/(schedules)?$/,
    raw: ['read', 'watch', 'set', 'delete'],
    operations: ['schedule', 'trigger', 'listSchedules'],
  },
] as const;

const textOf = ({ text, isPrefix }: Range): string => (isPrefix ? `${text}*` : text);

function fieldsOf(rule: Rule): readonly (readonly Value[])[] {
  const ranges = (['clients', 'names', 'keys'] as const).map((part) =>
    rule[part].map((inner) => ({
      text: textOf(inner),
      isIn: (other: Rule) => other[part].some((outer) => covers(outer, inner)),
    })),
  );
  const proofs = [true, false].filter((each) => (rule.isProven ?? each) === each);
  return [
    rule.operations.map((text) => ({ text, isIn: (other: Rule) => hasOperation(other, text) })),
    ...ranges,
    proofs.map((each) => ({ text: '*', isIn: (other: Rule) => (other.isProven ?? each) === each })),
  ];
}

/**
 * Takes the values of each field of a rule, and forms all combinations with one value per field. Returns the set of `rules` that are the first match
 * for some combination, or `undefined` if some combination matches no rule.
 */
function decidersOf(rules: readonly Rule[], [values, ...rest]: readonly (readonly Value[])[]): Set<Rule> | undefined {
  if (rules.length === 0) return undefined;
  if (values === undefined) return new Set(rules.slice(0, 1));
  const all = new Set<Rule>();
  for (const { isIn } of values) {
    const some = decidersOf(rules.filter(isIn), rest);
    if (some === undefined) return undefined;
    for (const rule of some) all.add(rule);
  }
  return all;
}

/** Returns the first earlier rule that covers all of `rule` by itself, and makes the opposite decision. */
export function overruling(rule: Rule, earlier: readonly Rule[]): Rule | undefined {
  const fields = fieldsOf(rule);
  return earlier.find(
    (each) => each.allows !== rule.allows && fields.every((values) => values.every(({ isIn }) => isIn(each))),
  );
}

/** A rule that is wholly or partly without effect. */
export interface IneffectiveRule {
  readonly rule: Rule;
  /** Continues a sentence that begins with the rule's name. */
  readonly problem: string;
  /** True if the rule only repeats the decision of earlier rules. */
  readonly isHarmless?: true;
}

export function ineffectiveRules(rules: readonly Rule[]): readonly IneffectiveRule[] {
  const earlier: Rule[] = [];
  return rules.flatMap((rule) => {
    const shadow = shadowOf(rule, earlier);
    const problems = [rawNameOf(rule, rules), partialListOf(rule, rules)].flatMap((problem) => problem ?? []);
    earlier.push(...withImplied(rule));
    return [...(shadow === undefined ? [] : [shadow]), ...problems.map((problem) => ({ rule, problem }))];
  });
}

function shadowOf(rule: Rule, earlier: readonly Rule[]): IneffectiveRule | undefined {
  const fields = fieldsOf(rule);
  const opponentIn = (deciders: Set<Rule> | undefined): Rule | undefined =>
    earlier.find((each) => each.allows !== rule.allows && deciders?.has(each));
  const moveBefore = ({ number, line }: Rule): string =>
    `because the first match decides: move it before rule ${number} in line ${line}`;
  const deciders = decidersOf(earlier, fields);
  if (deciders !== undefined) {
    const [opponent, first] = [opponentIn(deciders), [...deciders][0] as Rule];
    if (opponent !== undefined) return { rule, problem: `never applies, ${moveBefore(opponent)}` };
    const problem = `never applies, because rule ${first.number} in line ${first.line} decides the same first: delete it, or narrow that rule`;
    return { rule, problem, isHarmless: true };
  }
  // The rule applies to some requests. Now look for one value in its lists that earlier rules always decide, at least one of them in the opposite
  // way. `*` is exempt, because it is meant as a catch-all.
  for (const [at, values] of fields.entries())
    for (const value of values.length === 1 || (at === 0 && rule.isForAll) ? [] : values) {
      const opponent = value.text === '*' ? undefined : opponentIn(decidersOf(earlier, fields.with(at, [value])));
      if (opponent !== undefined)
        return { rule, problem: `never applies to ${JSON.stringify(value.text)}, ${moveBefore(opponent)}` };
    }
  return undefined;
}

function rawNameOf(rule: Rule, rules: readonly Rule[]): string | undefined {
  if (rule.isAsWritten) return undefined;
  for (const name of rule.names)
    for (const { prefix, raw, operations } of translations) {
      if (!prefix.test(name.text) || !raw.some((each) => rule.operations.includes(each))) continue;
      const text = name.text.replace(prefix, '');
      const meant = { text, isPrefix: name.isPrefix || text === '' };
      const isNamed = ({ allows, names, operations: named }: Rule): boolean =>
        allows === rule.allows && named.includes(operations[0]) && names.some((each) => covers(each, meant));
      if (rules.some(isNamed)) continue;
      const fields = `"${rule.allows ? 'allow' : 'deny'}": ${JSON.stringify(operations)}, "name": ${JSON.stringify(textOf(meant))}`;
      return `does not match ${raw.join(', ')} on ${JSON.stringify(textOf(name))}, which has operations of its own: write ${fields}`;
    }
  return undefined;
}

function partialListOf(rule: Rule, rules: readonly Rule[]): string | undefined {
  const grantsList = ({ allows, names, operations }: Rule): boolean =>
    allows && operations.includes('listSchedules') && names.some(({ text }) => text === '');
  if (!rule.allows || rule.isForAll || !rule.operations.includes('listSchedules') || rules.some(grantsList))
    return undefined;
  return 'never allows listSchedules, which needs all names: allow it without "name", and deny it before that for the names to hide';
}
