import { bytesOf, entryChangesMax } from '../../state/entries/change-history.ts';
import { idOf, type KeyAddress, type KeyRange } from '../../state/entries/key-selection.ts';
import { isInSpan, spanRead } from '../../state/entries/key-span.ts';
import type { CallCondition, CallOperation, MapItem, Transaction } from '../../state/entries/map-entry.ts';
import type { PendingCondition } from '../calls/call-links.ts';
import { batchBytesMax } from '../calls/change-writer.ts';
import type { ItemSource, Read } from '../map-store.ts';

/** What one attempt at a transaction reads. */
export interface DraftView {
  /**
   * Returns the item of a key. It may be the uncommitted change of an earlier transaction in the same attempt. Its version is then a placeholder,
   * which is valid only in a condition.
   */
  get(map: string, key: string): (MapItem & CallOperation) | undefined;
  /**
   * Returns the committed item, for a caller that needs its real version. If the key has an uncommitted change, the attempt waits for that change.
   */
  committed(map: string, key: string): MapItem | undefined;
  /**
   * Returns the items of a range. If an earlier transaction has an uncommitted change in the range, this transaction must wait for its commit,
   * because a condition on a range can name only real versions.
   */
  range(range: KeyRange): readonly MapItem[];
  /** Returns a value without adding a condition on it. It needs no permission to read the key. */
  peek(map: string, key: string): Uint8Array | undefined;
}

/** The changes of one attempt, if it has any, and its result if they commit. */
export interface Draft<Result> {
  readonly transaction: Transaction | Promise<Transaction> | undefined;
  readonly result: Result;
}

/** A draft, or the error that its function has thrown. */
export type Attempt = Draft<unknown> | { readonly transaction: undefined; readonly error: unknown };

interface Drafter {
  draft(view: DraftView): Attempt;
  /** The keys that its last attempt has read. */
  reads: readonly Read[];
}

/** The maps at one moment, with the changes of the transactions that have run over this view so far. */
export class SharedView implements DraftView {
  readonly #table: ItemSource;
  readonly #pending = new Map<string, CallOperation>();
  #changes = 0;
  #bytes = 0;
  /**
   * For the transaction whose function is running: its reads, whether it has seen an uncommitted change, and whether it must wait for that change
   * to commit.
   */
  #reads: Read[] = [];
  #hasSeenPending = false;
  #mustWait = false;

  constructor(table: ItemSource) {
    this.#table = table;
  }

  /** True if the pending changes fill one entry. */
  get isFull(): boolean {
    return this.#changes >= entryChangesMax || this.#bytes >= batchBytesMax;
  }

  get(map: string, key: string): (MapItem & CallOperation) | undefined {
    // Read the table even if the key has a pending change, so that `authorize` sees the read.
    const item = this.#read(map, key);
    const change = this.#pendingAt({ map, key });
    if (change === undefined) return item;
    this.#hasSeenPending = true;
    return change.value && ({ version: 1, ...change } as MapItem);
  }

  committed(map: string, key: string): MapItem | undefined {
    if (this.#pendingAt({ map, key }) !== undefined) this.#hasSeenPending = this.#mustWait = true;
    return this.#read(map, key);
  }

  range(range: KeyRange): readonly MapItem[] {
    const items = this.#readRange(range);
    const span = spanRead(range, items);
    for (const { map, key } of this.#pending.values())
      if (map === range.map && isInSpan(key, span)) this.#hasSeenPending = this.#mustWait = true;
    return items;
  }

  peek(map: string, key: string): Uint8Array | undefined {
    const item = this.#read(map, key, true);
    return (this.#pendingAt({ map, key }) ?? item)?.value;
  }

  /** Runs the next transaction. Returns `undefined` if it has to wait for the result of the earlier ones. */
  attempt(drafter: Drafter): Attempt | undefined {
    drafter.reads = this.#reads = [];
    this.#hasSeenPending = this.#mustWait = false;
    const attempt = drafter.draft(this);
    const { transaction } = attempt;
    if (transaction !== undefined && !(transaction instanceof Promise) && !this.#mustWait)
      return { transaction: this.#add(transaction), result: attempt.result };
    if (!this.#hasSeenPending) return attempt;
    // This transaction has read uncommitted changes, and sends no commit now whose conditions would validate those reads (H110). Run its function
    // again on the committed state. If it changes nothing there, it can count as having run before all the other transactions. Otherwise, it must
    // wait.
    const get = (map: string, key: string): MapItem | undefined => this.#read(map, key);
    const first = drafter.draft({
      get,
      committed: get,
      range: (range) => this.#readRange(range),
      peek: (map, key) => this.#read(map, key, true)?.value,
    });
    return first.transaction === undefined ? first : undefined;
  }

  #add({ conditions, operations }: Transaction): Transaction {
    const all = this.#hasSeenPending ? conditions.map((condition) => this.#conditionFor(condition)) : conditions;
    for (const operation of operations) {
      this.#pending.set(idOf(operation), operation);
      this.#bytes += bytesOf(operation);
    }
    this.#changes += operations.length;
    return { conditions: all, operations };
  }

  #conditionFor(condition: CallCondition): PendingCondition {
    const { map, key, version } = condition;
    const change = condition.range === undefined ? this.#pendingAt(condition) : undefined;
    return change === undefined ? condition : { map, key, version, change };
  }

  #pendingAt(address: KeyAddress): CallOperation | undefined {
    return this.#pending.size === 0 ? undefined : this.#pending.get(idOf(address));
  }

  #readRange(range: KeyRange): readonly MapItem[] {
    this.#reads.push({ map: range.map, key: range.prefix, range });
    return [...this.#table.range(range)];
  }

  #read(map: string, key: string, isPeek = false): MapItem | undefined {
    this.#reads.push({ map, key });
    return this.#table.get(map, key, isPeek);
  }
}
