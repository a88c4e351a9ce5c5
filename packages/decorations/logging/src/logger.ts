import { InvalidError } from '@paxakos/core/contracts';
import { isError } from '@paxakos/core/internal';

/** Logs one line. `fields` contains `node` and `code`, and sometimes `peer` or `err`. */
export type LogMethod = (fields: object, message: string) => void;

/** A logger with the shape of pino. */
export interface Logger {
  readonly error: LogMethod;
  readonly warn: LogMethod;
  readonly info?: LogMethod;
  readonly debug?: LogMethod;
}

/** A logger of pino, winston or NestJS, or `console`. With `true` or `undefined`, warnings and errors go to standard error. */
export type LoggerOption = Logger | boolean | undefined;

type Level = keyof Logger;
type Fields = { readonly node: string; readonly err?: unknown; readonly details?: () => string };
type Console = Readonly<Record<Level, (format: string, line: string) => void>>;
type Winston = Partial<Record<Level, (info: object) => unknown>>;
type Nest = Partial<Record<Level | 'log', (line: string) => unknown>>;

const allLevels: readonly Level[] = ['error', 'warn', 'info', 'debug'];
const silent: Logger = { error: () => {}, warn: () => {} };

/** Returns the logger that an option stands for. Throws an `InvalidError` if the option is no logger. */
export function loggerOf(option: LoggerOption): Logger {
  if (option === false) return silent;
  // The global is read for each line, because test runners replace it.
  if (option === undefined || option === true) return overConsole(() => console, ['error', 'warn']);
  if (typeof option?.error !== 'function' || typeof option.warn !== 'function')
    throw new InvalidError('logger', option, 'pass a logger such as pino(), console, or false');
  if ('table' in option && 'group' in option)
    return overConsole(() => option as unknown as Console, ['error', 'warn', 'info']);
  if ('log' in option && 'transports' in option && 'exceptions' in option)
    return overWinston(option as unknown as Winston);
  if ('log' in option && 'verbose' in option && !('info' in option)) return overNest(option as unknown as Nest);
  return option;
}

function over(levels: readonly Level[], write: (level: Level, fields: Fields, message: string) => unknown): Logger {
  const methods = levels.map((level) => [level, (fields: Fields, message: string) => write(level, fields, message)]);
  return Object.fromEntries(methods) as Logger;
}

/**
 * Formats a line for a logger that takes no fields. If a job has thrown `err`, the text includes its stack and causes, which would otherwise be lost.
 */
const plainTextOf = ({ node, details }: Fields, message: string): string => `[${node}] ${message}${details?.() ?? ''}`;

/** Adapts a console to `Logger`. Each line is passed as the argument of `%s`, because a console would interpret a % in its first argument. */
const overConsole = (consoleOf: () => Console, levels: readonly Level[]): Logger =>
  over(levels, (level, fields, message) =>
    consoleOf()[level]('%s', `paxakos ${level} ${plainTextOf(fields, message)}`),
  );

/**
 * Adapts a winston logger to `Logger`. Passes the fields and the message as one object, because with two arguments winston drops the fields if the
 * message has a %. Adds the error's stack as a field, because winston's JSON omits a nested error.
 */
const overWinston = (logger: Winston): Logger =>
  over(allLevels, (level, fields, message) =>
    logger[level]?.({ ...fields, message, ...(isError(fields.err) && { stack: fields.err.stack }) }),
  );

/** Adapts a NestJS logger to `Logger`. Passes only the text, because NestJS treats a further argument as a context, or as another message. */
const overNest = (logger: Nest): Logger =>
  over(allLevels, (level, fields, message) => logger[level === 'info' ? 'log' : level]?.(plainTextOf(fields, message)));
