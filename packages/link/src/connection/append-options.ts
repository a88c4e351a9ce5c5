import { InvalidError } from '@paxakos/core/contracts';
import { checkNames } from '@paxakos/core/plugin-kit';

/** The options of the `append` of a client or a replica. */
export interface ClientAppendOptions {
  /** Aborts the append. If the entry has already been sent, it may still take effect. */
  readonly signal?: AbortSignal;
  /**
   * If `false`, the append waits for no earlier append of this process, and no later one waits for it. Use it for independent appends, such
   * as those of the requests of a web server.
   * @defaultValue `true`
   */
  readonly ordered?: boolean;
}

/** Throws an `InvalidError` if an option of an append is unknown or invalid. Applications do not need this function. */
export function checkAppendOptions(options: { readonly signal?: unknown; readonly ordered?: unknown }): void {
  checkNames('append', options, ['signal', 'ordered']);
  const { ordered, signal } = options;
  checkedSignal(signal);
  if (ordered !== undefined && typeof ordered !== 'boolean')
    throw new InvalidError('ordered', ordered, 'pass true or false');
}

export function checkedSignal(signal: unknown): AbortSignal | undefined {
  if (signal === undefined || signal instanceof AbortSignal) return signal;
  throw new InvalidError('signal', signal, 'pass an AbortSignal');
}
