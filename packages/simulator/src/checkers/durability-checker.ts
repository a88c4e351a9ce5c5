// Durability: an acknowledged entry stays in the log. If a storage has confirmed that data is durable, it returns this data when
// it is opened again: the incarnation, promises, acceptances, snapshots and commits. There are two exceptions. A fault may wipe
// the disk or restore an older copy. And a snapshot replaces all commits that were written before it, even those of later rounds.
// The node then learns these commits again.
import type { CoordNum, RoundNum } from '@paxakos/core/contracts';
import type { IncarnationId } from '@paxakos/core/internal';
import { compareCoordNums, type DurableRecord, type SnapshotImage } from '@paxakos/core/internal/protocol';
import type { Life } from '../engine/life.ts';
import { textOf } from '../observe/describe.ts';
import { type InferredLog, nameOf } from '../observe/inferred-log.ts';
import type { Checker, Observation, Operation, ReportViolation } from '../observe/observation.ts';

/** The contents of a storage that must survive a restart. */
class StorageContents {
  promised: CoordNum | undefined;
  readonly accepted = new Map<RoundNum, CoordNum>();
  /** The rounds whose commits have been written since the storage was last handed a snapshot. */
  readonly committed = new Set<RoundNum>();
  /**
   * The rounds whose committed entries are in the last snapshot but not yet applied to its state. Their acceptances are no longer needed.
   */
  readonly settled = new Set<RoundNum>();
  snapshot: RoundNum = 0;

  take(record: DurableRecord): void {
    if (record.type !== 'promise' && record.type !== 'accept') return;
    if (isLess(this.promised, record.number)) this.promised = record.number;
    if (record.type === 'accept')
      for (let index = 0; index < record.entries.length; index += 1)
        this.accepted.set(record.from + index, record.number);
  }

  commit(record: DurableRecord): void {
    if (record.type === 'commit')
      for (let round = record.from; round <= record.to; round += 1) this.committed.add(round);
    if (record.type === 'entries') for (const { round } of record.entries) this.committed.add(round);
  }

  restore({ round, promised, accepted, committed }: SnapshotImage): void {
    this.snapshot = round;
    this.promised = promised;
    for (const { round: at } of committed) this.settled.add(at);
    for (const { round: at, number } of accepted) this.accepted.set(at, number);
  }
}

/** The writes of one run of a node's process (a life) that are not durable yet. */
interface Writes {
  pending: number;
  /**
   * How many of the pending writes began before the latest snapshot. A snapshot replaces their commit records, so those need not survive a restart.
   */
  covered: number;
}

export class DurabilityChecker implements Checker {
  readonly #log: InferredLog;
  readonly #reportViolation: ReportViolation;
  /** The data that each disk must contain. */
  readonly #expected = new Map<string, StorageContents>();
  readonly #writes = new WeakMap<Life, Writes>();
  readonly #found = new WeakMap<Life, StorageContents>();
  /** For each disk, the incarnation that its data belongs to. */
  readonly #incarnations = new Map<string, IncarnationId>();
  readonly #acknowledged: { readonly operation: Operation; readonly round: RoundNum }[] = [];

  constructor(log: InferredLog, reportViolation: ReportViolation) {
    this.#log = log;
    this.#reportViolation = reportViolation;
  }

  see(observation: Observation): void {
    switch (observation.type) {
      case 'durable': {
        const held = this.#expectedOf(observation.life);
        const writes = this.#writesOf(observation.life);
        for (const record of observation.records) held?.take(record);
        if (writes.covered === 0) for (const record of observation.records) held?.commit(record);
        writes.covered = Math.max(0, writes.covered - 1);
        writes.pending -= 1;
        return;
      }
      case 'written':
        this.#writesOf(observation.life).pending += 1;
        return;
      case 'saving': {
        const writes = this.#writesOf(observation.life);
        writes.covered = writes.pending;
        this.#expectedOf(observation.life)?.committed.clear();
        return;
      }
      case 'saved': {
        const held = this.#expectedOf(observation.life);
        if (held !== undefined) held.snapshot = Math.max(held.snapshot, observation.image.round);
        return;
      }
      case 'forgot':
        this.#incarnations.delete(observation.disk);
        this.#expected.delete(observation.disk);
        return;
      case 'restored':
        this.#foundBy(observation.life).restore(observation.image);
        return;
      case 'recovered':
        for (const record of observation.records) {
          this.#foundBy(observation.life).take(record);
          this.#foundBy(observation.life).commit(record);
        }
        return;
      case 'opened':
        return this.#opened(observation.life);
      case 'settled':
        if (observation.settled.kind !== 'committed') return;
        this.#acknowledged.push({ operation: observation.operation, round: observation.settled.round });
        return this.#checkAcknowledged(observation.operation, observation.settled.round);
    }
  }

  end(): void {
    for (const { operation, round } of this.#acknowledged) this.#checkAcknowledged(operation, round);
  }

  #writesOf(life: Life): Writes {
    return this.#writes.getOrInsertComputed(life, () => ({ pending: 0, covered: 0 }));
  }

  #foundBy(life: Life): StorageContents {
    return this.#found.getOrInsertComputed(life, () => new StorageContents());
  }

  /** Returns everything that the storage of this life has reported as durable under the node's current incarnation. */
  #expectedOf(life: Life): StorageContents | undefined {
    const incarnation = this.#log.incarnationOf(life);
    if (incarnation === undefined) return undefined;
    this.#incarnations.set(life.disk, incarnation);
    return this.#expected.getOrInsertComputed(life.disk, () => new StorageContents());
  }

  #opened(life: Life): void {
    const incarnation = this.#log.incarnationOf(life);
    const kept = this.#incarnations.get(life.disk);
    if (kept !== undefined && incarnation !== kept)
      this.#reportViolation(`${life.node} restarts with incarnation ${incarnation ?? 'none'} instead of ${kept}`);
    const expected = this.#expected.get(life.disk);
    if (expected === undefined) return;
    const found = this.#foundBy(life);
    const { promised } = expected;
    if (found.snapshot < expected.snapshot)
      this.#reportViolation(`${life.node} restarts without its snapshot after round ${expected.snapshot}`);
    if (promised !== undefined && isLess(found.promised, promised))
      this.#reportViolation(`${life.node} restarts without its promise of ${nameOf(promised)}`);
    for (const [round, number] of expected.accepted) {
      if (round <= found.snapshot || found.settled.has(round)) continue;
      const kept = found.accepted.get(round);
      if (isLess(kept, number))
        this.#reportViolation(`${life.node} restarts without its acceptance of round ${round} under ${nameOf(number)}`);
    }
    for (const round of expected.committed)
      if (round > found.snapshot && !found.committed.has(round))
        this.#reportViolation(`${life.node} restarts without the commit of round ${round}`);
    this.#expected.set(life.disk, found);
  }

  #checkAcknowledged({ entry }: Operation, round: RoundNum): void {
    const held = textOf(this.#log.committed.get(round));
    if (held !== entry.id) this.#reportViolation(`${entry.id} was acknowledged, but round ${round} contains ${held}`);
    if (this.#log.model?.skipped.has(round) === true)
      this.#reportViolation(`${entry.id} was acknowledged in round ${round}, where it has no effect`);
  }
}

function isLess(number: CoordNum | undefined, than: CoordNum): boolean {
  return number === undefined || compareCoordNums(number, than) < 0;
}
