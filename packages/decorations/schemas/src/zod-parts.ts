/** Limits the traversal. A recursive schema can create new parts endlessly, and Zod walks the existing parts recursively, on the call stack. */
const depthMax = 500;

/** A schema, a check or a definition of Zod. */
// biome-ignore lint/suspicious/noExplicitAny: the internals of two versions of Zod
export type Part = Record<string, any>;

function innerOf(part: Part, entersLazy: boolean): unknown[] {
  if (part instanceof Map) return [...part.values()];
  const { _def, _zod } = part;
  const def = _zod?.def ?? _def;
  if (def === undefined)
    return Array.isArray(part) || Object.getPrototypeOf(part) === Object.prototype
      ? Reflect.ownKeys({ ...part }).map((key) => Reflect.get(part, key))
      : [];
  // Skips `defaultValue`, because its getter would call the application's function.
  const fields = Object.keys(def).flatMap((key) => (key === 'defaultValue' ? [] : [def[key]]));
  if (def.typeName === 'ZodObject') return [def.shape(), ...fields];
  return [entersLazy ? _zod?.innerType : Object.getOwnPropertyDescriptor(_zod ?? {}, 'innerType')?.value, ...fields];
}

/**
 * Returns the schemas, checks and collections inside a Zod schema. `isWhole` is false if the list is incomplete. The function of a Zod 4 `lazy`
 * is called only if `entersLazy` is true.
 */
export function zodPartsOf(schema: object, entersLazy: boolean, limit = 10_000): { parts: Part[]; isWhole: boolean } {
  const depths = new Map<Part, number>([[schema, 0]]);
  let isWhole = true;
  for (const [part, depth] of depths) {
    if (depth === depthMax || depths.size >= limit) return { parts: [...depths.keys()], isWhole: false };
    try {
      for (const inner of innerOf(part, entersLazy))
        if (typeof inner === 'object' && inner !== null && !depths.has(inner)) depths.set(inner, depth + 1);
    } catch {
      // A getter may name a schema that does not exist yet. Zod throws that error itself if a value reaches the part.
      isWhole = false;
    }
  }
  return { parts: [...depths.keys()], isWhole };
}
