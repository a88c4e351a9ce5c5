// The memoizer of Zod 4.5 and 4.6 mistakes an object that an earlier variant of a union is still checking for a cycle. Zod then returns it half
// filled, and unchecked. So with that memoizer, a part waits for its earlier visit of an object, as it does in Zod 4.7. The memoizer has an entry
// for each part and object, whose `issues` are `null` until the visit has ended.
import type { Part } from './zod-parts.ts';

/** The visits that cannot end before a visit. `undefined` stands for the validation as a whole. */
type Waiters = Set<Waiters | undefined>;

/** A part either waits for an earlier visit, or parses with `context` and passes its result to `end`. After a throw, there is no result. */
export interface Visit {
  readonly wait?: Promise<unknown>;
  readonly context?: Part;
  end?(result: unknown): void;
}

/** Begins a visit. It does not wrap the part's function, because each further call would lower the depth that a value may have. */
export type BeginVisit = (payload: Part, context?: Part) => Visit | undefined;

/** Returns true if `other` cannot end before `visit`. The cycle is then a true one, and a wait for `other` would never end. */
function isAwaitedBy(visit: Waiters | undefined, other: Waiters): boolean {
  if (other.has(visit)) return false;
  const found = new Set([visit]);
  for (const each of found) for (const waiter of each ?? []) found.add(waiter);
  return found.has(other);
}

/** All copies of Zod in a process share the memoizer of the first one, so a newer version can be affected too. */
function isAffected({ def, version }: Part): boolean {
  if (!['object', 'array', 'tuple', 'record', 'map', 'set'].includes(def.type)) return false;
  const shared = Reflect.get(globalThis, '__zod_globalConfig')?.memoizer;
  return (version?.major === 4 && [5, 6].includes(version.minor)) || /issues:\s*null/.test(String(shared?.alloc));
}

/** Replaces an unfinished entry, or removes it if its visit has thrown. After any throw, even in another validation, Zod finishes the wrong entries. */
function takeOver(entries: Part | undefined, input: unknown, waiters: Waiters, result: unknown): void {
  const unfinished = entries?.['get'](input);
  if (unfinished?.issues !== null) return;
  if (result === undefined) return void entries?.['delete'](input);
  const entry = { ...unfinished, waiters, result };
  entries?.['set'](input, entry);
  // The enclosing parts extend the paths in place.
  const copyOf = (issue: Part): Part => ({ ...issue, ...(issue['path'] && { path: [...issue['path']] }) });
  const finish = ({ issues }: Part): unknown => (entry.issues = issues.map(copyOf));
  if (result instanceof Promise) result.then(finish).catch(() => {});
  else finish(result as Part);
}

/** Returns `undefined` if the part needs no protection. The context tells the inner parts to which visit they belong. */
export function visitsOf(part: Part): BeginVisit | undefined {
  if (!isAffected(part['_zod'])) return undefined;
  const { parse } = part['_zod'];
  return (payload, outer = {}) => {
    const [{ value }, { waiters: parent }] = [payload, outer];
    const entries = (): Part | undefined => outer['~memo']?.buckets?.get(part);
    const earlier = entries()?.['get'](value);
    if (earlier !== undefined) {
      if (earlier.issues !== null || earlier.waiters === undefined || isAwaitedBy(parent, earlier.waiters)) return;
      earlier.waiters.add(parent);
      return { wait: earlier.result.then(() => parse(payload, outer)) };
    }
    const waiters: Waiters = new Set([parent]);
    const context: Part = outer['async'] === true ? { ...outer, waiters } : outer;
    const end = (result: unknown): void => {
      outer['~memo'] ??= context['~memo'];
      takeOver(entries(), value, waiters, result);
    };
    return { context, end };
  };
}
