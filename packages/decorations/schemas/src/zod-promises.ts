// Prevents unhandled rejections inside Zod. Zod starts several checks, and then awaits them one by one. If a check rejects before Zod awaits it,
// or after another one has rejected, the rejection is unhandled, and Node.js ends the process. Zod offers no access to these promises, so paxakos
// copies the parts that contain a function of the application, each at its first run, and wraps their inner parts. All other parts run as they are.
// The application's schema is not changed: it may be frozen, and `zod/compile` replaces its functions too.
import { type Part, zodPartsOf } from './zod-parts.ts';

type Step = (payload: object, context?: object) => unknown;

/** An inner part with more parts than this is copied without a further search, because a recursive schema can create parts endlessly. */
const innerPartsMax = 200;
const ignore = (): void => {};
const runnables = new WeakMap<object, object>();
const wrappers = new WeakMap<object, Part>();
const deferred = new WeakMap<object, unknown>();
const withPromise = new WeakSet<object>();
let count = 0;
let lastThrow: unknown;
let validation: object | undefined;

/** Returns the number of promises that the wrapped functions of all copied schemas have returned so far. */
export const zodPromiseCount = (): number => count;

function handled(result: unknown): unknown {
  if (!(result instanceof Promise)) return result;
  count += 1;
  result.catch(ignore);
  return result;
}

/** Wraps a function of the application. That may run another validation, whose errors must not end this one. */
function handling(step: Step): Step {
  return (first, second) => {
    const outer = { validation, lastThrow };
    try {
      validation = undefined;
      return handled(step(first, second));
    } finally {
      ({ validation, lastThrow } = outer);
    }
  };
}

/**
 * Wraps a step of Zod 4. Once a validation has produced a promise, an error that a step throws becomes a rejection. Otherwise, Zod would drop the
 * promises that it has derived so far. The context of the outermost running step identifies a validation, or the payload if that step is a check.
 */
function rejecting(step: Step): Step {
  return (payload, context) => {
    if (deferred.has(payload)) return deferred.get(payload);
    const outer = validation;
    const own = outer ?? context ?? payload;
    const earlierThrow = lastThrow;
    let result: unknown;
    // A `finally` would enlarge each frame on the stack, and so lower the depth that a value may have.
    try {
      validation = own;
      result = step(payload, context);
      validation = outer;
    } catch (error) {
      validation = outer;
      if (!withPromise.has(own)) throw error;
      lastThrow = handled(Promise.reject(error as Error));
      return lastThrow;
    }
    if (handled(result) instanceof Promise) withPromise.add(own);
    // An error also ends each enclosing step, as in Zod. Otherwise, a union could go on to accept the value.
    return lastThrow === earlierThrow ? result : lastThrow;
  };
}

/** Wraps the `when` condition of a check. Zod does not await a condition, so the check returns the rejection of the condition. */
function deferring(condition: Step): Step {
  const step = rejecting((payload) => Boolean(condition(payload)));
  return (payload) => {
    const result = step(payload);
    return result instanceof Promise ? deferred.set(payload, result) : result;
  };
}

/** Returns true for a schema or a check. Functions are excluded, because one from `z.function().implement` has `_zod` too. */
const isPart = (value: unknown): value is Part =>
  typeof value === 'object' && (Object(value)._zod?.def !== undefined || typeof Object(value)._parse === 'function');

/** Returns an object that inherits everything but `own`. An assignment would fail if `base` is frozen. */
const derived = (base: object, own: object): Part => Object.create(base, Object.getOwnPropertyDescriptors(own));

/** Returns a field of a definition with wrappers in place of its schemas and checks. */
function wrapped(field: unknown): unknown {
  if (field instanceof Map) return new Map(Array.from(field, ([key, each]) => [key, wrapped(each)]));
  if (Array.isArray(field)) return field.some(isPart) ? field.map(wrapped) : field;
  if (!isPart(field)) return field;
  return wrappers.getOrInsertComputed(field, () => wrapperOf(field));
}

const wrappedFields = (fields: Part, keys = Reflect.ownKeys({ ...fields })): Part =>
  Object.fromEntries(keys.map((key) => [key, wrapped(Reflect.get(fields, key))]));

/** A wrapper replaces only the functions that run a part. Whatever else Zod asks of it, such as the keys of an enum, the original answers. */
function wrapperOf(part: Part): Part {
  const runnable = (): Part => withHandledPromises(part, innerPartsMax);
  // The function of a copy is already wrapped. A getter hands it out, because each further call would lower the depth that a value may have.
  const step = (own: Step, of: (copy: Part) => Step) => ({ get: () => (runnable() === part ? own : of(runnable())) });
  const { _zod: original } = part;
  if (original === undefined)
    return Object.create(part, { _parse: step(handling(part['_parse'].bind(part)), (copy) => copy['_parse']) });
  const { def } = original;
  const plainRun = rejecting((payload, context) => original.run(payload, context));
  const base = Object.create(original, { run: step(plainRun, (copy) => copy['_zod'].run) });
  const check = rejecting(
    def.check === 'custom' ? handling(original.check) : (payload) => runnable()['_zod'].check(payload),
  );
  const condition = def.when && { def: derived(def, { when: deferring(def.when) }) };
  // `onattach` has already run for the original, and would register its metadata again.
  return derived(part, { _zod: derived(base, { check, onattach: [], ...condition }) });
}

