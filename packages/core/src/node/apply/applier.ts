import type {
  AnyLogEntry,
  AppendEffect,
  ApplyContext,
  Clock,
  Proposal,
  RoundNum,
  StateFactory,
} from '../../contracts/index.ts';
import { DisorientedError, InvalidError, isPaxakosError, OutdatedError } from '../../contracts/index.ts';
import { typeBytesOf, typeOf } from '../../formats/entry.ts';
import type { EntryCodec } from '../../formats/entry-codec.ts';
import { type AnyState, FrozenState } from '../../formats/frozen-state.ts';
import { OutcomeSlot } from '../../internal/index.ts';
import { realTime } from '../../platform/real-time.ts';
import { Fifo } from '../../protocol/collections/fifo.ts';
import { NumberMap } from '../../protocol/collections/number-map.ts';
import type { StateReport } from '../../protocol/index.ts';
import type { CheckParts } from '../../values/check-maps-encoded.ts';
import { copyForCaller } from '../../values/value-copy.ts';
import type { Appends } from '../append/appends.ts';
import type { MemberVersions } from '../members/member-versions.ts';
import { isThenable } from '../runtime/call-hook.ts';
import { checkedConcurrency, checkedMembers } from '../runtime/checked-members.ts';
import type { EventHub } from '../runtime/event-hub.ts';
import { EntryTypes } from './entry-types.ts';
import { HandlerFault } from './handler-fault.ts';
import { type SessionFilter, SkippedEntry } from './session-filter.ts';
import { SessionTable } from './session-table.ts';

/** The limits of one slice: a number of entries, and a time in milliseconds. Other work runs between slices. */
const sliceEntries = 1_024;
const sliceMs = 4;

/** The dependencies of an applier. */
export interface ApplierParts {
  readonly clock: Clock;
  readonly entryCodec: EntryCodec;
  /** The factory of the state. If it is set, `freeze` refuses to take a snapshot that would lose the maps of the state. */
  readonly factory?: StateFactory<AnyState>;
  readonly hub: EventHub<AnyLogEntry>;
  readonly sessions: SessionFilter;
  readonly versions: Pick<MemberVersions, 'applied' | 'restored' | 'used'>;
  appends(): Pick<Appends, 'watching' | 'watcherOf'>;
  /**
   * Called after entries have been applied, up to the round `through`. `unknownType` is the type of the next entry if the state does not handle that
   * type. No further entry is applied in that case.
   */
  onApplied(through: RoundNum, reports: readonly StateReport[], unknownType: string | undefined): void;
  /** Called if the state threw or an entry could not be decoded. The caller must then discard the state. */
  onFault(error: unknown, entryType: string): void;
  onHookError(hook: string, error: unknown): void;
}

/** Applies committed entries to the state, in round order (rule P12). It works in slices, so that votes are not delayed. */
export class Applier {
  readonly #parts: ApplierParts;
  readonly #slots = new NumberMap<OutcomeSlot>();
  readonly #queue = new Fifo<Proposal>();
  #due = false;
  #isBetweenSlices = false;
  #cancelSlice = (): void => {};
  #change: unknown;
  /** The members and the window size that the state has set while applying the current entry. */
  #report: Partial<StateReport> | undefined;
  #round: RoundNum = 0;
  #running = false;
  /** The type of the next entry if the state does not handle that type. */
  #unknownType: string | undefined;
  /** The entry types that the most recent state handles. */
  #types: EntryTypes | undefined;
  /**
   * The state that was frozen for a snapshot, while it may still share objects with the live state. An entry could change these objects, so no entry
   * is applied until `detach` reports that nothing is shared any more.
   */
  #frozen: FrozenState | undefined;
  readonly #checkParts: CheckParts;
  #checkedVersion: number | undefined;
  /** The time that applying entries has taken so far, in milliseconds. */
  workMs = 0;
  state: AnyState | undefined;
  /** Set if there is no state because an entry could not be applied. */
  fault: HandlerFault | undefined;
  /** Applies one entry to the state. `EarlyMembers` replaces this function. */
  applyTo = (state: AnyState, entry: never, context: ApplyContext<never>): unknown => state.apply(entry, context);

  constructor(parts: ApplierParts) {
    this.#parts = parts;
    this.#checkParts = { codec: parts.entryCodec.application, factory: parts.factory };
  }

  /** The last round applied. */
  get round(): RoundNum {
    return this.#round;
  }

  /** Tracks the highest version of the application that any applied entry requires. */
  get versions(): ApplierParts['versions'] {
    return this.#parts.versions;
  }

  get sessions(): SessionFilter {
    return this.#parts.sessions;
  }

  get running(): boolean {
    return this.#running;
  }

  /** True if the applier has paused for a turn of the event loop, and an append is waiting for the outcome of the next entry. */
  get hasAwaitedSlice(): boolean {
    return this.#isBetweenSlices && this.#slots.get(this.#round + 1) !== undefined;
  }

