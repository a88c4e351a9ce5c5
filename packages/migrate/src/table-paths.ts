/** The keys that lead from a frozen state to a frozen lease table. */
export type TablePath = readonly string[];

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !ArrayBuffer.isView(value);

/** Returns true if a value has the fields that the early and today's frozen lease tables share. */
export function isTable(value: unknown): boolean {
  const { last, claims } = isObject(value) ? value : ({} as Record<string, unknown>);
  return Number.isSafeInteger(last) && Array.isArray(claims);
}

/** Returns the paths of today's lease tables in a frozen state. */
export function tablePathsIn(frozen: unknown, path: TablePath = []): TablePath[] {
  if (!isObject(frozen)) return [];
  if (isTable(frozen) && 'sessions' in frozen && 'version' in frozen) return [path];
  return Object.entries(frozen).flatMap(([key, item]) => tablePathsIn(item, [...path, key]));
}

export function valueAt(frozen: unknown, path: TablePath): unknown {
  return path.reduce((value: unknown, key) => (isObject(value) ? value[key] : undefined), frozen);
}

/**
 * Returns a copy of `frozen` in which `fields` are assigned to the object at the path. That object's other fields stay, because the application's
 * `freeze` may have added its own.
 */
export function withFields(frozen: unknown, [key, ...rest]: TablePath, fields: object): unknown {
  if (key === undefined) return { ...(frozen as object), ...fields };
  const copy = Array.isArray(frozen) ? [...(frozen as unknown[])] : { ...(frozen as object) };
  return Object.assign(copy, { [key]: withFields(valueAt(frozen, [key]), rest, fields) });
}
