import { isPaxakosError } from '@paxakos/core/contracts';
import { whenAborted } from '@paxakos/core/plugin-kit';
import { endOfCall } from '../../shared/end-of-call.ts';
import { interruptible } from '../../shared/interruptible.ts';
import type { KeyRange } from '../../state/entries/key-selection.ts';
import { isInSpan, type KeySpan, spanOf, spanRead } from '../../state/entries/key-span.ts';
import type { MapChange, MapItem } from '../../state/entries/map-entry.ts';
import type { MapStore, WatchReceiver } from '../map-store.ts';

const isSame = (one: readonly MapItem[], other: readonly MapItem[]): boolean =>
  one.length === other.length && one.every(({ version }, at) => version === other[at]?.version);

/**
 * Notes whether a change has outdated the list that `watchEntries` has last read. It keeps no change, only a version, so a slow reader costs no
 * memory.
 */
class ListChanges implements WatchReceiver {
  /** The keys on which the list depends. During a read, these are all keys of the range. */
  span: KeySpan;
  /** The version of the last change in the span. */
  version = 0;
  failure: { readonly error: unknown } | undefined;
  wake: (() => void) | undefined;

  constructor(span: KeySpan) {
    this.span = span;
  }

  begin(changes: readonly MapChange[]): void {
    for (const change of changes) this.add(change);
  }

  add({ key, version }: MapChange): void {
    if (!isInSpan(key, this.span)) return;
    this.version = version;
    this.wake?.();
  }

  fail(error: unknown): void {
    this.failure ??= { error };
    this.wake?.();
  }
}

/**
 * Yields the items of a range, and again whenever they change. A change only triggers a new read of the whole range. So a list never contains half
 * a transaction, and a slow reader gets the latest items.
 */
export function watchRange<List>(
  store: MapStore,
  range: KeyRange,
  read: (items: readonly MapItem[]) => Promise<List>,
  given: AbortSignal | undefined,
): AsyncIterableIterator<List> {
  const ending = new AbortController();
  const { signal } = ending;
  const signals = [given, endOfCall(store)];
  async function* lists(): AsyncGenerator<List, void, void> {
    const unwatchers = signals.map((each) => whenAborted(each, () => ending.abort()));
    if (signals.some((each) => each?.aborted)) ending.abort();
    const shown: { items?: readonly MapItem[] } = {};
    try {
      while (!signal.aborted) for await (const items of follow(store, range, signal, shown)) yield await read(items);
    } catch (error) {
      if (!signal.aborted) throw error;
    } finally {
      ending.abort();
      for (const unwatch of unwatchers) unwatch();
    }
  }
  return interruptible(lists(), () => ending.abort());
}

/** Yields the range and its updates. Returns if the member's history no longer reaches back to the last list, and the caller then starts over. */
async function* follow(
  store: MapStore,
  range: KeyRange,
  signal: AbortSignal,
  shown: { items?: readonly MapItem[] },
): AsyncGenerator<readonly MapItem[], void, void> {
  let { version, items } = await store.watchedRange(range, undefined, signal);
  const changes = new ListChanges(spanOf(range));
  const unfollow = store.follow({ map: range.map, key: range.prefix, isPrefix: true }, version, changes);
  // Unsubscribe on abort, because the reader may never resume this generator.
  const unwatch = whenAborted(signal, () => {
    unfollow();
    changes.wake?.();
  });
  try {
    while (!signal.aborted) {
      changes.span = spanRead(range, items);
      if (shown.items === undefined || !isSame(shown.items, items)) {
        shown.items = items;
        yield items;
      }
      while (changes.version <= version && changes.failure === undefined && !signal.aborted)
        await new Promise<void>((resolve) => {
          changes.wake = resolve;
        });
      if (signal.aborted || isPaxakosError(changes.failure?.error, 'PAXAKOS_MAP_COMPACTED')) return;
      if (changes.failure !== undefined) throw changes.failure.error;
      changes.span = spanOf(range);
      ({ version, items } = await store.watchedRange(range, changes.version, signal));
    }
  } finally {
    unwatch();
    unfollow();
  }
}
