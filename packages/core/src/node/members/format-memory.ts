import type { NodeId } from '../../contracts/index.ts';
import { jsonCodec } from '../../values/json-codec.ts';
import type { NodeParts } from '../runtime/node-parts.ts';

type FormatVersions = ReadonlyMap<string, number>;

interface FormatsNote {
  readonly version: 1;
  readonly members: readonly (readonly [NodeId, readonly (readonly [string, number])[]])[];
}

const noteName = 'peer-formats';
/**
 * After this node starts, the versions that it has stored for other members are ignored for this many milliseconds. A running member may have been
 * downgraded meanwhile, and gets this time to declare its current versions.
 */
const silenceMs = 1_000;

/**
 * Stores the format versions that the other members have last declared. So after a restart of this node, a member that is
 * down does not block a new format.
 */
export class FormatMemory {
  readonly #parts: NodeParts;
  #members = new Map<NodeId, FormatVersions>();
  #holdsFrom = Number.POSITIVE_INFINITY;

  constructor(parts: NodeParts) {
    this.#parts = parts;
  }

  async load(): Promise<void> {
    const { clock, options } = this.#parts;
    try {
      const bytes = await options.storage.readNote?.(noteName);
      const note = bytes && (jsonCodec.decode(bytes) as FormatsNote);
      if (note?.version !== 1) return;
      this.#members = new Map(note.members.map(([id, versions]) => [id, new Map(versions)]));
      this.#holdsFrom = clock.now() + silenceMs;
    } catch {
      // A damaged note counts as a missing one: each member must answer again.
    }
  }

  /** True while stored versions exist, but do not count yet. */
  get isSuspended(): boolean {
    return Number.isFinite(this.#holdsFrom) && this.#parts.clock.now() < this.#holdsFrom;
  }

  versionsOf(member: NodeId): FormatVersions | undefined {
    return this.#parts.clock.now() < this.#holdsFrom ? undefined : this.#members.get(member);
  }

  /** Records the versions of a member. Writes to the storage only if they have changed. */
  keep(member: NodeId, versions: FormatVersions): void {
    const { options, view } = this.#parts;
    if (String([...versions]) === String([...(this.#members.get(member) ?? [])])) return;
    this.#members.set(member, versions);
    for (const known of this.#members.keys())
      if (!view.audience.some(({ id }) => id === known)) this.#members.delete(known);
    const members = Array.from(this.#members, ([id, each]) => [id, [...each]] as const);
    const note: FormatsNote = { version: 1, members };
    // A failed write of the note is ignored. If the disk is failing, the writes of the log report that.
    options.storage.writeNote?.(noteName, jsonCodec.encode(note)).catch(() => {});
  }
}
