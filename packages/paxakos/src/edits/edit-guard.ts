import { existsSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import type { AnyLogEntry, AnyState, ApplyContext, Clock, RoundNum, Storage } from '@paxakos/core';
import { isPaxakosError } from '@paxakos/core';
import type { DecorationProblem } from '@paxakos/core/contracts';
import { afterThaw, type InternalHost, isThenable, syncResult } from '@paxakos/core/internal';
import type { ProblemLog } from '@paxakos/logging/internal';
import { cleanSetting } from '@paxakos/settings';
import {
  accepted,
  changedRule,
  consentVariable,
  converted,
  differenceText,
  type EditFinding,
  forgotten,
  lastingTrial,
  lost,
  otherReplay,
  refusal,
  wayBack,
} from './edit-findings.ts';
import { formerStates, keepFormerState } from './former-states.ts';
import { forgottenBy } from './freeze-trial.ts';
import { idleSnapshots } from './idle-snapshots.ts';
import { Journal } from './journal.ts';
import type { JournalHead, Sample } from './journal-format.ts';
import { rehearseLog } from './log-rehearsal.ts';
import { nextMillisecond } from './next-millisecond.ts';
import { type Difference, isRepeatable, rehearseSamples } from './rehearsal.ts';
import { Sampler } from './sampler.ts';
import { attempt, type StateCopies } from './state-copies.ts';
import { type Initials, misreadKind, type ThawChange, thawChange } from './thaw-change.ts';
import { digestOf, idDigestOf, resultDigestOf } from './value-digest.ts';
import { fieldsOf, hasNoLeafOf, kindOf } from './value-leaves.ts';

/**
 * The guard normally stores a snapshot as soon as the log goes quiet. It skips that idle snapshot if the last snapshot, including locks and maps,
 * had more than this many bytes. Regular snapshots continue.
 */
const idleSnapshotBytesMax = 1024 * 1024;

/** The type of the entry that switches the state to a new version. After a switch, the frozen state is inside a wrapper with this key. */
const versionKey = 'paxakos/version';

/** A state that contains the application's one. With maps, it records the jobs that the handlers plan. */
interface Container {
  readonly handlerJobs?: { readonly calls: readonly unknown[] };
  replace(own: AnyState): void;
}

export interface GuardParts {
  readonly copies: StateCopies;
  readonly storage: Storage;
  readonly directory: string;
  readonly clock: Clock;
  readonly log: ProblemLog;
  /** `code` is the digest of the state's code, `first` is a new state from `create`, and `initial` is the frozen form of `first`. */
  readonly code: string;
  readonly first: AnyState | undefined;
  readonly initial: unknown;
  /** The frozen initial state of each version of the member. */
  readonly initials: readonly unknown[];
  /** True if the state comes from `defineMember`. */
  readonly isDefined: boolean;
  /** The round and the size of the snapshot in the storage. Both are 0 if there is no snapshot. */
  readonly stored: { readonly round: RoundNum; readonly bytesLength: number };
}

/**
 * Detects that the application's state code was edited, and now treats the stored data differently (H108). Without this check, a restart
 * would replay the log with the new code, and silently change results that callers have already received.
 *
 * The guard records the outcome of each entry in a `Journal`. If the code has changed at the next start, it replays the recorded entries
 * on a copy of the state (a "trial"), and compares the outcomes. With the same code, it does so only after the node's own replay has met another
 * outcome. It also checks whether `thaw` loses stored values.
 *
 * One guard serves one run of a node. The calls come in this order: `open`; `create` or `thaw`; `apply` for each replayed entry;
 * `install`; `finishReplay`; then `apply` and `stored` while the node runs; and `close`. Invariants: `thaw` gets only states that `freeze` has returned, and
 * a refusal leaves the stored state and the entries as they are.
 */
export class EditGuard {
  readonly #parts: GuardParts;
  readonly #journal: Journal;
  readonly #sampler: Sampler;
  readonly #findings = new Map<EditFinding['kind'], EditFinding>();
  /** True if the previous run in this directory had different code. False if there is no journal to compare with. */
  readonly #isEdited: boolean;
  readonly #formerSamples: readonly Sample[];
  readonly #initials: Initials;
  readonly #loadJournal: () => Journal;
  /** `#initial` is the encoded initial state, or `undefined` if that state is large. `#kind` names its type, such as "a number" or "an array". */
  readonly #initial: Uint8Array | undefined;
  readonly #kind: string;
  #host: InternalHost | undefined;
  #onEntry: ((round: RoundNum) => void) | undefined;
  #snapshotBytes: number;
  #thawChange: ThawChange | undefined;
  /** True if `thaw` has ignored the stored data, and has returned an initial state. */
  #isThawedBlank = false;
  #ruleChange: Difference | undefined;
  #lostFile: string | undefined;
  /** Whether `thaw` works; `undefined` until it is tried. A program that has never needed a snapshot may have only a stub. */
  #canThaw: boolean | undefined;
  #rewound: AnyState | undefined;
  #isNewDirectory = false;
  #hasThrown = false;
  /** The application's state after the most recent entry, and the node's whole state, which may be the same. */
  #state: AnyState | undefined;
  #whole: AnyState | undefined;
  /** True if another outcome calls for a trial, because none has run, and one is possible. */
  #mayTry = false;
  /** The first other outcome of the node's replay, while its trial is due. */
  #mismatch: EditFinding | undefined;
  /** The refusal of an entry that the node has replayed only after its start. */
  #lateRefusal: unknown;

  constructor(parts: GuardParts) {
    const { code, copies, directory, initial, log, stored } = parts;
    const unwritten = 'the outcomes cannot be recorded, so an edit of the state may go unnoticed';
    const onError = (err: unknown): void => void log.limited('warn', unwritten, { code: 'stateEdited', err });
    this.#parts = parts;
    this.#initial = copies.encode(initial);
    this.#kind = kindOf(this.#initial ? attempt(() => copies.recoded(initial)) : initial);
    const initials = copies.encode(parts.initials)?.toBase64();
    const fields = fieldsOf(initial).slice(0, 100);
    const head: JournalHead = { version: 1, code, fields, kind: this.#kind, initials, after: stored.round };
    this.#loadJournal = () => new Journal(directory, head, onError);
    this.#journal = this.#loadJournal();
    const decoded = (text: string | undefined): unknown[] | undefined =>
      attempt(() => copies.decode(Uint8Array.fromBase64(text as string)) as unknown[]);
    this.#initials = {
      former: decoded(this.#journal.former?.initials) ?? [],
      present: decoded(initials) ?? parts.initials,
    };
    this.#formerSamples = [...this.#journal.samples.values()];
    this.#sampler = new Sampler(parts.copies, parts.clock);
    this.#isEdited = this.#journal.former !== undefined && this.#journal.former.code !== code;
    this.#snapshotBytes = stored.bytesLength;
  }

  /** Runs before the node has a state. Rejects if edited code would replay the log differently. */
  async open({ hasBackup, hasPeers }: { readonly hasBackup: boolean; readonly hasPeers: boolean }): Promise<void> {
    // A node that was restored from a backup, and has no snapshot yet, allows no trial: its log does not start from the initial state.
    if (hasBackup && this.#parts.stored.bytesLength === 0) return;
    this.#mayTry = !this.#isEdited;
    if (this.#isEdited) await this.#try(this.#journal, hasPeers ? this.#formerSamples : [], wayBack.replay);
  }

  /** Replays the recorded entries and the samples on copies. `way` is the advice if an entry has another result. */
  async #try(journal: Journal, samples: readonly Sample[], way: string): Promise<void> {
    const { copies, directory, storage, stored } = this.#parts;
    if (journal.outcomes.length + samples.length === 0) return;
    // The trials below apply entries to copies of the state. If the state keeps its data in module variables, a copy could change the real data. To
    // detect that, thaw the initial state before and after the trials, and compare the two results.
    const rewound = (): string | undefined => copies.freeze(this.#rewind() as AnyState)?.join();
    const before = rewound();
    const found = await rehearseLog(copies, storage, journal);
    this.#ruleChange = await rehearseSamples(copies, samples);
    const after = rewound();
    nextMillisecond();
    if (after !== before && after === rewound()) throw lastingTrial(directory, stored.round + 1);
    if (found !== undefined) this.#refuse(found.round, differenceText(found), way, found.cause);
    this.#rewind();
  }

  /** Thaws the initial state, which also resets any data that the state keeps in module variables. */
  #rewind(): AnyState | undefined {
    const initial = this.#initial;
    this.#rewound = initial && attempt(() => this.#parts.copies.thaw(initial));
    this.#canThaw = this.#rewound !== undefined;
    return this.#rewound;
  }

  /**
   * Throws to refuse the start, unless the operator has listed this round in `PAXAKOS_ACCEPT_EDIT`. The variable must name the round, so that it
   * does not also accept later edits if the operator forgets to remove it. It takes a list, because each member may name another round.
   */
  #refuse(round: RoundNum, problem: string, way: string, cause?: unknown): void {
    if (this.#findings.has('accepted')) return;
    const rounds = cleanSetting(process.env[consentVariable] ?? '').split(/\s*,\s*/);
    if (!rounds.includes(String(round))) throw refusal(this.#parts.directory, round, problem, way, cause);
    this.#report(accepted(problem));
  }

  /** Creates the node's state. It must be the last state that `create` or `thaw` returns, because the program may keep a reference to that one. */
  create(): AnyState {
    const { copies, first } = this.#parts;
    // After a handler has thrown, taking a backup replays the log on a new state. Prefer a thawed copy of the initial state for that replay, because
    // all states from `create` may share an object that the entries have already modified.
    if (this.#hasThrown) return this.#rewind() ?? copies.factory.create();
    const state = copies.factory.create();
    // This `create` returns the same object every time, so it resets nothing. If a trial has thawed a fresh copy, use that copy.
    if (first && copies.viewOf(state) === copies.viewOf(first)) return this.#rewound ?? state;
    if (this.#canThaw !== undefined) return state;
    this.#rewind();
    return copies.factory.create();
  }

  /** Thaws the node's state, and records which stored values the application's `thaw` has lost or converted. */
  thaw(frozen: unknown): AnyState {
    const { code, copies, initial } = this.#parts;
    const { former } = this.#journal;
    const isWrapped = versionKey in Object(frozen);
    const unwrapped = (whole: unknown): unknown => (isWrapped ? Object(whole).state : whole);
    const formOf = (state: AnyState): unknown => unwrapped(state.freeze());
    const bytes = copies.encode(frozen);
    const isStarting = this.#host === undefined;
    const result = copies.factory.thaw(frozen);
    if (isThenable(result)) this.#mayTry = false;
    // If the application's `freeze` is asynchronous, skip the checks: they need the frozen state at once, to compare it with the stored one.
    if (isThenable(initial)) return result;
    return afterThaw(result, (thawed) => {
      let state = thawed;
      let stored = unwrapped(frozen);
      this.#canThaw = true;
      this.#thawChange = undefined;
      // A second `thaw` would be slow for a large state, and cannot wait for a promise.
      if (bytes === undefined || isThenable(result)) {
        if (!isStarting || former?.code !== code)
          this.#thawChange = attempt(() => thawChange(stored, formOf(state), this.#initials));
      } else if (!isDeepStrictEqual(copies.freeze(state), bytes)) {
        const twin = attempt(() => copies.recoded(formOf(state)));
        nextMillisecond();
        state = copies.thaw(bytes);
        // Decode again, because `thaw` may have changed its argument.
        stored = unwrapped(copies.decode(bytes));
        this.#thawChange = attempt(() => thawChange(stored, copies.recoded(formOf(state)), this.#initials, twin));
      }
      const form = this.#thawChange && attempt(() => formOf(state));
      // Detect a `thaw` that has ignored the stored data: its result equals the initial state, or has none of the stored values. The second test is
      // needed because an initial state that contains a timestamp never equals an earlier initial state.
      this.#isThawedBlank =
        form !== undefined &&
        (isDeepStrictEqual(copies.encode(form), this.#initial ?? null) || hasNoLeafOf(form, stored));
      // Compare the kind of the stored state (number, array, object) with that of the initial state, but only if an edit may have changed the
      // initial kind, because entries can change the kind legitimately. Skip this after a switch to a new `version` of the member definition,
      // because the initial state then belongs to an earlier version.
      const isOtherKind = former === undefined ? isStarting : former.kind !== this.#kind;
      if (isOtherKind && !isWrapped) this.#thawChange ??= misreadKind(frozen, this.#kind);
      return state;
    });
  }

  /** Applies an application entry to `state`, and records the outcome. `own` is the application's part of `state`, or all of it. */
  apply(state: AnyState, own: AnyState, entry: AnyLogEntry, context: ApplyContext<never>): unknown {
    const { round } = context;
    const { id, type } = entry;
    const complete = this.#sampler.begin(own, entry, round, this.#journal.isInBatch);
    let outcome: unknown;
    try {
      outcome = state.apply(entry as never, context);
    } catch (error) {
      this.#hasThrown = true;
      // A handler has thrown, so the code needs a fix, and cannot stop cleanly before that edit. Drop the samples, which record whole states before
      // and after an entry, so that the fixed code only has to reproduce the recorded outcomes.
      if (!isPaxakosError(error, 'PAXAKOS_UNKNOWN_ENTRY')) this.#journal.dropSamples();
      throw error;
    }
    const digest = resultDigestOf(
      outcome,
      state === own ? undefined : (state as AnyState & Container).handlerJobs?.calls,
    );
    const idDigest = idDigestOf(id);
    const sample = complete?.(digest);
    this.#state = own;
    this.#whole = state;
    if (this.#journal.differs(round, idDigest, digest)) this.#onMismatch(round, type, sample);
    this.#journal.add(round, idDigest, digest, sample);
    if (type === versionKey) this.#journal.dropSamples();
    this.#onEntry?.(round);
    return outcome;
  }

  /**
   * Handles an entry whose outcome is not the recorded one. The log shows only 50 ms late that an entry is committed, so the node may replay its last
   * entries after its start. Nobody must see their results then, so their trial runs at once, and a refusal makes the node discard its state.
   */
  #onMismatch(round: RoundNum, type: string, sample: Sample | undefined): void {
    if (this.#findings.has('accepted') || this.#findings.has('replay')) return;
    if (!this.#mayTry || this.#canThaw === false) return this.#report(otherReplay(round, type));
    this.#mismatch ??= otherReplay(round, type);
    if (this.#host === undefined) return;
    try {
      // A large state has no sample. The next start knows that the entry is committed, and tries it.
      if (sample === undefined || isRepeatable(this.#parts.copies, sample)) {
        const problem = differenceText({ round, type, what: 'returns another outcome or plans other jobs' });
        this.#refuse(round, problem, sample === undefined ? wayBack.untried : wayBack.setting);
      }
    } catch (error) {
      this.#lateRefusal = error;
      // Each replayed entry has cut the later outcomes from the file, but the next start needs them.
      this.#journal.begin();
      throw error;
    }
    this.#endTrial(this.#host, sample?.after);
  }

  /** Reports a mismatch that its trial has let pass. Thaws the node's state once more, because the program may use the one that was thawed last. */
  #endTrial(host: InternalHost, bytes: Uint8Array | undefined): void {
    const { copies } = this.#parts;
    if (!this.#findings.has('accepted')) this.#report(this.#mismatch as EditFinding);
    const copy = bytes && attempt(() => copies.thaw(bytes));
    if (copy === undefined || !isDeepStrictEqual(copies.freezeWhole(copy), bytes)) return;
    const whole = this.#whole as AnyState & Container;
    if (whole !== this.#state || copies.viewOf(whole) !== whole) whole.replace(copies.viewOf(copy));
    // Keep a state that the program has made with `coordinated`, because the maps observe it.
    else if (!('handlerJobs' in whole)) host.replaceState(copy);
  }

  /** Lets a sole voter replay the entries of its last moment, which needs no other member, so that a refusal of them is one of the start. */
  async finishReplay(): Promise<void> {
    const node = this.#host?.node;
    const isSole = node?.members.all.every(({ id, votes }) => (id === node.id) === (votes !== false));
    if (isSole && this.#mayTry && this.#journal.isAhead)
      await node?.read(() => {}, { consistency: 'linearizable' }).catch(() => {});
    if (isSole && this.#lateRefusal !== undefined) throw this.#lateRefusal;
  }

  /**
   * Reports what the checks have found, and starts the journal and the idle snapshots once the node is initialised. It runs after the replay of the
   * log, and before the node changes a file.
   */
  async install(host: InternalHost): Promise<void> {
    const journal = this.#journal;
    this.#isNewDirectory = host.node.clusterId === undefined;
    // Refuse an asynchronous `freeze` only in a new directory. An existing directory must still start, by replaying its log.
    if (this.#isNewDirectory) syncResult('freeze', this.#parts.initial);
    if (this.#isNewDirectory) journal.reset(0);
    if (this.#mismatch !== undefined) {
      const bytes = this.#parts.copies.freezeWhole(this.#state as AnyState);
      // A trial needs a way back to this state. The replay has overwritten the outcomes in memory, but not yet in the file.
      if (bytes !== undefined) await this.#try(this.#loadJournal(), [], wayBack.setting);
      this.#endTrial(host, bytes);
    }
    if (journal.isAhead) this.#sampler.refill();
    const change = this.#ruleChange;
    if (change !== undefined && host.node.members.all.length > 1)
      this.#refuse(change.round, changedRule(change).message, wayBack.rule, change.cause);
    this.#refuseLoss();
    await this.#keepFormerState();
    // After an edit, drop the previous run's samples up to the round of the snapshot. They record how the old code behaved, which may have changed.
    if (this.#isEdited)
      for (const { round } of this.#formerSamples) if (round <= this.#parts.stored.round) journal.samples.delete(round);
    this.#host = host;
    host.problems?.add(() => this.#problem());
    host.onEvent('init', ({ round }) => {
      journal.begin();
      this.#onEntry = idleSnapshots(host, () => this.#wantsSnapshot());
      if (this.#state !== undefined) this.#onEntry(round);
    });
    host.onEvent('install', ({ round }) => {
      journal.reset(round);
      this.#reportThaw(undefined);
    });
  }

  /**
   * Returns true if it is cheap and safe to store a snapshot ahead of the regular ones. It is not safe if a check has found different results:
   * recovery then needs the log, and a snapshot would replace the log.
   */
  #wantsSnapshot(): boolean {
    const isSuspect = this.#findings.has('replay');
    return this.#canThaw === true && this.#sampler.isSmall && this.#snapshotBytes <= idleSnapshotBytesMax && !isSuspect;
  }

  /**
   * Refuses the start if edited code loses a stored value. Unchanged code may have always ignored that value, such as a process id, and must come back
   * after a crash. So it is refused only if it ignores the whole state, because the member would then repeat past decisions.
   */
  #refuseLoss(): void {
    const leaves = this.#thawChange?.lost ?? [];
    const isProven = this.#isEdited || (this.#isThawedBlank && this.#journal.former !== undefined);
    if (leaves.length === 0 || !isProven) return;
    const { message, values } = lost(leaves, this.#fields, undefined);
    this.#refuse(this.#parts.stored.round + 1, `${message} (${values})`, wayBack.thaw);
  }

  /** Backs up the stored snapshot if `thaw` has lost or converted values. */
  async #keepFormerState(): Promise<void> {
    const { directory, storage } = this.#parts;
    const leaves = this.#thawChange?.lost ?? [];
    const snapshot = this.#thawChange && (await storage.openSnapshot());
    const kind = leaves.length > 0 ? 'lost' : 'converted';
    const file = snapshot && (await keepFormerState(directory, kind, snapshot));
    await snapshot?.close();
    const [oldest] = await formerStates(directory, 'lost');
    this.#lostFile = kind === 'lost' ? file : oldest;
    if (kind !== 'lost' && this.#lostFile !== undefined) this.#report(lost([], [], this.#lostFile));
    this.#reportThaw(file, oldest);
  }

  get #fields(): readonly string[] {
    return [...(this.#journal.former?.fields ?? []), ...fieldsOf(this.#parts.initial)];
  }

  #reportThaw(file: string | undefined, oldest?: string): void {
    const leaves = this.#thawChange?.lost;
    this.#thawChange = undefined;
    if (leaves !== undefined)
      this.#report(leaves.length > 0 ? lost(leaves, this.#fields, file, oldest) : converted(file));
  }

  #report(finding: EditFinding): void {
    const { kind, message, remedy, values } = finding;
    this.#findings.set(kind, finding);
    const line = `${message}${values === undefined ? '' : ` (${values})`}. ${remedy}`;
    this.#parts.log.limited(kind === 'lost' || kind === 'rule' ? 'error' : 'warn', line, { code: 'stateEdited' });
  }

  /** Returns the problem for `health()`. If the code was not edited, the problem is marked as tolerated, so the node stays healthy. */
  #problem(): DecorationProblem | undefined {
    if (this.#lostFile !== undefined && !existsSync(this.#lostFile)) {
      this.#lostFile = undefined;
      this.#findings.delete('lost');
    }
    const found = this.#findings.get('lost') ?? this.#findings.get('replay');
    if (found === undefined) return undefined;
    const { kind, message, remedy } = found;
    return { code: 'stateEdited', message, remedy, isTolerated: !this.#isEdited || kind === 'replay' };
  }

  /** Records that a snapshot is durable. */
  stored(round: RoundNum, bytesLength: number): void {
    this.#snapshotBytes = bytesLength;
    this.#journal.dropThrough(round);
  }

  /** Runs all checks of the code, and resolves to the problems found. Call it only on a node that runs on a copy of the data directory. */
  async examine(): Promise<readonly EditFinding[]> {
    const found = await rehearseSamples(this.#parts.copies, this.#formerSamples);
    if (found !== undefined) this.#report(changedRule(found));
    this.#tryFreeze(this.#formerSamples);
    // The old code may still be running on the real directory, and will store a snapshot in its own format when it stops. So also try to thaw the
    // latest state that the old code has recorded in a sample.
    const last = this.#formerSamples.at(-1);
    if (last !== undefined && last.round > this.#parts.stored.round && !this.#findings.has('lost')) {
      await Promise.resolve(this.thaw(this.#parts.copies.decode(last.after)));
      this.#reportThaw(undefined);
    }
    return [...this.#findings.values()];
  }

  #tryFreeze(samples: Iterable<Sample>): void {
    const sample = forgottenBy(this.#parts.copies, samples);
    if (sample !== undefined) this.#report(forgotten(sample.type));
  }

  /**
   * Runs after the last snapshot, and may check that `freeze` saves the whole state. That check calls the handlers again, so it runs only
   * in development, or if a thawed copy differs from the live state.
   */
  close(): void {
    const { copies, isDefined } = this.#parts;
    const state = this.#state;
    const mode = process.env['NODE_ENV'];
    this.#journal.end();
    const frozen = state && this.#host && this.#sampler.isSmall && mode !== 'production' && copies.freeze(state);
    if (!frozen) return;
    const fieldsDigest = (of: AnyState | undefined): number => digestOf(of && copies.viewOf(of));
    const thawed = (): AnyState | undefined => attempt(() => copies.thaw(frozen));
    const isDevelopment = mode === 'development' || (isDefined && this.#isNewDirectory);
    if (!isDevelopment && fieldsDigest(state) === fieldsDigest(thawed())) return;
    this.#tryFreeze(this.#journal.samples.values());
    // Thaw the final state once more, because the program may still read the state that `thaw` returned last.
    thawed();
  }
}
