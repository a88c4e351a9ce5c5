// Prevents unhandled rejections inside Zod. Zod starts several checks, and then awaits them one by one. If a check rejects before Zod awaits it,
// or after another one has rejected, the rejection is unhandled, and Node.js ends the process. Zod offers no access to these promises, so paxakos
// runs a copy of the schema, in which each function is wrapped. The application's schema is not changed: it may be frozen, and `zod/compile`
// replaces its functions too.
import { type Part, zodPartsOf } from './zod-parts.ts';

type Step = (payload: object, context?: { async?: boolean }) => unknown;

const ignore = (): void => {};
const runnables = new WeakMap<object, object>();
const copies = new WeakMap<object, Part>();
const deferred = new WeakMap<object, unknown>();
const withPromise = new WeakSet<object>();
let count = 0;

/** Returns the number of promises that the wrapped functions of all copied schemas have returned so far. */
export const zodPromiseCount = (): number => count;

function handled(result: unknown): unknown {
  if (!(result instanceof Promise)) return result;
  count += 1;
  result.catch(ignore);
  return result;
}

const handling =
  (step: Step): Step =>
  (first, second) =>
    handled(step(first, second));

/**
 * Wraps a step of Zod 4. Once a validation has produced a promise, an error that a step throws becomes a rejection.
 * Otherwise, Zod would drop the promises that it has derived so far. A validation is identified by the context, which all its
 * parts share, or by the payload, which all checks of one part share.
 */
function rejecting(step: Step): Step {
  return (payload, context) => {
    const shared = context ?? payload;
    let result: unknown;
    try {
      if (deferred.has(payload)) throw deferred.get(payload);
      result = step(payload, context);
    } catch (error) {
      if (context?.async === false || !withPromise.has(shared)) throw error;
      result = Promise.reject(error as Error);
    }
    if (result instanceof Promise) withPromise.add(shared);
    return handled(result);
  };
}

/**
 * Wraps the `when` condition of a check. Once the payload has produced a promise, an error of the condition is stored, and
 * the check rejects with it.
 */
function deferring(condition: Step): Step {
  return (payload) => {
    try {
      return condition(payload);
    } catch (error) {
      if (!withPromise.has(payload)) throw error;
      return deferred.set(payload, error);
    }
  };
}

/** Returns true for a schema or a check. Functions are excluded, because one from `z.function().implement` has `_zod` too. */
const isPart = (value: unknown): value is Part =>
  typeof value === 'object' && (Object(value)._zod?.def !== undefined || typeof Object(value)._parse === 'function');

/** Returns a field of a definition with copies in place of its schemas and checks. */
function withCopies(field: unknown): unknown {
  if (field instanceof Map) return new Map(Array.from(field, ([key, each]) => [key, withCopies(each)]));
  if (Array.isArray(field)) return field.some(isPart) ? field.map(withCopies) : field;
  if (!isPart(field)) return field;
  if (!copies.has(field)) copies.set(field, field['_zod'] === undefined ? copyOfZod3(field) : copyOfZod4(field));
  return copies.get(field);
}

const fieldsWithCopies = (fields: Part, keys = Reflect.ownKeys({ ...fields })): Part =>
  Object.fromEntries(keys.map((key) => [key, withCopies(Reflect.get(fields, key))]));

/** Returns true if a copied definition equals the original, which means that the part has no inner parts. Calls no getter. */
const isSame = (def: Part, original: Part): boolean =>
  Object.entries(Object.getOwnPropertyDescriptors(def)).every(
    ([key, field]) => 'value' in field && field.value === original[key],
  );

/** Copies a part of Zod 3. The copy inherits from the original, because the constructor of a subclass may take other parameters. */
function copyOfZod3(part: Part): Part {
  const { _def: original, _parse: parse } = part;
  const { effect, getter, typeName } = original;
  const def = fieldsWithCopies(original);
  // A shape and a lazy part are copied on demand, because a schema may contain itself.
  if (typeName === 'ZodObject') def['shape'] = () => fieldsWithCopies(original.shape());
  if (typeName === 'ZodLazy') def['getter'] = () => withCopies(getter());
  for (const name of ['refinement', 'transform'])
    if (effect?.[name] !== undefined) def['effect'] = { ...effect, [name]: handling(effect[name]) };
  const copy: Part = Object.create(part);
  // Parses with the original part if it has no inner parts that were copied, because the copy lacks the original's private fields.
  const runner = isSame(def, original) ? part : copy;
  // Overrides the original's methods, which are bound to the original, and its cache, which holds the original shape.
  const { safeParse, safeParseAsync } = Object.getPrototypeOf(part);
  const own = { _def: def, _cached: null, _parse: handling(parse.bind(runner)), safeParse, safeParseAsync };
  return Object.defineProperties(copy, Object.getOwnPropertyDescriptors(own));
}

