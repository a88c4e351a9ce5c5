// Memory: a node's queues stay bounded, even if its disk, its links or its state are slow. The checker measures the queues from outside, by
// adding up entry and frame sizes.

import type { Entry, PaxakosEvent, RoundNum } from '@paxakos/core/contracts';
import type { DurableRecord } from '@paxakos/core/internal/protocol';
import type { Life } from '../engine/life.ts';
import { linkQueueBytesMax } from '../engine/simulated-link.ts';
import type { InferredLog } from '../observe/inferred-log.ts';
import type { Checker, Observation, ReportViolation } from '../observe/observation.ts';

type QueueName =
  | 'writes that wait for the disk'
  | 'proposals that are not committed'
  | 'entries that are not applied'
  | 'frames that wait for the links';

/**
 * Each queue may hold this many entries on top of its byte limit. This is more than the window of a simulated cluster, and more than the
 * 128 entries that a node fetches at once.
 */
const entriesMax = 256;

/** The maximum number of links per node that may have full queues at the same time. */
const linksMax = 10;

/** Entries keyed by round, and their total size. */
class HeldEntries {
  readonly #bytes = new Map<RoundNum, number>();
  total = 0;

  add(round: RoundNum, { bytes }: Entry): void {
    this.remove(round);
    this.#bytes.set(round, bytes.length);
    this.total += bytes.length;
  }

  remove(round: RoundNum): void {
    this.total -= this.#bytes.get(round) ?? 0;
    this.#bytes.delete(round);
  }

  removeThrough(last: RoundNum): void {
    for (const round of this.#bytes.keys()) if (round <= last) this.remove(round);
  }
}

interface Held {
  writes: number;
  readonly proposals: HeldEntries;
  readonly unapplied: HeldEntries;
  /** True if the node's code does not handle the next entry. From then on, unapplied entries remain only on the disk. */
  isOutdated: boolean;
}

export class MemoryChecker implements Checker {
  readonly #log: InferredLog;
  readonly #reportViolation: ReportViolation;
  readonly #held = new WeakMap<Life, Held>();
  readonly #bytesMax: Readonly<Record<QueueName, number>>;
  /** The size of the longest entry so far, in bytes. */
  #longest = 0;

  /** `openBytesMax` is the nodes' `tuning.openBytesMax`. */
  constructor(log: InferredLog, openBytesMax: number, reportViolation: ReportViolation) {
    this.#log = log;
    this.#reportViolation = reportViolation;
    this.#bytesMax = {
      'writes that wait for the disk': openBytesMax * 2,
      'proposals that are not committed': openBytesMax * 2,
      'entries that are not applied': 0,
      'frames that wait for the links': linkQueueBytesMax * linksMax,
    };
  }

  see(observation: Observation): void {
    switch (observation.type) {
      case 'written':
        return this.#written(observation.life, observation.records);
      case 'durable':
        this.#heldBy(observation.life).writes -= this.#sizeOf(observation.records);
        return;
      case 'event':
        return this.#event(observation.life, observation.event);
      case 'congested':
        return this.#check(observation.life, 'frames that wait for the links', observation.waitingBytes);
    }
  }

  #heldBy(life: Life): Held {
    return this.#held.getOrInsertComputed(life, () => ({
      writes: 0,
      proposals: new HeldEntries(),
      unapplied: new HeldEntries(),
      isOutdated: false,
    }));
  }

  #written(life: Life, records: readonly DurableRecord[]): void {
    const held = this.#heldBy(life);
    held.writes += this.#sizeOf(records);
    for (const record of records)
      if (record.type === 'accept')
        for (const [index, entry] of record.entries.entries()) held.proposals.add(record.from + index, entry);
    this.#check(life, 'writes that wait for the disk', held.writes);
    this.#check(life, 'proposals that are not committed', held.proposals.total);
  }

  #event(life: Life, event: PaxakosEvent): void {
    const held = this.#heldBy(life);
    if (event.type === 'commit') {
      held.proposals.remove(event.round);
      const entry = this.#log.committed.get(event.round);
      if (entry !== undefined && !held.isOutdated) held.unapplied.add(event.round, entry);
      this.#check(life, 'entries that are not applied', held.unapplied.total);
    } else if (event.type === 'apply') held.unapplied.remove(event.round);
    else if (event.type === 'install') {
      held.proposals.removeThrough(event.round);
      held.unapplied.removeThrough(event.round);
    } else if (event.type === 'outdated') {
      held.isOutdated = true;
      held.unapplied.removeThrough(Number.POSITIVE_INFINITY);
    } else if (event.type === 'eject') held.unapplied.removeThrough(Number.POSITIVE_INFINITY);
  }

  #check({ node }: Life, queue: QueueName, bytes: number): void {
    const most = this.#bytesMax[queue] + this.#longest * entriesMax;
    if (bytes > most)
      this.#reportViolation(`${node} holds ${bytes} bytes of ${queue}, but at most ${most} are permitted`);
  }

  #sizeOf(records: readonly DurableRecord[]): number {
    let bytes = 0;
    const add = (entry: Entry): void => {
      bytes += entry.bytes.length;
      this.#longest = Math.max(this.#longest, entry.bytes.length);
    };
    for (const record of records) {
      if (record.type === 'accept') record.entries.forEach(add);
      if (record.type === 'entries') for (const { entry } of record.entries) add(entry);
    }
    return bytes;
  }
}
