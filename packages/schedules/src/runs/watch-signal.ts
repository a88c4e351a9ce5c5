// Notices whether a handler uses its signal. A getter on the handler's argument could not tell a use from a copy, such as `{ ...run }`.
// A proxy would not work either, because the platform's calls accept only a real signal.

const used = new WeakSet<AbortSignal>();
/** For each `AbortSignal.prototype`, the derived prototype that records uses of a signal. A test runner may have several, one for each environment. */
const prototypes = new WeakMap<object, object>();

/**
 * Returns the symbols that mark the signal of a timeout. On Node.js 24, `AbortSignal.any` reads no public property of its sources, but it asks each
 * one for this mark. Other signals lack the mark, so that question reaches their prototype.
 */
function timeoutMarks(): readonly symbol[] {
  const plain = new AbortController().signal;
  // The `AbortSignal` of a test runner may lack `timeout`.
  return Object.getOwnPropertySymbols(AbortSignal.timeout?.(0) ?? plain).filter((mark) => !(mark in plain));
}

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
  });
  return Object.create(base, {
    addEventListener: noting('addEventListener'),
    throwIfAborted: noting('throwIfAborted'),
    ...Object.fromEntries(['aborted', ...timeoutMarks()].map((name) => [name, notingRead(name)])),
  });
}

/** Begins to record whether any code uses this signal, so that `wasUsed` can tell. */
export function watchSignal(signal: AbortSignal): void {
  const base = Object.getPrototypeOf(signal) as AbortSignal;
  if (!prototypes.has(base)) prototypes.set(base, watchingPrototype(base));
  Object.setPrototypeOf(signal, prototypes.get(base) as object);
}

/** Returns true if any code has asked whether the signal is aborted, or has listened to it, as `fetch` does. */
export const wasUsed = (signal: AbortSignal): boolean => used.has(signal);

/** Works like `signal.aborted`, but does not count as a use. */
export function isAborted(signal: AbortSignal): boolean {
  const hadUse = used.has(signal);
  const { aborted } = signal;
  if (!hadUse) used.delete(signal);
  return aborted;
}