  /** Installs a state that contains all rounds up to `round`. Drops the entries that are waiting to be applied. */
  install(state: AnyState, round: RoundNum, sessions?: Iterable<Uint8Array>): void {
    this.sessions.table = new SessionTable(sessions);
    this.#types = new EntryTypes(state);
    this.state = state;
    this.fault = undefined;
    this.#cancelTrial();
    this.#frozen = undefined;
    this.#unknownType = undefined;
    this.#round = round;
    this.#queue.clear();
  }

  /** Returns the current state in frozen form, which later entries do not affect. Throws a `SnapshotError` if it cannot be frozen. */
  freeze(state: AnyState): FrozenState {
    // Reuses the last frozen state if it is still being detached: no entry has been applied since, so it is current. Entries wait for each detaching,
    // so with a new frozen state for each caller, frequent calls could delay them for ever.
    if (this.#frozen?.isDetached === false) return this.#frozen.share();
    // Another version of the state has another `thaw`, which no trial has tried.
    const version = this.#parts.factory?.versionOf?.(state);
    if (version !== this.#checkedVersion) [this.#checkedVersion, this.#checkParts.verdict] = [version, undefined];
    const frozen = new FrozenState(state, this.#checkParts);
    this.#frozen = frozen.isDetached ? undefined : frozen;
    return frozen;
  }

  /** Keeps the trial of a snapshot from thawing a state that is no longer the current one. */
  #cancelTrial(): void {
    if (this.#frozen !== undefined) this.#frozen.maps.isDecoding = false;
  }

  /** Throws an `UnknownEntryError` if the state does not handle entries of this type. */
  checkType(type: unknown): void {
    this.#types?.check(type);
  }

  /** Returns the error for calls that need a current state; `undefined` if the state has handled every entry so far. */
  outdatedError(effect: AppendEffect): OutdatedError | undefined {
    return this.#unknownType === undefined ? undefined : new OutdatedError(effect, this.#round + 1, this.#unknownType);
  }

  /** Discards the state. Rejects all awaited outcomes with `error`. */
  drop(error: unknown): void {
    this.state = undefined;
    this.#cancelTrial();
    this.#frozen = undefined;
    this.sessions.table = new SessionTable();
    this.#unknownType = undefined;
    this.#queue.clear();
    this.#cancelSlice();
    this.#due = this.#isBetweenSlices = false;
    for (const slot of this.#slots.values()) slot.fail(error);
    this.#slots.clear();
  }

  /** Returns the commit of a round. It gets the outcome once the round is applied, or an error if the round can no longer be applied. */
  commitOf(round: RoundNum): OutcomeSlot {
    const slot = this.#slots.get(round) ?? new OutcomeSlot(round);
    const outdated = this.outdatedError('unknown');
    if (this.state === undefined || round <= this.#round)
      slot.fail(this.fault?.errorOf('unknown') ?? new DisorientedError('unknown', this.state !== undefined));
    else if (outdated !== undefined) slot.fail(outdated);
    else this.#slots.set(round, slot);
    return slot;
  }

  /** Rejects the pending outcomes of all rounds up to `round`, which this state will not apply. */
  skipThrough(round: RoundNum, error: unknown): void {
    for (const slot of this.#slots.values()) {
      if (slot.round > round) continue;
      this.#slots.take(slot.round);
      slot.fail(error);
    }
  }

  /** Rejects the pending outcomes of the rounds whose entries have not arrived, because no further entry will. */
  failUnlearned(error: unknown): void {
    const last = this.#queue.at(this.#queue.size - 1)?.round ?? this.#round;
    for (const slot of this.#slots.values()) if (slot.round > last) slot.fail(error);
  }

  push(proposals: readonly Proposal[]): void {
    if (this.state === undefined || this.#unknownType !== undefined) return;
    for (const proposal of proposals) this.#queue.push(proposal);
    if (this.#due) return;
    this.#due = true;
    realTime.queueMicrotask(() => this.#slice());
  }

  /** Applies all waiting entries synchronously. Called while the log is replayed, and before the final snapshot. */
  drain(): void {
    while (this.state !== undefined && this.#queue.size > 0) {
      // This loop cannot await the trial of a snapshot.
      this.#cancelTrial();
      this.#apply(sliceEntries);
    }
  }

  #slice(): void {
    this.#due = this.#isBetweenSlices = false;
    if (this.state === undefined) return;
    this.#apply(sliceEntries);
    if (this.#queue.size === 0 || this.#due) return;
    this.#due = this.#isBetweenSlices = true;
    // The trial of a snapshot advances without this loop, which must not keep the processor busy meanwhile.
    this.#cancelSlice = this.#parts.clock.after(this.#frozen?.maps.isDecoding ? 1 : 0, () => this.#slice());
  }

  #apply(count: number): void {
    const { clock } = this.#parts;
    const begunAt = clock.now();
    let now = begunAt;
    const reports: StateReport[] = [];
    const before = this.#round;
    const wasOutdated = this.#unknownType !== undefined;
    this.#running = true;
    for (let left = count; left > 0 && this.#queue.size > 0; left -= 1) {
      if (this.#frozen?.detach() === false) break;
      this.#frozen = undefined;
      const proposal = this.#queue.first as Proposal;
      this.#queue.shift();
      if (proposal.round <= this.#round) continue;
      if (!this.#applyOne(proposal, reports)) break;
      // Reading the clock costs as much as a small entry, so it is read less often once the entries have proved to be quick.
      const done = count - left + 1;
      if (done < 64 || done % 8 === 0) now = clock.now();
      if (now >= begunAt + sliceMs) break;
    }
    this.workMs += now - begunAt;
    this.#running = false;
    const unknownType = wasOutdated ? undefined : this.#unknownType;
    if (this.#round > before || unknownType !== undefined) this.#parts.onApplied(this.#round, reports, unknownType);
  }

  readonly #context: { -readonly [Name in keyof ApplyContext]: ApplyContext[Name] } = {
    round: 0,
    change: (change) => {
      this.#change = change;
    },
    setMembers: (members) => this.#set('context.setMembers', (name) => ({ members: checkedMembers(name, members) })),
    setConcurrency: (rounds) =>
      this.#set('context.setConcurrency', (name) => ({ concurrency: checkedConcurrency(name, rounds) })),
  };

  /**
   * Sets the members or the window size. An invalid value is reported and ignored, on every node alike. If this function threw instead,
   * every node would lose its state.
   */
  #set(name: string, check: (name: string) => Partial<StateReport>): void {
    try {
      this.#report = { ...this.#report, ...check(name) };
    } catch (error) {
      this.#parts.onHookError(name, error);
    }
  }

  #applyOne(proposal: Proposal, reports: StateReport[]): boolean {
    const { entryCodec, hub, sessions } = this.#parts;
    const { state } = this;
    const { round } = proposal;
    let entry: AnyLogEntry | undefined;
    let id: string | undefined;
    let outcome: unknown;
    this.#change = undefined;
    this.#report = undefined;
    if (state === undefined) return false;
    const ticket = sessions.check(proposal.entry, round);
    if (proposal.entry.kind === 'application' && !(ticket instanceof SkippedEntry)) {
      try {
        const type = typeOf(proposal.entry);
        this.checkType(type);
        entry = entryCodec.decode(proposal.entry, type, true);
        id = entry.id;
        this.#context.round = round;
        outcome = synchronous(this.applyTo(state, entry as never, this.#context));
      } catch (error) {
        if (isPaxakosError(error, 'PAXAKOS_UNKNOWN_ENTRY')) this.#stopAt(typeOf(proposal.entry));
        else this.#failAt(proposal, error);
        return false;
      }
      if (ticket !== undefined) sessions.applied(ticket, round, outcome);
      this.#parts.versions.applied(entry.type);
      if (this.#report !== undefined) reports.push({ ...(this.#report as Partial<StateReport>), round });
    }
    this.#round = round;
    const slot = this.#slots.take(round);
    // Passes the outcome to the append that waits for this round. Only if there is none, looks an append up by the entry's id, because that lookup
    // could find a later append with the same id.
    if (slot !== undefined) slot.fill(ticket instanceof SkippedEntry ? ticket : copyForCaller(outcome));
    else if (this.#parts.appends().watching.size > 0) this.#find(proposal, id, outcome);
    if (hub.wants('apply')) hub.emit({ type: 'apply', round, entry, outcome, change: this.#change });
    return this.state !== undefined;
  }

  /** Completes the waiting append of an entry that another node has proposed. */
  #find({ entry, round }: Proposal, applicationId: string | undefined, outcome: unknown): void {
    const id = entry.kind === 'members' ? new TextDecoder().decode(entry.id) : applicationId;
    const call = id === undefined ? undefined : this.#parts.appends().watcherOf(id, entry);
    if (call === undefined) return;
    const commit = new OutcomeSlot(round);
    commit.fill(copyForCaller(outcome));
    call.found(commit);
  }

  #failAt({ round, entry }: Proposal, error: unknown): void {
    const type = new TextDecoder().decode(typeBytesOf(entry));
    this.fault = new HandlerFault(round, type, error);
    this.skipThrough(Number.POSITIVE_INFINITY, this.fault.errorOf('unknown'));
    this.#parts.onFault(error, type);
  }

  /** Stops before an entry that the state does not handle. The storage keeps this entry and all later ones. */
  #stopAt(type: string): void {
    this.#unknownType = type;
    this.#queue.clear();
    for (const slot of this.#slots.values()) slot.fail(this.outdatedError('unknown'));
    this.#slots.clear();
  }
}

/** Throws if the outcome is a promise, because a promise would settle at a different moment on each node. */
function synchronous(outcome: unknown): unknown {
  if (!isThenable(outcome)) return outcome;
  outcome.then(undefined, () => {});
  throw new InvalidError('state.apply()', outcome, 'return the outcome itself, not a promise');
}
