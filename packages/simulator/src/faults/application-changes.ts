import type { AnyLogEntry, NodeId } from '@paxakos/core/contracts';
import type { World } from '../cluster/world.ts';
import type { Changes } from '../options/changes.ts';

/**
 * Changes the cluster through entries of the application. Each method returns false if the change does not begin.
 *
 * An application passes its own list to `setMembers`. So each of its changes also removes the members that only the operator has added.
 */
export class ApplicationChanges {
  readonly #world: World;
  readonly #changes: Partial<Changes>;
  /** The nodes that are certain to be on the application's list. */
  readonly #listed: Set<NodeId>;

  constructor(world: World, changes: Partial<Changes>) {
    this.#world = world;
    this.#changes = changes;
    this.#listed = new Set(world.plan.founders);
  }

  setWindow(concurrency: number): boolean {
    return this.#append((id) => this.#changes.window?.(id, concurrency));
  }

  admit(node: NodeId): boolean {
    if (!this.#world.incarnations.beginAdmission(node)) return false;
    return this.#setMembers(
      this.#unlisted.filter((id) => id !== node),
      (id) => this.#changes.admit?.(id, node),
      () => this.#listed.add(node),
    );
  }

  dismiss(node: NodeId): boolean {
    const isBegun = this.#setMembers(
      [node, ...this.#unlisted],
      (id) => this.#changes.dismiss?.(id, node),
      () => this.#listed.delete(node),
    );
    // Take the node off the list at once, and not only on success: even if the append fails, its entry may still be committed.
    if (isBegun) this.#listed.delete(node);
    return isBegun;
  }

  get #unlisted(): readonly NodeId[] {
    return this.#world.hosts.map(({ id }) => id).filter((id) => !this.#listed.has(id));
  }

  /** Appends an entry that may remove the nodes in `leaving`, unless the other members could not continue without them. */
  #setMembers(leaving: readonly NodeId[], entryOf: EntryOf, onCommitted: () => void): boolean {
    const end = this.#world.incarnations.beginRemoval(leaving);
    if (end === undefined) return false;
    const isBegun = this.#append(entryOf, () => {
      end();
      onCommitted();
    });
    if (!isBegun) end();
    return isBegun;
  }

  /** Appends an entry, unless the application has no such entry or no node is running. */
  #append(entryOf: EntryOf, onCommitted = (): void => {}): boolean {
    const entry = entryOf(this.#world.nextId());
    if (entry === undefined || !this.#world.hosts.some(({ node }) => node !== undefined)) return false;
    void this.#world.clients.appendAnywhere(entry).then((isCommitted) => {
      if (isCommitted) onCommitted();
    });
    return true;
  }
}

type EntryOf = (id: string) => AnyLogEntry | undefined;
