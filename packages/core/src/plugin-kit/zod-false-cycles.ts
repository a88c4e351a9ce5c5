// Zod 4.5 and 4.6 mistake an object that an earlier variant of a union is still checking for a cycle. They then return it half filled, and
// unchecked. So with these two versions, a part waits for its earlier visit of an object, as it does in Zod 4.7.
import type { Part } from './zod-parts.ts';

type Parse = (payload: Part, context?: Part) => unknown;
type Visit = { readonly waiters: (Visit | undefined)[]; done?: Promise<unknown> };

/** Returns true if `other` cannot end before `visit`. The cycle is then a true one, and a wait for `other` would never end. */
function isAwaitedBy(visit: Visit | undefined, other: Visit): boolean {
  const found = new Set([visit]);
  for (const each of found) for (const waiter of each?.waiters ?? []) found.add(waiter);
  return found.has(other);
}

/** Returns the function with which a part parses. The context tells the inner parts to which visit they belong. */
export function parseWithoutFalseCycles(part: Part): Parse {
  const { def, parse, version } = part['_zod'];
  const isAffected = version?.major === 4 && [5, 6].includes(version.minor);
  if (!isAffected || !['object', 'array', 'tuple', 'record', 'map', 'set'].includes(def.type)) return parse;
  return (payload, context) => {
    if (context?.['async'] !== true) return parse(payload, context);
    const [{ value }, parent] = [payload, context['visit']];
    const entry = (): Part => context['~memo']?.buckets.get(part)?.get(value) ?? {};
    const { issues, visit: earlier } = entry();
    if (issues === null && earlier !== undefined && !isAwaitedBy(parent, earlier)) {
      earlier.waiters.push(parent);
      return earlier.done.then(() => parse(payload, context));
    }
    const visit: Visit = { waiters: [parent] };
    const inner: Part = { ...context, visit };
    const result = parse(payload, inner);
    context['~memo'] ??= inner['~memo'];
    if (result instanceof Promise) entry()['visit'] = Object.assign(visit, { done: result });
    return result;
  };
}
