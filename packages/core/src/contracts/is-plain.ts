/** Returns true for an object without a class, from any realm. A result of `JSON.rawJSON` is not plain, because it stands for another value. */
export function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype === null) return !JSON.isRawJSON(value);
  return prototype === Object.prototype || Object.getPrototypeOf(prototype) === null;
}
