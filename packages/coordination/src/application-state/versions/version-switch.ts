import {
  type AnyLogEntry,
  type DecorationProblem,
  type Format,
  isPaxakosError,
  type NodeId,
  showText,
} from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { ByteReader, ByteWriter, endWithin, never, randomId, whenAborted } from '@paxakos/core/plugin-kit';
import { PeerQuestions } from '../../shared/peer-questions.ts';
import { type SwitchEntry, type VersionedState, versionKey } from '../../state/combined/versioned-state.ts';
import { type MemberVersion, versionedStateOf } from '../member-version.ts';
import { MigrationTrial } from './migration-trial.ts';
import { SwitchRoute } from './switch-route.ts';
import { migratesDifferently, objectionOf, type VersionReport, type VersionStatus } from './version-status.ts';

/**
 * The pause between two checks whether the cluster can switch, in milliseconds. `hurriedMs` applies just after the start, while calls may wait for
 * the switch. `calmMs` applies later.
 */
const hurriedMs = 20;
const calmMs = 250;
/** After a start, calls wait at most this many milliseconds to learn whether the switch happens. */
const startupWaitMsMax = 5_000;
/**
 * A switch holds back appends while it waits for the earlier appends to finish, and then for its own entry. Each wait lasts at most this many
 * milliseconds. The trial migrations between the two waits add to that time.
 */
const holdMsMax = 5_000;

/**
 * Switches the cluster to the next version of the member definition, once all members are ready for it (H109).
 *
 * Each member polls `#step`: it tries the migration on a copy, and collects the reports of the others. If nobody objects, the leader holds back all
 * appends, lets the members try the migration on the same round, and proposes the switch for the very next round. Afterwards, each member stores a
 * snapshot. Invariant: the log contains a switch only if the leader has migrated exactly the state to which it applies.
 */
export class VersionSwitch {
  readonly #host: InternalHost;
  readonly #format: Format;
  readonly #trial: MigrationTrial;
  readonly #questions: PeerQuestions<VersionReport>;
  #route: SwitchRoute | undefined;
  #state: VersionedState | undefined;
  #stored: number | undefined;
  /**
   * The result of the last survey on migrating from version `from`: the members on which `migrate` has failed, and those whose result differs from
   * this member's.
   */
  #trials: { readonly from: number; readonly failed: NodeId[]; readonly differing: NodeId[] } | undefined;
  /**
   * The last round for which a leader has requested a trial. The leader repeats its request during a slow trial, which must not start another one.
   */
  #triedRound = 0;
  #isSettled = false;
  #startupWait: Promise<void> | undefined;
  readonly #settled = Promise.withResolvers<void>();
  /** Updates the maps that describe the state, if the member has maps. */
  keepRecords = async (_state: VersionedState): Promise<void> => {};

  constructor(host: InternalHost) {
    this.#host = host;
    this.#format = host.format('memberVersion');
    this.#trial = new MigrationTrial(host);
    this.#questions = new PeerQuestions(host, 'reports', (question) => this.#answer(question));
    host.aroundRoute((next) => {
      this.#route = new SwitchRoute(next, () => this.state);
      return this.#route;
    });
    for (const type of ['install', 'eject', 'outdated'] as const)
      host.onEvent(type, () => {
        this.#state = undefined;
      });
    whenAborted(host.signal, () => this.#settle());
    host.problems?.add(() => this.#problem());
    const calmAt = host.clock.now() + startupWaitMsMax;
    host.poll(async () => {
      const isDone = await this.#step().catch((error: unknown) => {
        if (!isPaxakosError(error)) throw error;
      });
      return isDone === true ? undefined : this.#isSettled || host.clock.now() > calmAt ? calmMs : hurriedMs;
    });
  }

  get state(): VersionedState | undefined {
    this.#state ??= versionedStateOf(this.#host);
    return this.#state;
  }

  /**
   * Returns a promise that calls must await just after a start, or `undefined` if they need not wait. It resolves once the version switch has
   * happened or is known to be blocked. Without it, even a single process would serve its first call with the former version. The first entry of an
   * empty state also waits until the state's version is recorded in a map.
   */
  startupWait(isForEntry = false): Promise<void> | undefined {
    if (this.#isSettled || !(this.state?.pending.length || (isForEntry && this.state?.isFresh))) return undefined;
    this.#startupWait ??= endWithin(this.#host.clock, startupWaitMsMax, this.#settled.promise).then(() =>
      this.#settle(),
    );
    return this.#startupWait;
  }

