/** Returns the value that `fingerprint` uses instead of a field or an object (`part`), or `undefined` to leave it out. */
export type Replacer = (name: string, part: unknown) => unknown;

/**
 * Returns the whole content of the protocol as a string. If two protocol instances have the same settings and the same string, they return the
 * same effects for the same inputs. The function also accepts parts of the protocol, and plain data.
 *
 * A class with private fields must return them from `privateFields`, because no other code can read them.
 *
 * `replacer` can hide differences that do not matter to the caller. It is called with the name and the value of each field. A private field has a
 * name only if `privateFields` returns it as a property, and not in an array. For each object with private fields, `replacer` is also called with
 * the name of the class and the object.
 */
export function fingerprint(value: unknown, replacer?: Replacer): string {
  if (typeof value === 'string') return `${value.length}"${value}`;
  if (typeof value !== 'object' || value === null) return String(value);
  if (value instanceof Uint8Array) return `<${value.join()}>`;
  if (Array.isArray(value) || value instanceof Map || value instanceof Set) return textOfList(value, replacer);
  if (!('privateFields' in value)) return textOfFields(value, replacer);
  if (replacer !== undefined && replacer(value.constructor.name, value) === undefined) return '';
  const hidden = (value as { privateFields(): object }).privateFields();
  return textOfFields(value, replacer) + fingerprint(hidden, replacer);
}

function textOfList(values: Iterable<unknown>, replacer: Replacer | undefined): string {
  let text = '[';
  for (const value of values) text += `${fingerprint(value, replacer)},`;
  return `${text}]`;
}

function textOfFields(value: object, replacer: Replacer | undefined): string {
  let text = '{';
  for (const name in value) {
    // Settings never change, so they are left out. Functions are also left out: a function is a setting, or only uses other parts
    // of the protocol.
    if (name === 'settings') continue;
    const field = (value as Record<string, unknown>)[name];
    const part = replacer === undefined ? field : replacer(name, field);
    if (part !== undefined && typeof part !== 'function') text += `${name}:${fingerprint(part, replacer)},`;
  }
  return `${text}}`;
}
