/**
 * Hides a property from all code but that of its library, as if a new version had renamed it. `library` is a part of the paths of that
 * library's files.
 */
export function hidePart(owner: object, name: string, library: string): void {
  let value: unknown = Reflect.get(owner, name);
  Object.defineProperty(owner, name, {
    configurable: true,
    get: () => (new Error('a read').stack?.split('\n')[2]?.includes(library) ? value : undefined),
    set: (given: unknown) => {
      value = given;
    },
  });
}
