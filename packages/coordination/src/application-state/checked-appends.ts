import {
  AbortedError,
  type AnyLogEntry,
  type AppendFunction,
  type AppendOptions,
  type Commit,
  InvalidError,
  isPaxakosError,
  showText,
  UnknownEntryError,
} from '@paxakos/core/contracts';
import { type InternalHost, KeptPlace, usesSendQueue } from '@paxakos/core/internal';
import { unlessAborted } from '@paxakos/core/plugin-kit';
import type { EntryDescription } from '@paxakos/link';
import { CheckQueue } from '@paxakos/requests';
import { andThen } from '../shared/and-then.ts';
import { CombinedState } from '../state/combined/combined-state.ts';
import { isSkipped, versionKey } from '../state/combined/versioned-state.ts';
import { droppedBy, droppedFields, tooNewFor } from './fields/dropped-fields.ts';
import { PeerFields } from './fields/peer-fields.ts';
import type { MemberVersion } from './member-version.ts';
import { overtaken } from './versions/switch-route.ts';
import type { VersionSwitch } from './versions/version-switch.ts';

/**
 * Validates each entry of the application with the schema of the version in force. If a version switch commits before the entry, the state skips
 * the entry, and this class validates it with the new version and appends it again.
 */
export class CheckedAppends {
  /**
   * For each entry of a client: the client's version, and the fields that its own schema drops. The key is the request's signal, because that
   * object passes through all layers.
   */
  readonly descriptions: WeakMap<AbortSignal, EntryDescription | undefined> = new WeakMap();
  /** False while the flag `schemas` is off. */
  usesSchemas = false;
  readonly #host: InternalHost;
  readonly #versions: readonly MemberVersion[];
  readonly #newest: MemberVersion;
  readonly #switch: VersionSwitch | undefined;
  readonly #peers: PeerFields;
  readonly #queue: CheckQueue;
  readonly #library = new CombinedState(undefined);

  constructor(host: InternalHost, versions: readonly MemberVersion[], versionSwitch: VersionSwitch | undefined) {
    this.#host = host;
    this.#versions = versions;
    this.#newest = versions.at(-1) as MemberVersion;
    this.#switch = versionSwitch;
    this.#queue = new CheckQueue(host);
    this.#peers = new PeerFields(host, versions);
  }

  /** Returns true if entries of this type must be checked before they are appended: the type has a schema, or it belongs to a state with versions. */
  #checks(type: string): boolean {
    return (
      this.#newest.checks.has(type) ||
      (this.#switch !== undefined && typeof type === 'string' && !this.#library.coordinates(type))
    );
  }

  /** Returns true if an entry of this type needs no check, and cannot overtake an entry of the application that waits for one. */
  skips(type: string): boolean {
    return !this.#checks(type) && (this.#queue.isIdle || this.#library.coordinates(type));
  }