/** Copies a part of Zod 3. The copy inherits from the original, because the constructor of a subclass may take other parameters. */
function copyOfZod3(part: Part): Part {
  const { effect, getter, shape, typeName } = part['_def'];
  const def = wrappedFields(part['_def']);
  if (typeName === 'ZodObject') def['shape'] = () => wrappedFields(shape());
  if (typeName === 'ZodLazy') def['getter'] = () => wrapped(getter());
  for (const name of ['refinement', 'transform'])
    if (effect?.[name] !== undefined) def['effect'] = { ...effect, [name]: handling(effect[name]) };
  // Overrides the original's methods, which are bound to the original, and its cache, which holds the original shape.
  const { safeParse, safeParseAsync } = Object.getPrototypeOf(part);
  const copy = derived(part, { _def: def, _cached: null, safeParse, safeParseAsync });
  return derived(copy, { _parse: handling(part['_parse'].bind(copy)) });
}

/** Copies a part of Zod 4 with its constructor, as Zod's `clone` does, because its functions are closures over its definition. */
function copyOfZod4(part: Part): Part {
  const { _zod: original } = part;
  // A default may differ on each read, so it keeps its getter.
  const { defaultValue, ...fields } = Object.getOwnPropertyDescriptors(original.def);
  const def = wrappedFields(original.def, Object.keys(fields));
  if (defaultValue !== undefined) Object.defineProperty(def, 'defaultValue', defaultValue);
  if (def['shape'] !== undefined) def['shape'] = wrappedFields(def['shape']);
  if (def['type'] === 'lazy') def['getter'] = () => wrapped(original.innerType ?? original.def.getter());
  if (def['transform'] !== undefined) def['transform'] = handling(def['transform']);
  const copy = new original.constr(def);
  // The registries of Zod find the metadata of a copy through its parent.
  const internals = Object.assign(copy._zod, { parent: part, bag: original.bag });
  // Zod assigns some checks after the construction, such as that of `instanceof`.
  if (def['check'] === 'custom') internals.check = rejecting(handling(original.check));
  // Bypasses the code from `zod/compile`, which calls the application's functions directly, and drops their promises.
  const run = internals.run?.__originalRun ?? internals.run;
  // A synchronous `run` drops the promise of `parse`. Zod may replace `parse` in the first run, and the replacement needs the wrapper too.
  const current = { parse: rejecting(internals.parse) };
  const parse = { get: () => current.parse, set: (next: Step) => Reflect.set(current, 'parse', rejecting(next)) };
  Object.defineProperties(internals, { parse, run: run === internals.parse ? parse : { value: rejecting(run) } });
  return copy;
}

/** Returns true if a part can start a promise: it has a function of the application, is `z.promise`, or is an inner part of an unknown class. */
function startsPromise({ _def, _zod, constructor: type }: Part, index: number): boolean {
  const def = _zod?.def ?? _def;
  if (def?.check === 'custom' || (def?.effect ?? def?.fn ?? def?.getter ?? def?.transform) !== undefined) return true;
  return def?.type === 'promise' || (index > 0 && def !== undefined && !/^[$_]*Zod/.test(type?.name));
}

/** Returns the schema itself if that is safe, or if no true copy can be made. Otherwise returns a copy that marks its promises as handled. */
export function withHandledPromises<Schema extends object>(schema: Schema, partsMax?: number): Schema {
  if (runnables.has(schema)) return runnables.get(schema) as Schema;
  const { parts, isWhole } = zodPartsOf(schema, false, partsMax);
  // A frozen schema is copied too if Zod would add a method or a cache to it at its first use.
  const isFrozen = !Object.isExtensible(schema) && ('_zod' in schema || '_cached' in schema);
  const needsCopy = !isWhole || isFrozen || parts.some(startsPromise);
  // A copy would lack the private fields with which a subclass parses, and the rules that its constructor sets.
  const isCopied =
    needsCopy &&
    !/^class\b((?=.*(?<!\.)\b(_|safe)parse).*\.#|.*\._zod\b(?!\??\.def))/is.test(String(schema.constructor));
  try {
    runnables.set(schema, isCopied ? ('_zod' in schema ? copyOfZod4 : copyOfZod3)(schema) : schema);
  } catch {
    // Zod lacks a part that the copy needs, or a getter names a schema that does not exist yet.
  }
  return (runnables.get(schema) ?? schema) as Schema;
}
