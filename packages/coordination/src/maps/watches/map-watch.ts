import { isPaxakosError } from '@paxakos/core/contracts';
import { whenAborted } from '@paxakos/core/plugin-kit';
import { MapCompactedError } from '@paxakos/errors';
import { endOfCall } from '../../shared/end-of-call.ts';
import { interruptible } from '../../shared/interruptible.ts';
import { bytesOf, changeBytesMax, changesMax } from '../../state/entries/change-history.ts';
import type { KeySelection } from '../../state/entries/key-selection.ts';
import type { MapChange, MapItem } from '../../state/entries/map-entry.ts';
import type { KeyChange, WatchOptions } from '../calls/cluster-map.ts';
import type { MapFormat } from '../calls/map-format.ts';
import type { MapStore, WatchReceiver, WatchStart } from '../map-store.ts';

/** One watch of a map. From its creation on, it buffers the selected changes until the reader takes them from `changes`. */
export class MapWatch<Value> implements WatchReceiver {
  readonly changes: AsyncIterableIterator<KeyChange<Value>>;
  readonly #store: MapStore;
  readonly #format: MapFormat<Value>;
  readonly #selection: KeySelection;
  readonly #onReset: WatchOptions<Value>['onReset'];
  readonly #unwatchers: readonly (() => void)[];
  #start: WatchStart = 'latest';
  #unfollow: (() => void) | undefined;
  /** The items or changes with which the watch begins, until the reader takes them. */
  #first: readonly MapChange[] | undefined;
  #unread: MapChange[] = [];
  #unreadBytes = 0;
  #failure: { readonly error: unknown } | undefined;
  /** Exists while the reader waits for a change. */
  #wake: (() => void) | undefined;
  #isOver = false;

  constructor(store: MapStore, format: MapFormat<Value>, selection: KeySelection, options: WatchOptions<Value>) {
    const { after, onReset } = options;
    const signals = [options.signal, endOfCall(store)];
    this.#store = store;
    this.#format = format;
    this.#selection = selection;
    this.#onReset = onReset;
    this.#unwatchers = signals.map((signal) => whenAborted(signal, () => this.#end()));
    this.changes = interruptible(this.#read(), () => this.#end());
    if (signals.some((signal) => signal?.aborted)) this.#end();
    else this.#follow(after ?? 'latest');
  }

  begin(changes: readonly MapChange[]): void {
    this.#first = changes;
    this.#wake?.();
  }

  add(change: MapChange): void {
    if (this.#failure !== undefined) return;
    this.#unread.push(change);
    this.#unreadBytes += bytesOf(change);
    // Skip the buffer limit while the reader is waiting. Such a reader is not slow, however many changes arrive before it wakes up.
    if (this.#wake !== undefined) return this.#wake();
    if (this.#unread.length <= changesMax && this.#unreadBytes <= changeBytesMax) return;
    const [{ version }] = this.#take() as [MapChange];
    this.fail(new MapCompactedError(this.#selection.map, version - 1));
  }

  fail(error: unknown): void {
    this.#failure ??= { error };
    this.#unfollow?.();
    // Remove the listener for the stop signal, which would keep a failed, unread watch in memory until the process stops.
    if (this.#onReset === undefined) this.#unwatchers[1]?.();
    this.#wake?.();
  }

  #follow(start: WatchStart): void {
    this.#start = start;
    this.#failure = undefined;
    this.#unfollow = this.#store.follow(this.#selection, start, this);
  }

  #take(): readonly MapChange[] {
    const changes = this.#unread;
    this.#unread = [];
    this.#unreadBytes = 0;
    return changes;
  }

  #end(): void {
    this.#isOver = true;
    this.#unfollow?.();
    for (const unwatch of this.#unwatchers) unwatch();
    this.#wake?.();
  }

  async *#read(): AsyncGenerator<KeyChange<Value>, void, void> {
    try {
      while (!this.#isOver) {
        const first = this.#first;
        this.#first = undefined;
        if (first !== undefined && this.#start === 'latest' && this.#onReset !== undefined)
          await this.#onReset(await this.#format.readAll(first as readonly MapItem[]));
        else if (first !== undefined || this.#unread.length > 0) {
          for (const change of first ?? this.#take()) if (!this.#isOver) yield this.#format.read(change);
        } else if (this.#failure === undefined) {
          await new Promise<void>((resolve) => {
            this.#wake = resolve;
          });
          this.#wake = undefined;
        } else if (this.#onReset !== undefined && isPaxakosError(this.#failure.error, 'PAXAKOS_MAP_COMPACTED'))
          this.#follow('latest');
        else throw this.#failure.error;
      }
    } finally {
      this.#end();
    }
  }
}
