import type { DecorationHost } from '@paxakos/core/contracts';
import { combinedState } from '../../state/combined/coordinated.ts';
import { detachedChange } from '../../state/entries/change-history.ts';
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

/** Passes each change of a member's maps to the watches that select it. An index finds these watches, so a change costs no time for the others. */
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

  /**
   * From now on, passes each selected change to `receiver` if its version is greater than both `table.version` and `after`. Returns a function that
   * unsubscribes.
   */
  subscribe(table: MapTable, selection: KeySelection, after: number, receiver: Subscription['receiver']): () => void {
    this.advance(table);
    const subscription = { selection, receiver, after };
    const remove = this.#index.add(selection, subscription);
    this.#all.add(subscription);
    // Listen for applied entries only while there are watches, so that a node without watches does no work here.
    this.#unlisten ??= this.#node.on('apply', ({ entry }) => entry?.type.startsWith('map/') && this.#look());
    return () => {
      remove();
      if (!this.#all.delete(subscription) || this.#all.size > 0) return;
      this.#unlisten?.();
      this.#unlisten = undefined;
    };
  }

  get watchedMaps(): readonly string[] {
    return this.#index.maps;
  }

  isWatched(map: string): boolean {
    return this.#index.hasMap(map);
  }

  #look(): void {
    if (this.#all.size === 0) return;
    this.#node
      .read((state) => this.advance(combinedState(state).maps), { consistency: 'stale' })
      .catch((error: unknown) => {
        // The node has no state. Unless it is outdated, the watches wait until a snapshot is installed.
        if (this.#node.status === 'outdated') for (const { receiver } of this.#all) receiver.fail(error);
      });
  }

  /** Passes the changes up to the version of this table to their receivers, unless that has already happened. */
  advance(table: MapTable): void {
    const from = this.#version;
    this.#version = table.version;
    if (this.#all.size === 0 || from === table.version) return;
    const complete = table.changesAfter(from);
    // Changes are missing, or the version has gone back. Only a snapshot causes that. Fail each watch that may have missed one of its changes.
    if (complete === undefined || table.version < from)
      for (const subscription of this.#all) {
        subscription.after = Math.max(subscription.after, from);
        const refusal = table.refusalOf(subscription.selection, subscription.after);
        if (refusal !== undefined) subscription.receiver.fail(refusal);
      }
    const changes = complete ?? table.rememberedAfter(from);
    for (const change of changes) {
      // A receiver may keep the change for longer than the history does.
      let kept: MapChange | undefined;
      this.#index.forEachOf(change, ({ after, receiver }) => {
        kept ??= detachedChange(change);
        if (change.version > after) receiver.add(kept);
      });
    }
    this.onChanges?.(changes);
  }
}
