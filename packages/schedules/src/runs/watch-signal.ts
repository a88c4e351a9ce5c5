// Notices whether a handler uses its signal. A getter on the handler's argument could not tell a use from a copy, such as `{ ...run }`.
// A proxy would not work either, because the platform's calls accept only a real signal.

const used = new WeakSet<AbortSignal>();
/** For each `AbortSignal.prototype`, the derived prototype that records uses of a signal. A test runner may have several, one for each environment. */
const prototypes = new WeakMap<object, object>();

function watchingPrototype(base: AbortSignal): object {
  const noting = (method: 'addEventListener' | 'throwIfAborted'): PropertyDescriptor => ({
    writable: true,
    configurable: true,
    value(this: AbortSignal, ...given: unknown[]): unknown {
      used.add(this);
      return Reflect.apply(base[method], this, given);
    },
  });
  const notingRead = (name: string | symbol): PropertyDescriptor => ({
    configurable: true,
    get(this: AbortSignal): unknown {
      used.add(this);
      return Reflect.get(base, name, this);
    },
    set(this: AbortSignal, value: unknown): void {
      Reflect.set(base, name, value, this);
    },
  });
  // On Node.js 24, `AbortSignal.any` reads no public property of its sources, but asks each one for the symbol that marks the signal of a timeout.
  // Other signals lack that mark, so the question reaches their prototype. The `AbortSignal` of a test runner may lack `timeout`.
  const plain = new AbortController().signal;
  const marks = Object.getOwnPropertySymbols(AbortSignal.timeout?.(0) ?? plain).filter((mark) => !(mark in plain));
  return Object.create(base, {
    addEventListener: noting('addEventListener'),
    throwIfAborted: noting('throwIfAborted'),
    ...Object.fromEntries(['aborted', ...marks].map((name) => [name, notingRead(name)])),
  });
}

/** Begins to record whether any code uses this signal, so that `wasUsed` can tell. */
export function watchSignal(signal: AbortSignal): void {
  const base = Object.getPrototypeOf(signal) as AbortSignal;
  if (!prototypes.has(base)) prototypes.set(base, watchingPrototype(base));
  Reflect.setPrototypeOf(signal, prototypes.get(base) as object);
}

/** Returns true if any code has asked whether the signal is aborted, or has listened to it, as `fetch` does. */
export const wasUsed = (signal: AbortSignal): boolean => used.has(signal);

/** Runs `act` without counting it as a use of the signal. An abort needs this too, because on Deno it reads `aborted`. */
export function unwatched<Result>(signal: AbortSignal, act: () => Result): Result {
  const [hadUse, result] = [used.has(signal), act()];
  if (!hadUse) used.delete(signal);
  return result;
}

export const isAborted = (signal: AbortSignal): boolean => unwatched(signal, () => signal.aborted);
