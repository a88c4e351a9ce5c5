/** The part of `AsyncLocalStorage` that this package uses. */
export interface AsyncContext<Store> {
  getStore(): Store | undefined;
  run<Result>(store: Store, fn: () => Result): Result;
}

/** The async context in which this object was created. */
export interface AsyncScope {
  runInAsyncScope<Result>(fn: () => Result): Result;
}

interface AsyncHooks {
  readonly AsyncLocalStorage: new <Store>() => AsyncContext<Store>;
  readonly AsyncResource: new (type: string) => AsyncScope;
}

interface Runtime {
  readonly process?: { getBuiltinModule?(id: 'node:async_hooks'): AsyncHooks | undefined };
}

/** Returns `node:async_hooks`, or `undefined` if the runtime lacks it. The module is not imported, because this package also runs in browsers. */
export function loadAsyncHooks(): AsyncHooks | undefined {
  return (globalThis as Runtime).process?.getBuiltinModule?.('node:async_hooks');
}
