// A state must come back from a snapshot exactly as it was. Without a property that is `undefined`, a restored member would get other results from
// `Object.keys` or a spread, and another order of the keys once the property is set. So an object in a snapshot lists these properties, with their
// positions, under `undefinedKey`.

/** No value may have this key, and every release ignores it when it decodes. So a release that does not know the list reads the rest of the object. */
export const undefinedKey = '__proto__';

type Property = readonly [key: string, value: unknown];

/** Returns the escaped properties of an object with one more, which lists those that are `undefined` by their original keys. */
export function withUndefinedListed(properties: readonly Property[], original: object): readonly Property[] {
  const list = Object.entries(original).flatMap(([key, value], at) => (value === undefined ? [[at, key]] : []));
  return list.length === 0 ? properties : [...properties, [undefinedKey, list]];
}

/** Puts the properties of such a list back in their positions. Ignores a malformed list. */
export function insertUndefined(properties: Property[], list: unknown): void {
  for (const item of Array.isArray(list) ? list : []) {
    const [at, key]: readonly unknown[] = Array.isArray(item) ? item : [];
    if (typeof at === 'number' && typeof key === 'string' && key !== undefinedKey)
      properties.splice(at, 0, [key, undefined]);
  }
}
