import { escapeText } from '@paxakos/settings';
import { CommandError } from '../command-error.ts';

/**
 * Converts an error from a system call into a `CommandError` that describes the problem with the data directory. Returns all other
 * errors unchanged.
 */
export function unusableData(data: string, cause: unknown): unknown {
  if (cause instanceof CommandError || typeof (cause as NodeJS.ErrnoException).code !== 'string') return cause;
  const { message } = cause as Error;
  return new CommandError(
    escapeText(
      `--data ${data} cannot be used (${message}): choose a directory that you can create or write to`,
      10_000,
    ),
    { cause },
  );
}