  over(next: AppendFunction): AppendFunction {
    return (entry, options) => {
      if (!this.#checks(entry?.type)) return this.#queue.runUnchecked(options, () => next(entry, options));
      if (entry.type === versionKey)
        throw new InvalidError(
          'entry.type',
          entry.type,
          'only the leader appends it; set version and previous instead',
        );
      if (this.#switch === undefined || !usesSendQueue(options)) return this.#append(entry, options, next);
      // Keep this append's position in the send order, so that later appends wait if it has to be validated and sent again.
      const place = new KeptPlace();
      return this.#append(entry, place.options(options), next).finally(() => place.release());
    };
  }

  get #inForce(): MemberVersion {
    return (this.#switch?.state?.inForce ?? this.#versions[0]) as MemberVersion;
  }

  #append(entry: AnyLogEntry, options: AppendOptions, next: AppendFunction): Promise<Commit<unknown>> {
    let version = this.#inForce;
    let isChecking = false;
    const check = (): AnyLogEntry | Promise<AnyLogEntry> => {
      isChecking = true;
      version = this.#inForce;
      return this.#checked(version, entry, options.signal && this.descriptions.get(options.signal));
    };
    return this.#queue.run({
      options,
      value: andThen(() => this.#switch?.startupWait(true), check),
      awaited: () =>
        isChecking ? `the schema of type ${showText(entry.type)}` : 'this member to learn which version is in force',
      pass: (kept) => {
        if (this.#switch === undefined) return next(kept, options);
        const isStamped = this.#switch.state?.needsStamp(kept.type) === true;
        const appending = next(isStamped ? ({ ...kept, [versionKey]: version.version } as AnyLogEntry) : kept, options);
        // An entry that is marked with the newest version cannot be skipped, because no switch can follow that version. So its outcome need not be
        // awaited, unless it has the caller's session ticket, which may belong to an earlier copy that was skipped.
        if (isStamped && version === this.#newest && options.session === undefined) return appending;
        const again = (): Promise<Commit<unknown>> => this.#append(entry, options, next);
        return this.#followed(appending, { type: kept.type, version, isStamped, again }, options);
      },
    });
  }

  /**
   * Resolves to the commit once it is certain that the state has not skipped the entry. If a version switch has overtaken the entry, validates and
   * appends it again where that is possible.
   */
  async #followed(
    appending: Promise<Commit<unknown>>,
    sent: { type: string; version: MemberVersion; isStamped: boolean; again(): Promise<Commit<unknown>> },
    options: AppendOptions,
  ): Promise<Commit<unknown>> {
    const { session, signal } = options;
    const { type, version, isStamped } = sent;
    const isOvertaken = (): boolean =>
      this.#inForce !== version || (!isStamped && this.#switch?.state?.needsStamp(type) === true);
    let commit: Commit<unknown>;
    try {
      commit = await appending;
    } catch (error) {
      const isRefused = isPaxakosError(error, 'PAXAKOS_UPGRADE') && error.members.size === 0;
      if (!isRefused || (error.effect !== 'none' && session === undefined)) throw error;
      // The leader has applied a switch that this member has not. Catch up, and then validate the entry again.
      await this.#host.node.read(() => {}, { consistency: 'linearizable', ...(signal && { signal }) }).catch(() => {});
      if (!isOvertaken()) throw error;
      return await sent.again().catch((later: unknown) => Promise.reject(error.effect === 'none' ? later : error));
    }
    if (!isStamped && this.#versions.length === 1 && !isOvertaken()) return commit;
    const aborted = (reason: unknown): Error => new AbortedError('unknown', reason);
    const outcome = await unlessAborted(commit.applied(), signal, aborted).catch((error: unknown) => {
      // The outcome is lost. But if no switch has happened since the validation, the entry cannot have been skipped, so ignore the error.
      const isPassed = this.#switch?.state !== undefined && this.#host.node.round >= commit.round;
      if (!isPassed || isOvertaken()) throw error;
    });
    if (!isSkipped(outcome)) return commit;
    // With the caller's own session, the skipped entry has consumed the ticket, so it cannot be sent again.
    if (session !== undefined || !isOvertaken() || KeptPlace.of(options)?.renumber() === false)
      throw overtaken(type, this.#inForce.version);
    return await sent.again();
  }

  /** Validates an entry, and returns the form to append. `description` is absent if the caller uses this member's definition, or has none. */
  #checked(
    inForce: MemberVersion,
    entry: AnyLogEntry,
    description: EntryDescription | undefined,
  ): AnyLogEntry | Promise<AnyLogEntry> {
    const { type } = entry;
    const newest = this.#newest;
    const tooNew = (field?: string): Error => tooNewFor(this.#host.node.id, inForce.version, type, field);
    if (inForce.types?.includes(type) === false && this.#versions.length > 1)
      throw newest.types?.includes(type) === false ? new UnknownEntryError(type, inForce.types) : tooNew();
    const check = this.usesSchemas ? inForce.checks.get(type) : undefined;
    if (check === undefined) return entry;
    const isPending = inForce !== newest && newest.types?.includes(type) !== false;
    const byNewest = (): ReturnType<typeof droppedBy> =>
      isPending ? droppedBy(newest.checks.get(type), entry) : undefined;
    const accept = (kept: AnyLogEntry): AnyLogEntry | Promise<AnyLogEntry> => {
      const dropped = droppedFields(entry, kept);
      // If the caller has an older version, accept any dropped field, because the newer schema drops or renames such fields on purpose.
      const isOlder = description !== undefined && description.version < inForce.version;
      return andThen(
        () => (dropped.length === 0 || isOlder ? dropped : (description?.droppedFields ?? byNewest())),
        (allowed = dropped) => {
          const field = dropped.find((path) => !allowed.includes(path));
          if (field !== undefined) throw tooNew(field);
          return this.#peers.admit(inForce, entry, dropped)?.then(() => kept) ?? kept;
        },
      );
    };
    const refuse = (error: unknown): Promise<never> =>
      andThen(byNewest, (dropped) => {
        throw dropped === undefined ? error : tooNew();
      });
    return andThen(() => check(entry), accept, refuse);
  }
}
