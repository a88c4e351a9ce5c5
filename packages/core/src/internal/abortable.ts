import { AbortedError } from '../contracts/index.ts';
import { unlessAborted } from '../plugin-kit/when-aborted.ts';

/** Settles as `work` does, or rejects with an `AbortedError` of the effect `'none'` when `signal` is aborted. */
export const abortable = <Result>(work: Promise<Result>, signal: AbortSignal | undefined): Promise<Result> =>
  unlessAborted(work, signal, (reason) => new AbortedError('none', reason));
