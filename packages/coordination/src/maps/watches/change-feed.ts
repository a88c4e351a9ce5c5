import type { DecorationHost } from '@paxakos/core/contracts';
import { combinedState } from '../../state/combined/coordinated.ts';
import { type KeySelection, SelectionIndex } from '../../state/entries/key-selection.ts';
import type { MapChange } from '../../state/entries/map-entry.ts';
import type { MapTable } from '../../state/table/map-table.ts';
import type { WatchReceiver } from '../map-store.ts';

interface Subscription {
  readonly selection: KeySelection;
  readonly receiver: Omit<WatchReceiver, 'begin'>;
  /** The receiver has all changes up to this version, and also those up to the version of the feed. */
  after: number;
}

/** Passes each change of a member's maps to the watches that select it. The other watches cost nothing. */
export class ChangeFeed {
  /** Called after the receivers have got these changes. */
  onChanges: ((changes: readonly MapChange[]) => void) | undefined;
  readonly #node: DecorationHost['node'];
  readonly #all = new Set<Subscription>();
  readonly #index = new SelectionIndex<Subscription>();
  #version = 0;
  #unlisten: (() => void) | undefined;

  constructor({ node, onEvent }: DecorationHost) {
    this.#node = node;
    for (const type of ['install', 'outdated'] as const) onEvent(type, () => this.#look());
  }

  /** The version up to which the receivers have got all changes. */
  get version(): number {
    return this.#version;
  }

  /** Passes on the changes after the version of `table`, and after `after`. Returns a function that ends this. */
  subscribe(table: MapTable, selection: KeySelection, after: number, receiver: Subscription['receiver']): () => void {
    this.#advance(table);
    const subscription = { selection, receiver, after };
    const remove = this.#index.add(selection, subscription);
    this.#all.add(subscription);
    // A node without watches pays nothing for each entry.
    this.#unlisten ??= this.#node.on('apply', ({ entry }) => entry?.type.startsWith('map/') && this.#look());
    return () => {
      remove();
      if (!this.#all.delete(subscription) || this.#all.size > 0) return;
      this.#unlisten?.();
      this.#unlisten = undefined;
    };
  }

  #look(): void {
    if (this.#all.size === 0) return;
    this.#node
      .read((state) => this.#advance(combinedState(state).maps), { consistency: 'stale' })
      .catch((error: unknown) => {
        // The node has no state. Unless it is outdated, the watches wait until a snapshot is installed.
        if (this.#node.status === 'outdated') for (const { receiver } of this.#all) receiver.fail(error);
      });
  }

  #advance(table: MapTable): void {
    const from = this.#version;
    this.#version = table.version;
    if (this.#all.size === 0 || from === table.version) return;
    const complete = table.changesAfter(from);
    // Only a snapshot can skip changes, or replace a discarded state with an older one.
    if (complete === undefined || table.version < from)
      for (const subscription of this.#all) {
        subscription.after = Math.max(subscription.after, from);
        const refusal = table.refusalOf(subscription.selection, subscription.after);
        if (refusal !== undefined) subscription.receiver.fail(refusal);
      }
    const changes = complete ?? table.rememberedAfter(from);
    for (const change of changes)
      this.#index.forEachOf(change, ({ after, receiver }) => change.version > after && receiver.add(change));
    this.onChanges?.(changes);
  }
}