/**
 * The fields of a Zod 4 definition that are not read while it is copied. A `shape` may contain its own schema, a `defaultValue` may differ on each
 * read, and the copy of a lazy schema must fill its own `_cachedInner`.
 */
const unreadKeys: readonly string[] = ['shape', 'defaultValue', '_cachedInner'];

function definitionOfZod4(internals: Part): Part {
  const { def: original } = internals;
  const def = fieldsWithCopies(
    original,
    Object.keys(original).filter((key) => !unreadKeys.includes(key)),
  );
  const define = (key: string, descriptor: PropertyDescriptor): Part =>
    Object.defineProperty(def, key, { configurable: true, enumerable: true, ...descriptor });
  if ('defaultValue' in original) define('defaultValue', { get: () => original.defaultValue });
  if ('shape' in original)
    define('shape', { get: () => define('shape', { value: fieldsWithCopies(original.shape) })['shape'] });
  if (original.type === 'lazy') def['getter'] = () => wholeCopyOf(internals['innerType']);
  if (original.transform !== undefined) def['transform'] = handling(original.transform);
  if (original.check === 'custom' && original.when !== undefined) def['when'] = deferring(original.when);
  return def;
}

/**
 * Copies a part of Zod 4 with its constructor, because its functions are closures over its definition. A check that is a
 * plain function has no constructor.
 */
function copyOfZod4(part: Part): Part {
  const { _zod: original } = part;
  const def = definitionOfZod4(original);
  const copy = original.constr === undefined ? { _zod: { def, onattach: [] } } : new original.constr(def);
  const { _zod: internals } = copy;
  // The registries of Zod find the metadata of a copy through its parent.
  internals.parent = part;
  // Takes the check function from the original if the copy's constructor does not create it. Zod assigns some of them after the construction, such as
  // those of `superRefine` and `instanceof`.
  const check = def['check'] === 'custom' ? original.check : (internals.check ?? original.check);
  if (check !== undefined) internals.check = rejecting(check);
  // Keeps the original `run` where possible. A subclass may have replaced it, and Zod's constructor would not repeat that.
  const { run } = check === undefined && isSame(def, original.def) ? original : internals;
  // Bypasses the code from `zod/compile`, which calls the application's functions directly, and drops their promises.
  if (run !== undefined) internals.run = rejecting(run.__originalRun ?? run);
  return copy;
}

/** Returns a copy of the schema in which every `shape` getter has been read once. Zod 4 treats a schema with an unread shape as recursive. */
function wholeCopyOf(schema: object): object {
  const copy = withCopies(schema) as object;
  zodPartsOf(copy, false);
  return copy;
}

/** Returns true if a part contains a function of the application. Only such a function can return a promise. */
function hasOwnCode({ _def, _zod }: Part): boolean {
  const { check, effect, fn, getter, transform } = _zod?.def ?? _def ?? {};
  return check === 'custom' || (effect ?? fn ?? getter ?? transform) !== undefined;
}

/** Returns a schema with the same results and errors, which marks each promise of its parts as handled. */
export function withHandledPromises<Schema extends object>(schema: Schema): Schema {
  if (!runnables.has(schema)) {
    const { parts, isWhole } = zodPartsOf(schema, false);
    // A frozen schema is copied too, because Zod 4 adds a method to a schema at its first use, which fails if the schema is frozen.
    const needsCopy = !isWhole || !Object.isExtensible(schema) || parts.some(hasOwnCode);
    runnables.set(schema, needsCopy ? wholeCopyOf(schema) : schema);
  }
  return runnables.get(schema) as Schema;
}
