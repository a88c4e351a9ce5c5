import type { NodeId, Sender, Versions } from '../../contracts/index.ts';
import { UpgradeError } from '../../contracts/index.ts';
import type { NodeParts } from '../runtime/node-parts.ts';

/**
 * The application versions that the members have declared in the format exchange. The version in a frame is only that of its sender. A declared
 * version also covers the member's standby processes, and stays known while the member is down.
 */
interface Declarations {
  declaredVersionOf(member: NodeId): number | undefined;
  doubt(member: NodeId): void;
}

/** Learns from each frame which version of the application its sender runs. Refuses entries that a member's code might not handle. */
export class MemberVersions implements Versions {
  readonly #parts: NodeParts;
  readonly #declarations: () => Declarations;
  /** The version that each entry type requires. */
  readonly #needed: ReadonlyMap<string, number | undefined>;
  readonly #heard = new Map<NodeId, number>();
  #askedAt = Number.NEGATIVE_INFINITY;
  #used = 1;

  constructor(parts: NodeParts, declarations: () => Declarations) {
    this.#declarations = declarations;
    this.#parts = parts;
    this.#needed = new Map(Object.entries(parts.options.entryVersions));
  }

  get own(): number {
    return this.#parts.options.version;
  }

  get lowest(): number | undefined {
    const versions = [...this.members.values()].map((version) => version ?? 0);
    const lowest = Math.min(...versions);
    return versions.length === 0 || lowest === 0 ? undefined : lowest;
  }

  get members(): ReadonlyMap<NodeId, number | undefined> {
    const started = this.#parts.view.founding === undefined ? [] : this.started;
    return new Map(started.map((id) => [id, id === this.#parts.view.self.id ? this.own : this.#heard.get(id)]));
  }

  /**
   * The members that have started at least once. Only their versions count, because a member that has never started must not
   * block new types of entries (H32).
   */
  get started(): readonly NodeId[] {
    const { founding, settings, window } = this.#parts.view;
    // Until this node knows the log, it cannot tell which members have never started. So all members from its options count.
    if (founding === undefined) return settings.initial.members.map(({ id }) => id);
    return window.members.map(({ id }) => id).filter((id) => window.incarnationOf(id) !== undefined);
  }

  /** Records the version that a member's frame carries. */
  note({ cluster, id, version }: Sender): void {
    if (version === undefined || this.#heard.get(id) === version) return;
    const { audience, clusterId } = this.#parts.view;
    const isMember = (node: NodeId): boolean => audience.some((member) => member.id === node);
    if (cluster !== clusterId || !isMember(id)) return;
    for (const node of this.#heard.keys()) if (!isMember(node)) this.#heard.delete(node);
    this.#heard.set(id, version);
  }

  /**
   * The highest application version that any applied entry requires. Entry types up to this version are no longer refused. A member with older code
   * already cannot apply the log, and a member that is down must not block types that are in use.
   */
  get used(): number {
    return this.#used;
  }

  /** Records that a restored snapshot contains entries requiring `version`. */
  restored(version = 1): void {
    this.#used = Math.max(this.#used, version);
  }

  /** Records that an entry of this type has been applied. */
  applied(type: string): void {
    const version = this.#needed.get(type);
    if (version !== undefined && version > this.#used) this.#used = version;
  }

  /** Throws an `UpgradeError` if a member is known to run code that is too old for entries of this type. */
  check(type: unknown): void {
    const refusal = this.refusalOf(type);
    if (refusal?.isRetryable === false) throw refusal;
  }

  /** Returns an error if entries of this type must not be appended yet, because the code of a member may be too old for them. */
  refusalOf(type: unknown): UpgradeError | undefined {
    const version = this.#needed.get(type as string);
    if (version === undefined || version <= this.#used) return undefined;
    const older = [...this.members]
      .map(([id, heard]) => [id, this.#declarations().declaredVersionOf(id) ?? heard] as const)
      .filter(([, runs]) => runs === undefined || runs < version);
    if (older.length === 0) return undefined;
    this.probe(older.map(([id]) => id));
    return this.withStandbys(new UpgradeError(type as string, version, new Map(older)), 'version');
  }

  /** Adds the names of the standbys that are too old to the message of an `UpgradeError`. */
  withStandbys(refusal: UpgradeError, format: string): UpgradeError {
    const older = this.#parts.options.standbys.all.filter((standby) => standby.reads(format) < refusal.version);
    const names = older.map(({ name }) => name).join(', ');
    if (names !== '') refusal.message += `. Reload the older code that could host this member: ${names}`;
    return refusal;
  }

  /** Prompts these members to answer, because the frames that carried their versions may have been lost. */
  probe(members: readonly NodeId[]): void {
    const now = this.#parts.clock.now();
    if (now < this.#askedAt + this.#parts.view.settings.tuning.retransmitMs) return;
    this.#askedAt = now;
    for (const node of members) {
      this.#declarations().doubt(node);
      this.#parts.feed({ type: 'probe', node });
    }
  }
}
