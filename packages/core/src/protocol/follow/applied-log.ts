import type { CoordNum, Founding, MemberChange, Rejoin, RoundNum } from '../../contracts/index.ts';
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
  /** The changes in system entries that are committed but not applied yet. */
  readonly #pending = new Map<RoundNum, Rejoin | MemberChange>();
  /** The accepted proposals up to this round have been dropped, because these rounds are settled (see `forgetAccepted`). */
  #settled: RoundNum = 0;
  /**
   * True once the storage contains the founding. The founding must not be stored before the log lists this node, because until then
   * the node may join another cluster.
   */
  #isFoundingStored = false;

  constructor(shared: SharedState) {
    this.#shared = shared;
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
    // If accepted proposals for rounds after the state's round have been dropped, the state must catch up before a snapshot can replace the
    // log (P3). An outdated state does not catch up, so all committed entries that it lacks must be in memory.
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

  /** Passes on the entries that can be applied now. If a system entry makes a change, remembers it until the entry is applied. */
  flush(): void {
    const { founding, learner, effects, outdated, settings, window } = this.#shared;
    // Until the founding is known, nothing can be derived from the log.
    if (founding === undefined) return;
    // An outdated node does not apply these entries, but they may add new members, whose messages it must accept (rule P14).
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
    // Unless the bus proves ids, the audience is refreshed only at a change. Former members keep getting this node's messages until the next one,
    // which helps them to catch up (H91).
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

  /** Adopts the facts with which the cluster was founded. */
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
   * Begins the log. A restored cluster begins with the state of a snapshot. A node without this state must get it from a peer. Any other
   * cluster begins with the initial state, even if this node's options contain a backup.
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

  /** Stores the founding once the log lists this node. Until then, the storage can still be used for another cluster. */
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
    // The learner will pass all later entries to `flush` again, which refills both collections.
    this.#pending.clear();
    this.#shared.named.clear();
    this.#shared.refreshAudience();
    this.#shared.refreshParticipation();
  }

  /**
   * Drops the accepted proposals of settled rounds. A round is settled once it is applied or, on a node that is not applying entries, once
   * it is committed. Otherwise, the proposals would fill an outdated node's memory until it could no longer vote.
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
