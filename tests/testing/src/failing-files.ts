/** A call to the `FileSystem` of storage-fs, to one of its open files, or to its lock. */
export interface FileSystemCall {
  readonly name: string;
  readonly path: string;
  /** True for a write or sync of a file of the log that has its final name. Only such a failure leaves bytes of the log in doubt. */
  readonly writesLog: boolean;
}

type Method = (...given: unknown[]) => Promise<object | undefined>;

/** The methods that return no promise, and `release`, which the tests of the real lock cover. */
const untouched = ['uniqueId', 'atEndOfTurn', 'after', 'release'];

/**
 * Wraps a `FileSystem` of storage-fs. A call fails without an effect if `codeFor` returns an error code. As on Linux, a failed `close` closes its
 * file nevertheless. Each `checkIfDue` of the lock is due.
 */
export function failingFiles<Files extends object>(
  files: Files,
  codeFor: (call: FileSystemCall) => string | undefined,
): Files {
  const wrapped = <Target extends object>(target: Target, opened?: string, isDraft = () => false): Target =>
    new Proxy(target, {
      get(_, name: string) {
        const value: unknown = Reflect.get(target, name);
        if (typeof value !== 'function') return value;
        const method = value.bind(target) as Method;
        if (untouched.includes(name)) return method;
        return async (...given: unknown[]) => {
          const path = opened ?? String(given[0]);
          const writesLog = ['write', 'sync'].includes(name) && path.includes('.seg') && !isDraft();
          const code = codeFor({ name, path, writesLog });
          const result = code === undefined || name === 'close' ? await method(...given) : undefined;
          if (code !== undefined) throw Object.assign(new Error(`${code}: ${name} ${path}`), { code });
          if (name === 'rename') drafts.delete(path);
          if (name === 'open' && path.endsWith('.tmp')) drafts.add(path);
          return name === 'open' || name === 'lock' ? wrapped(result as object, path, () => drafts.has(path)) : result;
        };
      },
    });
  const drafts = new Set<string>();
  return wrapped(files);
}
