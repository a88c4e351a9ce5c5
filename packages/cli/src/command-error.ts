import { thrownText } from '@paxakos/core/internal';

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

/** The `code` of an error that has no more specific one. */
const codesByExitCode: Readonly<Record<number, string>> = {
  [exitCodes.usage]: 'USAGE',
  [exitCodes.unavailable]: 'UNAVAILABLE',
  [exitCodes.denied]: 'DENIED',
  [exitCodes.notFound]: 'NOT_FOUND',
  [exitCodes.refused]: 'REFUSED',
  [exitCodes.unknownOutcome]: 'UNKNOWN_OUTCOME',
  [exitCodes.damaged]: 'DAMAGED',
};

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
  readonly code: string;
  readonly isPrinted: boolean;

  constructor(
    message: string,
    { exitCode = exitCodes.failed, code, isPrinted = false, ...rest }: CommandErrorOptions = {},
  ) {
    super(message, rest);
    this.name = 'CommandError';
    this.exitCode = exitCode;
    this.code = code ?? codesByExitCode[exitCode] ?? 'FAILED';
    this.isPrinted = isPrinted;
  }
}

/** The command line is invalid. */
export class UsageError extends CommandError {
  constructor(message: string, options?: { readonly cause?: unknown }) {
    super(message, { ...options, exitCode: exitCodes.usage });
  }
}

/** Returns the error for a failed write. It names the target, which the system's error does not. */
export function writeError(target: string, cause: unknown): CommandError {
  const { code, message } = cause as NodeJS.ErrnoException;
  const remedy = ['ENOSPC', 'EDQUOT', 'EFBIG'].includes(code ?? '') ? 'more free space' : 'write access';
  return new CommandError(`writing ${target} has failed (${message}): choose a place with ${remedy}`, { cause, code });
}

const exitCodesByCode: ReadonlyMap<string, number> = new Map([
  ['PAXAKOS_INVALID', exitCodes.usage],
  ['PAXAKOS_SNAPSHOT', exitCodes.damaged],
  ['PAXAKOS_STORAGE_CORRUPT', exitCodes.damaged],
  ['ENOENT', exitCodes.notFound],
]);

const pathProblems: Readonly<Record<string, string>> = {
  ENOENT: 'does not exist (ENOENT): check the path',
  ENOTDIR: 'is a file, or lies below one (ENOTDIR): name a directory',
  EACCES: 'is closed to this user (EACCES): check its permissions',
};

/** Converts an error of the library or of a system call. Any other error is a bug. */
export function commandErrorOf(cause: unknown): CommandError {
  if (cause instanceof CommandError) return cause;
  const { code, message = '', path, syscall } = Object(cause) as Partial<NodeJS.ErrnoException>;
  if (typeof code !== 'string' || (!code.startsWith('PAXAKOS_') && syscall === undefined))
    return new CommandError(thrownText(cause), { cause, code: 'INTERNAL' });
  const problem = pathProblems[code];
  const text = path === undefined || problem === undefined ? message : `${path} ${problem}`;
  return new CommandError(text, { cause, code, exitCode: exitCodesByCode.get(code) ?? exitCodes.failed });
}
