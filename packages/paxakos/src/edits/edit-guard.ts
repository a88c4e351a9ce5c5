import { existsSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import type { AnyLogEntry, AnyState, ApplyContext, Clock, DecorationHost, RoundNum, Storage } from '@paxakos/core';
import { isPaxakosError } from '@paxakos/core';
import type { DecorationProblem } from '@paxakos/core/contracts';
import { afterThaw, isThenable, syncResult } from '@paxakos/core/plugin-kit';
import type { ProblemLog } from '@paxakos/logging';
import { cleanSetting } from '@paxakos/settings';
import { earlySnapshots } from './early-snapshots.ts';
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
import { Journal } from './journal.ts';
import type { Sample } from './journal-format.ts';
import { rehearseLog } from './log-rehearsal.ts';
import { ownForm, versionKey } from './own-form.ts';
import { type Difference, rehearseSamples } from './rehearsal.ts';
import { Sampler } from './sampler.ts';
import { attempt, type StateCopies } from './state-copies.ts';
import { compareLargeThaw, misreadKind, type ThawChange, tryRenamedFields, trySmallThaw } from './thaw-trial.ts';
import { past, present } from './trial-environment.ts';
import { digestOf, idDigestOf, resultDigestOf } from './value-digest.ts';
import { fieldsOf, hasNoLeafOf, kindOf } from './value-leaves.ts';

/** A larger snapshot, with its locks and maps, is stored only as the log grows. */
const earlyBytesMax = 1024 * 1024;

/** A state with maps. That of an older `@paxakos/coordination` has no jobs. */
type Planning = { readonly handlerJobs?: { readonly calls: readonly unknown[] } };

export interface GuardParts {
  readonly copies: StateCopies;
  readonly storage: Storage;
  readonly directory: string;
  readonly clock: Clock;
  readonly log: ProblemLog;
  /** The digest of the code, a state that it has created, and its frozen form. */
  readonly code: string;
  readonly first: AnyState | undefined;
  readonly initial: unknown;
  /** True if the state comes from `defineMember`. */
  readonly isDefined: boolean;
  /** The stored snapshot; zeros if there is none. */
  readonly stored: { readonly round: RoundNum; readonly bytesLength: number };
}

/** Notices, in one life of a node, that the application's code treats its data differently than before (H108). */
export class EditGuard {
  readonly #parts: GuardParts;
  readonly #journal: Journal;
  readonly #sampler: Sampler;
  readonly #findings = new Map<EditFinding['kind'], EditFinding>();
  /** True if other code has run here last. False also if the directory does not say. */
  readonly #isEdited: boolean;
  readonly #formerSamples: readonly Sample[];
  /** The encoded initial state, if it is small, and its kind. */
  readonly #initial: Uint8Array | undefined;
  readonly #kind: string;
  #host: DecorationHost | undefined;
  #onEntry: ((round: RoundNum) => void) | undefined;
  #snapshotBytes: number;
  #thawChange: ThawChange | undefined;
  /** True if `thaw` has returned what `create` does. */
  #isThawedBlank = false;
  #ruleChange: Difference | undefined;
  #lostFile: string | undefined;
  /** A program that has never needed a snapshot may have a stub for `thaw`. */
  #canThaw: boolean | undefined;
  #rewound: AnyState | undefined;
  #isNewDirectory = false;
  #hasThrown = false;
  /** The state that has applied the last entry. */
  #state: AnyState | undefined;

  constructor(parts: GuardParts) {
    const { code, directory, initial, log, stored } = parts;
    const unwritten = 'the outcomes cannot be recorded, so an edit of the state may go unnoticed';
    const onError = (err: unknown): void => void log.limited('warn', unwritten, { code: 'stateEdited', err });
    this.#parts = parts;
    this.#initial = parts.copies.encode(initial);
    this.#kind = kindOf(this.#initial ? attempt(() => parts.copies.recoded(initial)) : initial);
    this.#journal = new Journal(
      directory,
      { version: 1, code, fields: fieldsOf(initial).slice(0, 100), kind: this.#kind, after: stored.round },
      onError,
    );
    this.#formerSamples = [...this.#journal.samples.values()];
    this.#sampler = new Sampler(parts.copies, parts.clock);
    this.#isEdited = this.#journal.former !== undefined && this.#journal.former.code !== code;
    this.#snapshotBytes = stored.bytesLength;
  }

  /** Runs before the node has a state. Rejects if edited code would replay the log differently. */
  async open({ hasBackup, hasPeers }: { readonly hasBackup: boolean; readonly hasPeers: boolean }): Promise<void> {
    const { copies, directory, storage, stored } = this.#parts;
    const samples = hasPeers ? this.#formerSamples : [];
    // Until its first snapshot, the log of a restored node continues the backup.
    if (!this.#isEdited || (hasBackup && stored.bytesLength === 0)) return;
    if (this.#journal.outcomes.length + samples.length === 0) return;
    // A state may live in the variables of its module, where the entries of a trial must leave no trace.
    const rewound = (): string | undefined => past(() => copies.freeze(this.#rewind() as AnyState)?.join());
    const before = rewound();
    const found = await rehearseLog(copies, storage, this.#journal);
    this.#ruleChange = await rehearseSamples(copies, samples);
    const after = rewound();
    if (after !== before && after === rewound()) throw lastingTrial(directory, stored.round + 1);
    if (found !== undefined) this.#refuse(found.round, differenceText(found), wayBack.replay, found.cause);
    this.#rewind();
  }

  /** Thaws the initial state. */
  #rewind(): AnyState | undefined {
    const initial = this.#initial;
    this.#rewound = initial && attempt(() => present(() => this.#parts.copies.thaw(initial)));
    this.#canThaw = this.#rewound !== undefined;
    return this.#rewound;
  }

  /** The consent names its round, so that a forgotten variable allows no later edit. */
  #refuse(round: RoundNum, problem: string, way: string, cause?: unknown): void {
    if (this.#findings.has('accepted')) return;
    if (cleanSetting(process.env[consentVariable] ?? '') !== String(round))
      throw refusal(this.#parts.directory, round, problem, way, cause);
    this.#report(accepted(problem));
  }

  /** Creates a state for the node. It must be the one that the program has made last. */
  create(): AnyState {
    const { copies, first } = this.#parts;
    // A backup then replays the log, but the results of `create` may share an object that the entries have changed.
    if (this.#hasThrown) return this.#rewind() ?? copies.factory.create();
    const state = copies.factory.create();
    // Such a `create` makes nothing, so it cannot take the place of a thawed copy.
    if (first && copies.viewOf(state) === copies.viewOf(first)) return this.#rewound ?? state;
    if (this.#canThaw !== undefined) return state;
    this.#rewind();
    return present(() => copies.factory.create());
  }

  /** Thaws a state for the node: only once, unless the result differs from what is stored. */
  thaw(frozen: unknown): AnyState {
    const { code, copies: whole, initial } = this.#parts;
    const { former } = this.#journal;
    const { copies, stored, formOf } = ownForm(whole, frozen);
    const [wholeBytes, bytes] = [whole.encode(frozen), copies.encode(stored)];
    const isStarting = this.#host === undefined;
    const isForeign = !isStarting || former?.code !== code;
    const renamed = isForeign && !wholeBytes ? attempt(() => tryRenamedFields(copies, stored, initial)) : undefined;
    const result = whole.factory.thaw(frozen);
    // An asynchronous `freeze` leaves nothing to compare.
    if (isThenable(initial)) return result;
    return afterThaw(result, (thawed) => {
      let state = thawed;
      this.#canThaw = true;
      this.#thawChange = renamed;
      // A trial cannot wait for an asynchronous `thaw`.
      if (wholeBytes === undefined || bytes === undefined || isThenable(result)) {
        if (isForeign) this.#thawChange ??= attempt(() => compareLargeThaw(stored, formOf(state)));
      } else if (!isDeepStrictEqual(whole.freeze(state), wholeBytes)) {
        this.#thawChange = attempt(() => trySmallThaw(copies, bytes));
        state = present(() => whole.thaw(wholeBytes));
      }
      const form = this.#thawChange && attempt(() => formOf(state));
      // An initial state that contains the time is never the same twice, but it still has none of the stored values.
      this.#isThawedBlank =
        form !== undefined &&
        (isDeepStrictEqual(
          attempt(() => whole.encode(form)),
          this.#initial ?? null,
        ) ||
          hasNoLeafOf(form, stored));
      // The entries themselves may change the kind of a state. After a switch, the initial state belongs to an earlier version.
      const isOtherKind = former === undefined ? isStarting : former.kind !== this.#kind;
      if (isOtherKind && stored === frozen) this.#thawChange ??= misreadKind(frozen, this.#kind);
      return state;
    });
  }

  /** Applies an entry of the application to the node's state, of which `own` is a part or the whole. */
  apply(state: AnyState, own: AnyState, entry: AnyLogEntry, context: ApplyContext<never>): unknown {
    const { round } = context;
    const { id, type } = entry;
    const complete = this.#sampler.begin(own, entry, round, this.#journal.isInBatch);
    let outcome: unknown;
    try {
      outcome = state.apply(entry as never, context);
    } catch (error) {
      this.#hasThrown = true;
      // This code can never stop cleanly, so its correction need only keep the outcomes.
      if (!isPaxakosError(error, 'PAXAKOS_UNKNOWN_ENTRY')) this.#journal.dropSamples();
      throw error;
    }
    const digest = resultDigestOf(outcome, state === own ? undefined : (state as Planning).handlerJobs?.calls);
    const isSame = this.#journal.add(round, idDigestOf(id), digest, complete?.(digest));
    if (!isSame && !this.#findings.has('accepted') && !this.#findings.has('replay'))
      this.#report(otherReplay(round, type));
    if (type === versionKey) this.#journal.dropSamples();
    this.#state = own;
    this.#onEntry?.(round);
    return outcome;
  }

  /** Runs after the replay, and before the node changes a file. */
  async install(host: DecorationHost): Promise<void> {
    const journal = this.#journal;
    this.#isNewDirectory = host.node.clusterId === undefined;
    // An older directory keeps starting with an asynchronous `freeze`, from its log.
    if (this.#isNewDirectory) syncResult('freeze', this.#parts.initial);
    if (this.#isNewDirectory) journal.reset(0);
    await this.#keepFormerState();
    if (this.#ruleChange !== undefined && host.node.members.all.length > 1) this.#report(changedRule(this.#ruleChange));
    // The samples of the former code show rules that may no longer hold.
    if (this.#isEdited)
      for (const { round } of this.#formerSamples) if (round <= this.#parts.stored.round) journal.samples.delete(round);
    this.#host = host;
    host.problems?.add(() => this.#problem());
    host.onEvent('init', ({ round }) => {
      journal.begin();
      this.#onEntry = earlySnapshots(host, () => this.#wantsSnapshot());
      if (this.#state !== undefined) this.#onEntry(round);
    });
    host.onEvent('install', ({ round }) => {
      journal.reset(round);
      this.#reportThaw(undefined);
    });
  }

  /** If the code is in doubt, the log is the way back, and a snapshot would replace it. */
  #wantsSnapshot(): boolean {
    const isSuspect = this.#findings.has('replay') || this.#findings.has('rule');
    return this.#canThaw === true && this.#sampler.isSmall && this.#snapshotBytes <= earlyBytesMax && !isSuspect;
  }

  async #keepFormerState(): Promise<void> {
    const { directory, storage, stored } = this.#parts;
    const leaves = this.#thawChange?.lost ?? [];
    // A copy of the snapshot would lack the entries that follow it. And without any of its state, a member would sell each seat again.
    const isWhole = this.#isThawedBlank || leaves.some(({ path }) => path.length === 0);
    const [next = isWhole ? stored.round + 1 : undefined] = this.#journal.outcomes;
    if (this.#isEdited && leaves.length > 0 && next !== undefined) {
      const { message, values } = lost(leaves, this.#fields, undefined);
      this.#refuse(
        next,
        `${message} (${values}), on which round ${next} builds`,
        isWhole ? wayBack.thaw : wayBack.replay,
      );
    }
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

  /** An unchanged program stays healthy. */
  #problem(): DecorationProblem | undefined {
    if (this.#lostFile !== undefined && !existsSync(this.#lostFile)) {
      this.#lostFile = undefined;
      this.#findings.delete('lost');
    }
    const found = this.#findings.get('lost') ?? this.#findings.get('rule') ?? this.#findings.get('replay');
    if (found === undefined) return undefined;
    const { kind, message, remedy } = found;
    return { code: 'stateEdited', message, remedy, isTolerated: !this.#isEdited || kind === 'replay' };
  }

  /** Records that a snapshot is durable. */
  stored(round: RoundNum, bytesLength: number): void {
    this.#snapshotBytes = bytesLength;
    this.#journal.dropThrough(round);
  }

  /** Runs all trials, and resolves to all findings. Only for a node on a copy of the data. */
  async examine(): Promise<readonly EditFinding[]> {
    const found = await rehearseSamples(this.#parts.copies, this.#formerSamples);
    if (found !== undefined) this.#report(changedRule(found));
    this.#tryFreeze(this.#formerSamples);
    // The former code may still run, and store this form when it stops.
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

  /** Runs after the last snapshot. The trial of `freeze` calls handlers again, so it needs a sign of development, or a suspicion. */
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
    // The program may still read the state that was thawed last.
    thawed();
  }
}
