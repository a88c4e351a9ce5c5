// Translates method names into operations, for error messages. Authors of rules often write a method such as `maps.setLimits`, which would
// otherwise be accepted as the operation of a recipe, because it has a dot.
import { UsageError } from '../command-error.ts';
import { asWrittenAdvice, type Operation, ofRecipes, type Rule } from './client-rules.ts';
import { spelled, wordLike } from './rule-spelling.ts';

/** For each API, the operations that a rule must name to match a call of a method. Each inner key is a list of methods, separated by spaces. */
const operationsOf: Readonly<Record<string, Readonly<Record<string, readonly Operation[]>>>> = {
  maps: {
    'get getMany getExpiry getOldest entries read getLimits getSharedLimits': ['read'],
    'watch watchEntries': ['watch'],
    'set increment setLimits setDefaultLimits': ['set'],
    delete: ['delete'],
    'transaction update write': ['set', 'delete'],
  },
  locks: {
    'take using lock acquire': ['lock'],
    'holdersOf watch read readLock': ['readLock'],
    'list listLocks': ['listLocks'],
    revoke: ['revoke'],
  },
  elections: { 'run elect': ['elect'], 'leaderOf watch read readElection': ['readElection'] },
  presence: { 'join update leave': ['join'], 'list watch read readPresence': ['readPresence'] },
  schedules: {
    'run pause resume remove schedule': ['schedule'],
    trigger: ['trigger'],
    'list overview listSchedules': ['listSchedules'],
    // A client that may run a schedule may also read its history, so both operations match this method.
    history: ['listSchedules', 'schedule'],
    'plan cancel retry runNow': ['plan'],
    'handle pauseKind resumeKind': ['handle'],
    'job jobs jobKinds listJobs': ['listJobs'],
  },
  '': { append: ['append'], 'query watch': ['query'] },
};
/** The further operations that the rules must allow for a method to work. */
const needsOf: Readonly<Record<string, readonly Operation[]>> = {
  'maps.increment': ['read'],
  'maps.transaction': ['read'],
  'maps.setLimits': ['read'],
  'maps.setDefaultLimits': ['read'],
  'locks.revoke': ['lock', 'readLock'],
  'schedules.handle': ['plan'],
  'schedules.pauseKind': ['plan'],
  'schedules.resumeKind': ['plan'],
  'schedules.retry': ['listJobs'],
  'schedules.runNow': ['listJobs'],
};
const apis = Object.keys(operationsOf).filter((api) => api !== '');

/**
 * Returns the JSON fields that a rule needs to cover a method such as `maps.setLimits`, as text for an error message. `verb` is `allow` or `deny`.
 * Returns `undefined` if `text` names no method.
 */
export function fieldsForMethod(verb: string, text: string): string | undefined {
  const path = text.replace(/^(node|client|replica|paxakos)\.|\(\)$/g, '').split(/[.:/]/);
  const method = path.pop() ?? '';
  const [owner, map] = path;
  const api = owner === undefined ? undefined : wordLike(owner, apis);
  if (owner !== undefined && api === undefined) return undefined;
  const all = (api === undefined ? ['', ...apis] : [api]).flatMap((each) => Object.entries(operationsOf[each] ?? {}));
  const found = all.filter(([methods]) => wordLike(method, methods.split(' ')));
  // For an unknown method, suggest all operations of the API, but only if the API's name is spelled exactly. `lock.x` may be the operation of a
  // plugin's recipe named `lock`, whereas no recipe can be named `locks`.
  const meant = found.length === 0 && api !== undefined && api === owner ? all : found;
  if (meant.length === 0) return undefined;
  const name = /limits?$/i.test(method) ? 'paxakos/limits' : map;
  const needed = Object.entries(verb === 'allow' ? needsOf : {}).filter(([each]) => {
    const [ofApi, ofMethod = ''] = each.split('.');
    return (api ?? ofApi) === ofApi && wordLike(method, [ofMethod]);
  });
  const operations = spelled([...new Set([...meant, ...needed].flatMap(([, each]) => each))]);
  return `"${verb}": ${operations}${name === undefined ? '' : `, "name": ${JSON.stringify(name)}`}`;
}

/**
 * Checks that the member has a recipe for each operation such as `queues.push`. Otherwise, throws a `UsageError` for a deny rule, and warns for an
 * allow rule. A plugin may name its operations differently from itself, which `asWritten` confirms.
 */
export function checkRecipes(
  rules: readonly Rule[],
  recipes: readonly string[],
  warn: (message: string) => void,
): void {
  for (const { allows, line, number, operations } of rules.filter((rule) => !rule.isAsWritten))
    for (const operation of operations) {
      const [recipe = '', verb] = operation.split('.');
      if (verb === undefined || operation === ofRecipes || recipes.includes(recipe)) continue;
      const problem = `has "${operation}", but this member has no recipe "${recipe}", so it may never match`;
      const remedy = 'add the recipe to --member, or put a map, lock, query or type of entry into "name"';
      const message = `rule ${number} in line ${line} of --rules ${problem}: ${remedy}. ${asWrittenAdvice}`;
      if (!allows) throw new UsageError(message);
      warn(`warning: ${message}`);
    }
}
