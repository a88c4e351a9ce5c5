import type { CoordNum, Founding, RoundNum } from '../../contracts/index.ts';
import type { MemberChange, Rejoin } from '../../contracts/member-change.ts';
import type { SharedState } from '../state/shared-state.ts';
import { clusterIdOf } from '../terms/cluster-id.ts';
import { sameCoordNum } from '../terms/coord-num.ts';
import type { DurableRecord } from '../terms/durable-record.ts';
import type { Effect } from '../terms/effect.ts';
import type { StateReport } from '../terms/input.ts';
import type { SnapshotImage } from '../terms/snapshot-image.ts';

/** Updates the shared state according to the applied log, the storage and snapshots. */
export class AppliedLog {
  readonly #shared: SharedState;
  /** The membership changes and `rejoin` requests of the system entries that are committed but not applied yet, by round. */
  readonly #pending = new Map<RoundNum, Rejoin | MemberChange>();
  /** The acceptor has dropped its accepted proposals up to this round, because they are committed and no longer needed (see `forgetAccepted`). */
  #settled: RoundNum = 0;
  /**
   * True once the storage contains the founding (the cluster's initial configuration). The founding must not be stored before the log lists this
   * node as a member, because until then the node may still join another cluster.
   */
  #isFoundingStored = false;

  constructor(shared: SharedState) {
    this.#shared = shared;
  }

  /** True if a `members` or `rejoin` entry is committed, but not applied yet. */
  get hasPendingChange(): boolean {
    return this.#pending.size > 0;
  }

  /** Restores a snapshot of this node, from its storage or from a clean shutdown. Must be called before `start`. */
  restore(image: SnapshotImage): void {
    const { acceptor, learner, window } = this.#shared;
    this.#shared.founding = image.founding;
    this.#isFoundingStored = true;
    window.install(image.round, image.facts);
    learner.orient(image.round);
    if (image.greatest !== undefined) acceptor.observe(image.greatest);
    if (image.incarnation === this.#shared.incarnation)
      acceptor.restore(image.promised, image.greatest, image.accepted);
    for (const { number } of image.accepted) this.#shared.noteLeader(number);
    for (const { round, number, entry } of image.committed) {
      this.#shared.noteLeader(number);
      learner.learn(round, number, entry);
    }
    this.#settled = image.round;
  }

  /** Replays records of this node's storage in order. Must be called before `start`. Returns effects such as entries to apply. */
  replay(records: readonly DurableRecord[]): readonly Effect[] {
    const { acceptor, learner, effects } = this.#shared;
    for (const record of records) {
      acceptor.replay(record, learner.committed);
      if (record.type === 'accept' || record.type === 'commit') this.#shared.noteLeader(record.number);
      if (record.type === 'founding' && this.#shared.founding === undefined) {
        this.#isFoundingStored = true;
        this.founded(record.founding);
      }
      if (record.type === 'identity') this.#shared.incarnation = record.incarnation;
      if (record.type === 'commit') this.#replayCommit(record.number, record.from, record.to);
      if (record.type === 'entries') {
        for (const { round, number, entry } of record.entries) {
          acceptor.observe(number);
          this.#shared.noteLeader(number);
          learner.learn(round, number, entry);
        }
      }
    }
    this.forgetAccepted();
    this.flush();
    return effects.end();
  }

  #replayCommit(number: CoordNum, from: RoundNum, to: RoundNum): void {
    const { acceptor, learner } = this.#shared;
    for (let round = Math.max(from, learner.committed + 1); round <= to; round += 1) {
      const held = acceptor.acceptedIn(round);
      if (held === undefined || !sameCoordNum(held.number, number)) continue;
      learner.learn(round, number, held.entry);
    }
  }

