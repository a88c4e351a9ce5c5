import { type AppendError, isPaxakosError } from '../contracts/index.ts';

/** Returns true if an error has an `effect`. Also recognises errors from another copy of core. */
export function isAppendError(error: unknown): error is AppendError {
  return isPaxakosError(error) && 'effect' in error;
}