  #settle(): void {
    this.#isSettled = true;
    this.#startupWait = undefined;
    this.#settled.resolve();
  }

  async status(): Promise<VersionStatus | undefined> {
    const reports = await this.#survey();
    const { state } = this;
    if (state === undefined) return undefined;
    const { version: newest } = state.versions.at(-1) as MemberVersion;
    const isStored = [...reports.values()].every((report) => (report?.stored ?? 0) >= newest);
    const previous = state.versions.length === 1 ? 'absent' : isStored ? 'deletable' : 'needed';
    return { inForce: state.inForce.version, newest, heldBackBy: this.#objections(state, reports), previous };
  }

  /** Returns this member's report. If the question names a round, first tries the migration on the state of that round. */
  async #answer(question: Uint8Array): Promise<VersionReport | undefined> {
    const minRound = question.length === 0 ? 0 : new ByteReader(question).varint();
    const tryAgain = (): void => {
      if (minRound !== this.#triedRound && this.state?.pending.length) this.#trial.run(this.state);
      this.#triedRound = minRound;
    };
    if (minRound > 0) await this.#host.node.read(tryAgain, { consistency: 'stale', minRound }).catch(() => {});
    return this.state && this.#report(this.state);
  }

  #report(state: VersionedState): VersionReport {
    this.#trial.runIfDue(state);
    return {
      inForce: state.inForce.version,
      next: state.pending[0]?.version,
      hasFailed: this.#trial.hasFailed(state),
      digests: this.#trial.digestsOf(state),
      stored: this.#stored,
      isLeading: this.#host.mandate() !== undefined,
    };
  }

  /** Resolves to the report of each member, also of this one. Members that still run version 1 are not asked, because they would not answer. */
  async #survey(question: Uint8Array = new Uint8Array()): Promise<ReadonlyMap<NodeId, VersionReport | undefined>> {
    const { id } = this.#host.node;
    const unversioned = this.#olderThan(2);
    const asked = this.#questions.peers.filter((peer) => !unversioned.has(peer));
    const answers = await this.#questions.ask(asked, question);
    const reports = new Map(this.#questions.peers.map((peer) => [peer, answers.get(peer)]));
    return reports.set(id, this.state && this.#report(this.state));
  }

  /**
   * Returns the running members that have a process below `version`. Silent members are omitted, because their recorded version may be out of date.
   */
  #olderThan(version: number): ReadonlyMap<NodeId, number | undefined> {
    const heard = this.#host.node.versions.members;
    const older = [...(this.#format.refusalOf(version, 'the switch')?.members ?? [])];
    return new Map(older.filter(([member, runs]) => runs !== undefined && heard.get(member) !== undefined));
  }

  #objections(
    state: VersionedState,
    reports: ReadonlyMap<NodeId, VersionReport | undefined>,
  ): VersionStatus['heldBackBy'] {
    const own = this.#report(state);
    if (own.next === undefined) return [];
    const older = this.#format.refusalOf(own.next, 'the switch')?.members;
    const known = this.#olderThan(own.next);
    return [...new Set([...reports.keys(), ...(older?.keys() ?? [])])].sort().flatMap((member) => {
      const runs = known.get(member);
      const report = older?.has(member) ? undefined : reports.get(member);
      const reason = runs === undefined ? objectionOf(report, own) : `has a process with version ${runs}`;
      return reason === undefined ? [] : [{ member, reason }];
    });
  }

  /** Makes one attempt to switch to the next version, and stores a snapshot after a switch. Resolves to true once the newest version is in force. */
  async #step(): Promise<boolean> {
    const { state } = this;
    if (state === undefined || this.#host.node.clusterId === undefined) return false;
    this.#trial.runIfDue(state);
    await this.keepRecords(state);
    if (state.pending.length > 0) await this.#advance(state);
    const { last, pending } = state;
    if (pending.length === 0) this.#settle();
    if (last !== undefined && last.version !== this.#stored) {
      await this.keepRecords(state);
      // Store a snapshot of the switched state. From then on, a restart needs no former version of the definition, and older code refuses the data
      // directory.
      await (await this.#host.openSnapshot(state.versions.length > 1 ? this.#host.node.round : last.round)).close();
      this.#stored = last.version;
    }
    return pending.length === 0;
  }

  async #advance(state: VersionedState): Promise<void> {
    const { node } = this.#host;
    const [from, to] = [state.inForce, state.pending[0]] as [MemberVersion, MemberVersion];
    if (this.#olderThan(to.version).size > 0) return this.#settle();
    const reports = await this.#survey();
    if (state !== this.state || state.inForce !== from) return;
    const all = [...reports.values()];
    const failed = [...reports.keys()].filter((id) => reports.get(id)?.hasFailed);
    const differing = [...reports.keys()].filter((id) => migratesDifferently(reports.get(id), this.#report(state)));
    const hasDiffered = Boolean(this.#trials?.differing.length);
    this.#trials = { from: from.version, failed, differing };
    const problem = differing.length > 0 && !hasDiffered && this.#problem();
    if (problem) this.#host.reportTrouble({ type: 'warning', reason: `${problem.message}: ${problem.remedy}` });
    if (failed.length > 0 || differing.length > 0 || all.includes(undefined)) this.#settle();
    if (this.#objections(state, reports).length > 0) return;
    // Without `ensureLeadership`, an idle cluster has no leader. So the first voter appends a no-op to become the leader.
    const first = node.members.all.find(({ id, votes }) => votes !== false && reports.has(id));
    if (first?.id === node.id && !all.some((report) => report?.isLeading))
      await this.#host.appendNoop({ retry: never });
    if (this.#host.mandate() !== undefined) await this.#route?.holding(() => this.#switch(state, from, to));
  }

  /**
   * Lets all members migrate a copy of the same state, and proposes the switch for the very next round only. So no entry can change the state in
   * between, and the log never contains a switch whose `migrate` throws. That matters because a corrected `migrate` would replay such a switch
   * differently.
   */
  async #switch(state: VersionedState, from: MemberVersion, to: MemberVersion): Promise<void> {
    const { clock, node, random } = this.#host;
    const options = { leadership: 'require', retry: never } as const;
    const applied = (commit: { applied(): Promise<unknown> }): Promise<unknown> => commit.applied();
    const draining = this.#host.appendNoop(options).then(applied);
    if (!(await endWithin(clock, holdMsMax, draining))) return;
    await draining;
    const isReady = (): boolean => state === this.state && state.inForce === from && this.#trial.run(state);
    if (!isReady()) return;
    const question = new ByteWriter();
    question.varint(node.round);
    const reports = await this.#survey(question.copy());
    // Ignore members that are silent now. They answered a moment ago, and may be busy migrating a large state.
    const answers = new Map([...reports].filter(([, report]) => report !== undefined));
    if (!isReady() || this.#objections(state, answers).length > 0) return;
    const dropped = (from.types ?? []).filter((type) => to.types?.includes(type) === false);
    const entry: SwitchEntry = {
      id: randomId(random),
      type: versionKey,
      from: from.version,
      to: to.version,
      isFresh: state.isFresh,
      checkedTypes: [...new Set([...to.checks.keys(), ...from.checks.keys(), ...dropped])],
    };
    const round = { from: node.round + 1, to: node.round + 1 };
    await endWithin(clock, holdMsMax, node.append(entry as AnyLogEntry, { ...options, round }).then(applied));
  }

  #problem(): DecorationProblem | undefined {
    const { state } = this;
    if (state === undefined) return undefined;
    const { version } = state.inForce;
    const trials = this.#trials?.from === version ? this.#trials : undefined;
    const failed = new Set(trials?.failed);
    if (this.#trial.hasFailed(state)) failed.add(this.#host.node.id);
    const [members, what, remedy] =
      failed.size > 0
        ? [[...failed], 'fails', 'find the error in the log of that member, correct migrate or thaw, and reload']
        : [
            trials?.differing ?? [],
            'has another result',
            'reload all members with the same migrate, which uses no clock and no chance',
          ];
    if (members.length === 0) return undefined;
    const names = members.toSorted().map((id) => showText(id));
    return {
      code: 'migrationFailed',
      message: `version ${version} stays in force, because migrate to version ${state.pending[0]?.version} ${what} on ${names.join(', ')}`,
      remedy,
      isTolerated: true,
    };
  }
}
