import { type DecorationHost, isPaxakosError } from '@paxakos/core/contracts';
import { whenAborted } from '@paxakos/core/plugin-kit';
import type { CombinedState } from './combined-state.ts';
import { combinedState } from './coordinated.ts';
import { interruptible } from './interruptible.ts';

/**
 * Yields the items that `look` returns. Calls `look` initially, and again whenever the state is changed by a snapshot or by an entry whose
 * type begins with `entryPrefix`. Ends when `signal` is aborted or the node stops. Throws the errors of `look`.
 */
export function followState<Item>(
  { node, signal: stopping }: DecorationHost,
  entryPrefix: string,
  look: (state: CombinedState) => readonly Item[],
  signal: AbortSignal | undefined,
): AsyncIterableIterator<Item> {
  let isReturned = false;
  let isSeen = false;
  let wake = (): void => {};
  const onChange = (): void => {
    isSeen = false;
    wake();
  };
  const isOver = (): boolean => isReturned || stopping.aborted || signal?.aborted === true;
  const follow = async function* (): AsyncGenerator<Item, void, void> {
    const ends = [
      node.on('apply', ({ entry }) => entry?.type.startsWith(entryPrefix) && onChange()),
      node.on('install', onChange),
      node.on('outdated', onChange),
      whenAborted(signal, onChange),
      whenAborted(stopping, onChange),
    ];
    try {
      while (!isOver()) {
        if (isSeen) {
          await new Promise<void>((resolve) => {
            wake = resolve;
          });
          continue;
        }
        isSeen = true;
        const items = await node
          .read((state) => look(combinedState(state)), { consistency: 'stale' })
          .catch((error: unknown) => {
            // Without a state, there is nothing to see until a snapshot is installed.
            if (isPaxakosError(error, 'PAXAKOS_DISORIENTED') || isOver()) return [];
            throw error;
          });
        for (const item of items) if (!isOver()) yield item;
      }
    } finally {
      for (const end of ends) end();
    }
  };
  return interruptible(follow(), () => {
    isReturned = true;
    wake();
  });
}
