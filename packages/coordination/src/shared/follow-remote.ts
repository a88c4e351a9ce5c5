import { whenAborted } from '@paxakos/core/plugin-kit';
import { interruptible } from './interruptible.ts';

/**
 * Yields the items to which `fetch` resolves, and calls `fetch` again when the reader has taken them. Ends when one of `signals` is
 * aborted. Throws the errors of `fetch`.
 */
export function followRemote<Item>(
  fetch: (signal: AbortSignal) => Promise<readonly Item[]>,
  signals: readonly (AbortSignal | undefined)[],
): AsyncIterableIterator<Item> {
  const end = new AbortController();
  const follow = async function* (): AsyncGenerator<Item, void, void> {
    if (signals.some((signal) => signal?.aborted)) return;
    const unwatchers = signals.map((signal) => whenAborted(signal, () => end.abort(null)));
    try {
      while (!end.signal.aborted) for (const item of await fetch(end.signal)) if (!end.signal.aborted) yield item;
    } catch (error) {
      if (!end.signal.aborted) throw error;
    } finally {
      for (const unwatch of unwatchers) unwatch();
    }
  };
  return interruptible(follow(), () => end.abort(null));
}