  /**
   * Returns a snapshot for the state after `stateRound`, and the effects that must be carried out before the snapshot is stored.
   * Returns `undefined` if no snapshot can be taken now.
   */
  image(
    stateRound: RoundNum,
    final: boolean,
  ): { readonly image: SnapshotImage; readonly effects: readonly Effect[] } | undefined {
    const { acceptor, founding, learner, incarnation, effects, outdated, participation, self, settings, window } =
      this.#shared;
    const round = window.applied;
    const committed = learner.after(round);
    // A snapshot replaces the log, so it must not lose an entry (P3). If the acceptor has already dropped proposals for rounds that the state has
    // not applied, wait until the state has caught up. The state of an outdated node never catches up, so that node takes a snapshot only if all
    // its committed but unapplied entries are in memory.
    const isInMemory = committed[learner.committed - round - 1]?.round === learner.committed;
    const isLossy = outdated === undefined ? round < this.#settled : !isInMemory;
    // While a snapshot is being installed, the state may belong to another round.
    const mustWait = isLossy || round !== stateRound;
    if (founding === undefined || learner.disoriented || mustWait) return undefined;
    effects.flushDeferred(true);
    const image: SnapshotImage = {
      cluster: settings.cluster,
      node: self.id,
      incarnation,
      secret: settings.secret,
      round,
      final,
      founding,
      facts: window.facts,
      participation,
      promised: acceptor.promised,
      greatest: acceptor.greatest,
      // Includes entries that are committed but not applied yet. This node must report them in its promises until its state contains them.
      accepted: acceptor.accepted.filter((proposal) => proposal.round > round),
      // The snapshot replaces the records of these committed entries, and the other members that know them may be removed soon.
      committed,
    };
    return { image, effects: effects.end() };
  }

  /**
   * Passes the committed entries that are next in order to the state. If a system entry among them changes the members or the window, remembers the
   * change until the entry is applied.
   */
  flush(): void {
    const { founding, learner, effects, outdated, settings, window } = this.#shared;
    // The voters of each round are derived from the founding (the initial configuration), so no entry can be applied without it.
    if (founding === undefined) return;
    // An outdated node (one whose code cannot handle an entry) applies nothing. It still reads the system entries, because they may add members
    // whose messages it must accept (rule P14).
    for (const { round, entry } of learner.flush(effects, window.applied, outdated !== undefined)) {
      if (entry.kind === 'application') continue;
      const replaced = settings.entries.replacedBy(entry);
      if (replaced !== undefined) effects.emit({ type: 'replaced', round, ...replaced });
      const change = settings.entries.changeOf(entry);
      if (change === undefined) continue;
      this.#pending.set(round, change);
      if ('member' in change) this.#shared.named.add(change.member.id);
    }
  }

