/** Returns the one value of this name in the process. A development server loads this module again after an edit, and keeps the process. */
export function ofProcess<Value>(name: string, create: () => Value): Value {
  const values = globalThis as Record<symbol, Value | undefined>;
  const key = Symbol.for(`paxakos.${name}`);
  values[key] ??= create();
  return values[key];
}
