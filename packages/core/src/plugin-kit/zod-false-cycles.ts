// Zod 4.5 and 4.6 mistake an object that an earlier variant of a union is still checking for a cycle. They then return it half filled, and
// unchecked. So with these two versions, a part waits for its earlier visit of an object, as it does in Zod 4.7.
import type { Part } from './zod-parts.ts';

type Parse = (payload: Part, context?: Part) => unknown;

function isCircular(value: unknown, isOpen = new Map<object, boolean>()): boolean {
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return false;
  if (isOpen.has(value)) return isOpen.get(value) === true;
  isOpen.set(value, true);
  const inner: unknown[] = value instanceof Map || value instanceof Set ? [...value] : Object.values(value);
  if (inner.some((each) => isCircular(each, isOpen))) return true;
  isOpen.set(value, false);
  return false;
}

/** Returns the function with which a part parses. A circular value does not wait, because its earlier visit may be waiting for this one. */
export function parseWithoutFalseCycles(part: Part): Parse {
  const { def, parse, version } = part['_zod'];
  const isAffected = version?.major === 4 && [5, 6].includes(version.minor);
  if (!isAffected || !['object', 'array', 'tuple', 'record', 'map', 'set'].includes(def.type)) return parse;
  return (payload, context) => {
    const { value } = payload;
    const visit = (): Part => context?.['~memo']?.buckets.get(part)?.get(value) ?? {};
    const { issues, done } = visit();
    if (issues === null && done !== undefined && !isCircular(value)) return done.then(() => parse(payload, context));
    const result = parse(payload, context);
    if (result instanceof Promise) visit()['done'] = result;
    return result;
  };
}