  /**
   * Updates the window and the members after the state has applied all rounds up to `through`. If this node's code does not handle the next
   * entry, `unknownType` is the type of that entry, and this node is outdated.
   */
  applied(through: RoundNum, reports: readonly StateReport[], unknownType?: string): void {
    const { window } = this.#shared;
    const [governing] = window.epochs;
    const changes = new Map<RoundNum, StateReport | undefined>(reports.map((report) => [report.round, report]));
    for (const round of this.#pending.keys())
      if (round <= through && !changes.has(round)) changes.set(round, undefined);
    for (const round of [...changes.keys()].sort((a, b) => a - b)) {
      // The membership changes of this round take effect before the window extends past it (rule P9).
      if (round - 1 > window.applied) window.advance(round - 1);
      this.#change(round, changes.get(round));
      window.advance(round);
    }
    if (through > window.applied) window.advance(through);
    // Update the nodes to which this node sends (the audience) after each change. If the bus authenticates ids, also update them when the
    // last round of a set of voters is applied. On any other bus, a removed member keeps getting this node's messages until the next
    // change, which helps it to catch up (H91).
    if (changes.size > 0 || (this.#shared.areIdsProven && window.epochs[0] !== governing))
      this.#shared.refreshAudience();
    this.#storeFounding();
    this.#shared.refreshParticipation();
    if (unknownType === undefined) return;
    this.#shared.outdated = { round: through + 1, entryType: unknownType };
    this.#shared.effects.emit({ type: 'outdated', ...this.#shared.outdated });
  }

  #change(round: RoundNum, report: StateReport | undefined): void {
    const { effects, window } = this.#shared;
    if (report?.members !== undefined) window.setMembers(round, report.members);
    if (report?.concurrency !== undefined) window.setConcurrency(report.concurrency);
    const change = this.#pending.get(round);
    this.#pending.delete(round);
    if (change === undefined) return;
    if ('member' in change) this.#shared.named.delete(change.member.id);
    if ('type' in change) effects.emit({ type: 'memberChange', round, refusal: window.change(round, change) });
    else window.rejoin(round, change);
  }

  /** Adopts the initial configuration (founding) of the cluster that this node has created or joined. */
  founded(founding: Founding): void {
    const { window } = this.#shared;
    this.#shared.founding = founding;
    if (window.applied === 0) {
      window.found(founding);
      this.#begin(founding);
    }
    this.#storeFounding();
    this.#shared.refreshAudience();
    this.#shared.refreshParticipation();
  }

  /**
   * Sets the point at which the log begins. If the cluster was founded from a backup, the log begins after that snapshot, and a node without the
   * same snapshot must get the state from a peer. Any other cluster begins with the initial state, even if this node's options contain a backup.
   */
  #begin({ snapshot }: Founding): void {
    const { learner, effects, settings } = this.#shared;
    const own = settings.initial.snapshot;
    if (snapshot === undefined) {
      if (own !== undefined) effects.emit({ type: 'baseless', round: 0 });
      return;
    }
    this.#settled = snapshot.round;
    this.#shared.storedFrom = snapshot.round + 1;
    learner.orient(snapshot.round);
    if (own?.round === snapshot.round && own.checksum === snapshot.checksum) return;
    learner.disorient();
    effects.emit({ type: 'baseless', round: snapshot.round });
  }

  /** Stores the cluster's initial configuration once the log lists this node. Until then, the storage can still be used for another cluster. */
  #storeFounding(): void {
    const { founding, learner, effects, self, window } = this.#shared;
    if (this.#isFoundingStored || founding === undefined) return;
    effects.isProvisional = window.factOf(self.id) === undefined;
    this.#shared.storedFrom = effects.isProvisional ? Number.MAX_SAFE_INTEGER : learner.committed + 1;
    if (effects.isProvisional) return;
    this.#isFoundingStored = true;
    effects.persist([{ type: 'founding', founding }]);
  }

  /** Continues from the snapshot of a later round. The acceptor keeps its promises and accepted proposals (rule P3). */
  installed(image: SnapshotImage): void {
    const { acceptor, learner, effects, settings, window } = this.#shared;
    if (this.#shared.founding === undefined) {
      this.#shared.founding = image.founding;
      effects.join(clusterIdOf(settings.cluster, image.founding));
    }
    if (image.greatest !== undefined) acceptor.observe(image.greatest);
    window.install(image.round, image.facts);
    this.#storeFounding();
    this.#shared.outdated = undefined;
    learner.orient(image.round);
    // The learner will pass all entries after the snapshot to `flush` again, which refills `#pending` and `named`.
    this.#pending.clear();
    this.#shared.named.clear();
    this.#shared.refreshAudience();
    this.#shared.refreshParticipation();
  }

  /**
   * Makes the acceptor drop the proposals that it no longer needs: normally those of applied rounds. A node that applies no entries (it is
   * outdated, or has no state) drops them as soon as they are committed. Otherwise, they would fill its memory until it could no longer vote.
   */
  forgetAccepted(): void {
    const { acceptor, learner, outdated, window } = this.#shared;
    const applies = !learner.disoriented && outdated === undefined;
    const through = applies ? Math.min(learner.committed, window.applied) : learner.committed;
    if (through <= this.#settled) return;
    acceptor.forgetThrough(this.#settled, through);
    this.#settled = through;
  }

  privateFields(): object {
    return { '#pending': this.#pending, '#settled': this.#settled, '#isFoundingStored': this.#isFoundingStored };
  }
}
