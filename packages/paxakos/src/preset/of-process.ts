/** Returns a process-wide singleton. A module variable would not do, because a development server reloads this module in the same process. */
export function ofProcess<Value>(name: string, create: () => Value): Value {
  const values = globalThis as Record<symbol, Value | undefined>;
  const key = Symbol.for(`paxakos.${name}`);
  values[key] ??= create();
  return values[key];
}
