// Promises: the coordination numbers that an incarnation promises, or under which it accepts proposals, never decrease (P2). This
// also holds across a restart from records or from a snapshot. A promise or an acceptance is sent only after it is durable (P1).
import type { CoordNum, Message } from '@paxakos/core/contracts';
import { compareCoordNums, type DurableRecord } from '@paxakos/core/internal/protocol';
import type { Life } from '../engine/life.ts';
import { type InferredLog, nameOf } from '../observe/inferred-log.ts';
import type { Checker, Observation, ReportViolation } from '../observe/observation.ts';

export class PromisesChecker implements Checker {
  readonly #log: InferredLog;
  readonly #reportViolation: ReportViolation;
  /** The greatest coordination number that each incarnation has written to a disk. */
  readonly #written = new Map<string, CoordNum>();
  /** The names of all coordination numbers that each incarnation has durably promised on a disk. */
  readonly #durable = new Map<string, Set<string>>();
  /** The greatest coordination number that each life found in its storage. */
  readonly #floors = new WeakMap<Life, CoordNum>();

  constructor(log: InferredLog, reportViolation: ReportViolation) {
    this.#log = log;
    this.#reportViolation = reportViolation;
  }

  see(observation: Observation): void {
    switch (observation.type) {
      case 'sent':
        return this.#sent(observation.life, observation.message);
      case 'written':
        for (const number of numbersOf(observation.records)) this.#take(observation.life, number);
        return;
      case 'durable':
        for (const number of numbersOf(observation.records)) this.#keep(observation.life, number);
        return;
      case 'recovered':
        for (const number of numbersOf(observation.records)) this.#find(observation.life, number);
        return;
      case 'restored':
        if (observation.image.promised !== undefined) this.#find(observation.life, observation.image.promised);
        return;
      case 'ended': {
        // The process has ended, and its pending writes may be lost. So forget the greatest number written. The next start sets it again from what
        // the storage returns.
        const memory = this.#memoryOf(observation.life);
        if (memory !== undefined) this.#written.delete(memory);
      }
    }
  }

  /** Returns a key for an incarnation on one disk. If a disk is copied, both copies continue independently. */
  #memoryOf(life: Life, incarnation = this.#log.incarnationOf(life)): string | undefined {
    return incarnation === undefined ? undefined : `${life.disk} ${incarnation}`;
  }

  #take(life: Life, number: CoordNum): void {
    const memory = this.#memoryOf(life);
    if (memory === undefined) return;
    const before = this.#written.get(memory);
    if (before !== undefined && compareCoordNums(number, before) < 0)
      this.#reportViolation(`${life.node} stores ${nameOf(number)} after ${nameOf(before)} (P2)`);
    raise(this.#written, memory, number);
  }

  #keep(life: Life, number: CoordNum): void {
    const memory = this.#memoryOf(life);
    if (memory === undefined) return;
    this.#durable.getOrInsertComputed(memory, () => new Set()).add(nameOf(number));
  }

  /** Remembers a coordination number that was found when the storage was opened. */
  #find(life: Life, number: CoordNum): void {
    this.#keep(life, number);
    raise(this.#floors, life, number);
    const memory = this.#memoryOf(life);
    if (memory !== undefined) raise(this.#written, memory, number);
  }

  #sent(life: Life, message: Message): void {
    if (message.type !== 'promise' && message.type !== 'acceptance' && message.type !== 'support') return;
    const { incarnation, number } = message;
    const { node } = life;
    const floor = this.#floors.get(life);
    // A life may send its own promises out of order. But none of them may be lower than the greatest promise that it found in its
    // storage.
    if (floor !== undefined && compareCoordNums(number, floor) < 0)
      this.#reportViolation(
        `${node} sends a ${message.type} under ${nameOf(number)}, but began with ${nameOf(floor)} (P2)`,
      );
    if (this.#durable.get(this.#memoryOf(life, incarnation) ?? '')?.has(nameOf(number)) !== true)
      this.#reportViolation(`${node} sends a ${message.type} under ${nameOf(number)} before it is durable (P1)`);
    if (message.type !== 'acceptance') return;
    for (let round = message.from; round <= message.to; round += 1) {
      const proposal = this.#log.proposals.get(round)?.get(nameOf(number));
      if (proposal?.voters.has(incarnation) !== true)
        this.#reportViolation(`${node} sends an acceptance of round ${round} before it is durable (P1)`);
    }
  }
}

/** Returns the coordination numbers promised in these records. An acceptance also counts as a promise. */
function numbersOf(records: readonly DurableRecord[]): CoordNum[] {
  return records.flatMap((record) => (record.type === 'promise' || record.type === 'accept' ? [record.number] : []));
}

interface Numbers<K> {
  get(key: K): CoordNum | undefined;
  set(key: K, number: CoordNum): unknown;
}

function raise<K>(numbers: Numbers<K>, key: K, number: CoordNum): void {
  const before = numbers.get(key);
  if (before === undefined || compareCoordNums(number, before) > 0) numbers.set(key, number);
}
