/** The exit codes of the program. The README documents them. */
export const exitCodes = {
  failed: 1,
  usage: 2,
  unavailable: 3,
  denied: 4,
  notFound: 5,
  refused: 6,
  unknownOutcome: 7,
  damaged: 8,
} as const;

/** The options of a `CommandError`. */
export interface CommandErrorOptions {
  readonly cause?: unknown;
  /** @defaultValue 1 */
  readonly exitCode?: number;
  /** The code of the library or of the endpoint, for `--json`. */
  readonly code?: string | undefined;
  /** True if standard output already has the result, so that `--json` adds no error to it. */
  readonly isPrinted?: boolean;
}

/** A command cannot continue. The message says why, and what to do. */
export class CommandError extends Error {
  readonly exitCode: number;
  readonly code: string | undefined;
  readonly isPrinted: boolean;

  constructor(
    message: string,
    { exitCode = exitCodes.failed, code, isPrinted = false, ...rest }: CommandErrorOptions = {},
  ) {
    super(message, rest);
    this.name = 'CommandError';
    this.exitCode = exitCode;
    this.code = code;
    this.isPrinted = isPrinted;
  }
}

/** The command line is invalid. */
export class UsageError extends CommandError {
  constructor(message: string, options?: { readonly cause?: unknown }) {
    super(message, { ...options, exitCode: exitCodes.usage });
  }
}

const exitCodesByCode: ReadonlyMap<string, number> = new Map([
  ['PAXAKOS_INVALID', exitCodes.usage],
  ['PAXAKOS_SNAPSHOT', exitCodes.damaged],
  ['PAXAKOS_STORAGE_CORRUPT', exitCodes.damaged],
  ['ENOENT', exitCodes.notFound],
]);

/** Converts an error of the library or of a system call. Throws any other error, which is a bug. */
export function commandErrorOf(cause: unknown): CommandError {
  if (cause instanceof CommandError) return cause;
  if (!(cause instanceof Error && 'code' in cause && typeof cause.code === 'string')) throw cause;
  const { code, message } = cause;
  if (!code.startsWith('PAXAKOS_') && !('syscall' in cause)) throw cause;
  return new CommandError(message, { cause, code, exitCode: exitCodesByCode.get(code) ?? exitCodes.failed });
}
