interface Runtime {
  readonly process?: {
    readonly pid?: number;
    getBuiltinModule?(id: 'node:os'): { hostname(): string } | undefined;
  };
}

/**
 * Returns `HOST:PID`, or `undefined` if the runtime does not provide them. It avoids importing `node:os`, because this package also runs in
 * browsers.
 */
export function defaultLabel(): string | undefined {
  const { process } = globalThis as Runtime;
  try {
    const host = process?.getBuiltinModule?.('node:os')?.hostname();
    return host === undefined ? undefined : `${host.replace(/[^ -~]/g, '?').slice(0, 100)}:${process?.pid}`;
  } catch {
    // A sandbox may refuse the name of the host.
    return undefined;
  }
}
