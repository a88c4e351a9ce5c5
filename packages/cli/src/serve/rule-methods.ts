// Translates method names into operations, for error messages. Authors of rules often write a method such as `maps.setLimits`, which would
// otherwise be accepted as the operation of a recipe, because it has a dot.
import { type Operation, ofRecipes, type Rule } from './client-rules.ts';
import { spelled, wordLike } from './rule-spelling.ts';

/** The operations for which `authorize` is asked, by API and method. */
const operationsOf: Readonly<Record<string, Readonly<Record<string, readonly Operation[]>>>> = {
  maps: {
    'get getMany getExpiry getOldest entries read getLimits': ['read'],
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
    // Whoever may run a schedule may read its record.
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

/** Returns the fields with which a rule covers a method such as `maps.setLimits`, or `undefined` if the text names none. */
export function fieldsForMethod(verb: string, text: string): string | undefined {
  const path = text.replace(/^(node|client|replica|paxakos)\.|\(\)$/g, '').split(/[.:/]/);
  const method = path.pop() ?? '';
  const [owner, map] = path;
  const api = owner === undefined ? undefined : wordLike(owner, apis);
  if (owner !== undefined && api === undefined) return undefined;
  const all = (api === undefined ? ['', ...apis] : [api]).flatMap((each) => Object.entries(operationsOf[each] ?? {}));
  const found = all.filter(([methods]) => wordLike(method, methods.split(' ')));
  // For an unknown method, suggest all operations of the API only if its name is exact: `lock` may be a recipe, but `locks` cannot be one.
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

/** Returns a warning for each operation whose recipe the member seems to lack. It is no error, because a recipe may use another prefix. */
export function absentRecipes(rules: readonly Rule[] | undefined, node: object): readonly string[] {
  return (rules ?? []).flatMap(({ line, number, operations }) =>
    operations.flatMap((operation) => {
      const [recipe = '', rest] = operation.split('.');
      if (rest === undefined || operation === ofRecipes || recipe in node) return [];
      const problem = `has "${operation}", but this member has no recipe "${recipe}", so it may never match`;
      return `warning: rule ${number} in line ${line} of --rules ${problem}: add the recipe to --member, or put a map, lock, query or type of entry into "name"`;
    }),
  );
}
