// Zod starts several checks, and then awaits them one by one. If one rejects before its turn, or after another one, nobody hears it, and
// Node.js ends the process. Zod offers no access to these promises, so the functions of a schema that return them get a wrapper.

/** A recursive schema may create new parts without end, and Zod follows those that exist on its stack. */
const partsMax = 10_000;
const depthMax = 500;

// biome-ignore lint/suspicious/noExplicitAny: the internals of two versions of Zod
type Part = Record<string, any>;

type Step = ((payload: object, context?: { async?: boolean; isUncompiled?: boolean }) => unknown) & {
  __originalRun?: Step;
};

const ignore = (): void => {};
const examined = new WeakSet<object>();
const wrappers = new WeakSet<object>();
const deferred = new WeakMap<object, unknown>();
const withPromise = new WeakSet<object>();
let count = 0;

/** The number of promises that the parts of watched schemas have returned so far. */
export const zodPromiseCount = (): number => count;

function innerOf(part: Part, entersLazy: boolean): unknown[] {
  if (part instanceof Map) return [...part.values()];
  const { _def, _zod } = part;
  const def = _zod?.def ?? _def;
  if (def === undefined)
    return Array.isArray(part) || Object.getPrototypeOf(part) === Object.prototype ? Object.values(part) : [];
  // The getter of a default would run the application's function.
  const fields = Object.keys(def).flatMap((key) => (key === 'defaultValue' ? [] : [def[key]]));
  if (def.typeName === 'ZodObject') return [def.shape(), ...fields];
  return [entersLazy ? _zod?.innerType : Object.getOwnPropertyDescriptor(_zod ?? {}, 'innerType')?.value, ...fields];
}

/**
 * Returns the schemas, checks and collections in a schema of Zod, and whether these are all. Only `entersLazy` calls the function of a
 * `lazy` of Zod 4, which may name a schema that does not exist yet.
 */
export function zodPartsOf(schema: object, entersLazy: boolean): { parts: Part[]; isWhole: boolean } {
  const depths = new Map<Part, number>([[schema, 0]]);
  for (const [part, depth] of depths) {
    if (depth === depthMax || depths.size >= partsMax) return { parts: [...depths.keys()], isWhole: false };
    for (const inner of innerOf(part, entersLazy))
      if (typeof inner === 'object' && inner !== null && !depths.has(inner)) depths.set(inner, depth + 1);
  }
  return { parts: [...depths.keys()], isWhole: true };
}

/** The copies of a schema share its functions, so a wrapper may be there already. */
function replace(owner: Part | undefined, name: string, wrapperOf: (original: Step) => Step): void {
  const original = owner?.[name];
  if (typeof original !== 'function' || wrappers.has(original)) return;
  const wrapper = wrapperOf(original);
  wrappers.add(wrapper);
  Reflect.set(owner as Part, name, wrapper);
}

const reporting =
  (onResult: (result: unknown) => void) =>
  (original: Step): Step =>
    function (this: unknown, first, second) {
      const result = original.call(this, first, second);
      onResult(result);
      return result;
    };

function handle(result: unknown): void {
  if (!(result instanceof Promise)) return;
  count += 1;
  result.catch(ignore);
}

/**
 * Zod 4 derives promises of its own, and drops them if the next field or check throws. So that error becomes a rejection too. All parts of a
 * run get the same context, and all checks of a part the same payload.
 */
function rejecting(original: Step): Step {
  return function (this: unknown, payload, context) {
    const shared = context ?? payload;
    // The code of `z.compile` calls the application's functions directly, and drops their promises.
    const step = (context?.isUncompiled && original.__originalRun) || original;
    let result: unknown;
    try {
      if (deferred.has(payload)) throw deferred.get(payload);
      result = step.call(this, payload, context);
    } catch (error) {
      if (context?.async === false || !withPromise.has(shared)) throw error;
      result = Promise.reject(error as Error);
    }
    if (result instanceof Promise) withPromise.add(shared);
    handle(result);
    return result;
  };
}

/** Likewise, the error of a condition `when` becomes that of its check. */
function deferring(original: Step): Step {
  return (payload) => {
    try {
      return original(payload);
    } catch (error) {
      if (!withPromise.has(payload)) throw error;
      return deferred.set(payload, error);
    }
  };
}

function hasOwnCode({ _def, _zod }: Part): boolean {
  const { check, effect, fn, getter, transform } = _zod?.def ?? _def ?? {};
  return check === 'custom' || (effect ?? fn ?? getter ?? transform) !== undefined;
}

function watchPart(part: Part): void {
  const { _def: old, _zod: internals } = part;
  const def = internals?.def ?? old;
  if (def === undefined) return;
  if (internals === undefined) replace(part, '_parse', reporting(handle));
  for (const name of ['run', 'check']) replace(internals, name, rejecting);
  for (const name of ['refinement', 'transform']) replace(def.effect ?? def, name, reporting(handle));
  if (def.check === 'custom') replace(def, 'when', deferring);
  replace(
    def,
    'getter',
    reporting((inner) => watchZodPromises(inner as object)),
  );
}

/** Marks each promise that a part of this schema returns as handled. The results and errors of the schema stay as they are. */
export function watchZodPromises(schema: object): void {
  if (examined.has(schema)) return;
  examined.add(schema);
  const { parts } = zodPartsOf(schema, false);
  // Without a function of the application, there is no promise.
  if (parts.some(hasOwnCode)) for (const part of parts) watchPart(part);
}
