// The record's `line` is the order in which the processes of a schedule try to claim a run. It affects only which process runs a tick, and never
// how often a tick runs.
import type { Clock, NodeId, Random } from '@paxakos/core/contracts';
import { hasEnded, type ScheduleRecord } from '../record/schedule-record.ts';

/** The record's `line` ranks at most this many processes. Other processes try to claim a run after a random delay, later than the first in `line`. */
const lineMax = 8;
/** A process waits a random time of up to this many milliseconds before it joins `line`. The limit doubles with each attempt that fails. */
const joinMsMax = 1_000;
/** While `line` has fewer processes than this, the limit is `urgentMsMax`, because the retry of a failed run must find another process in `line`. */
const lineMin = 3;
const urgentMsMax = 50;

/**
 * Inserts a new process into `line`, the order in which processes try to claim a run. The random `fraction`, from 0 to 1, chooses the position, so
 * that different schedules spread over the processes.
 */
export function joined(record: ScheduleRecord, id: NodeId, fraction: number): ScheduleRecord {
  if (record.line?.includes(id)) return record;
  const line = (record.line ?? []).slice(0, lineMax - 1);
  return { ...record, line: line.toSpliced(Math.floor(fraction * (line.length + 1)), 0, id) };
}

/** Appends a process that was dropped from `line`, unless `line` is full. */
function rejoined(record: ScheduleRecord, id: NodeId): ScheduleRecord {
  const { line = [] } = record;
  return line.includes(id) || line.length >= lineMax ? record : { ...record, line: [...line, id] };
}

/**
 * Called when the process `id` claims a run. Drops the processes ahead of it from `line`, because they did not claim the run, and may be dead. Those
 * that are alive add themselves again.
 */
export function overtakenBy(record: ScheduleRecord, id: NodeId): ScheduleRecord {
  const { line = [] } = record;
  return line[0] === id || line.length === 0 ? record : { ...record, line: line.slice(Math.max(1, line.indexOf(id))) };
}

export function sentBack(record: ScheduleRecord, id: NodeId): ScheduleRecord {
  const { line } = record;
  return line?.includes(id) ? { ...record, line: [...line.filter((each) => each !== id), id] } : record;
}

/** Returns 0 for the first process in `line`, up to 1 for the last one, and `undefined` for a process that is not in it. */
export function rankOf({ line = [] }: ScheduleRecord, id: NodeId): number | undefined {
  return line.includes(id) ? line.indexOf(id) / Math.max(1, line.length - 1) : undefined;
}

interface JoinerParts {
  readonly id: NodeId;
  readonly clock: Clock;
  readonly random: Random;
}

/**
 * Decides when one process adds itself to `line`. Each write wakes all processes of the schedule, and conflicts with their writes. So a
 * process tries at once only if it starts while `line` has a vacancy. Otherwise it waits a random time, and does nothing if others have filled
 * `line` meanwhile (H134). A process that has just started may displace the last one of a full `line`, so that it gets a share of the schedules.
 *
 * Call `follow` with each version of the record, `appliedTo` to decide on a write, and `noteAttempt` once the write is decided.
 */
export class LineJoiner {
  /** The time of the next attempt, on this process's clock. */
  joinsAt: number = Number.POSITIVE_INFINITY;
  readonly #parts: JoinerParts;
  readonly #fraction: number;
  /** The `line` that this process has last seen. */
  #seen: readonly NodeId[] | undefined;
  /** True until this process has been in `line`, or has given way to another one. */
  #isNew = true;
  #attemptCount = 0;

  constructor(parts: JoinerParts) {
    this.#parts = parts;
    this.#fraction = parts.random();
  }

  follow(record: ScheduleRecord | undefined): void {
    const line = record?.line ?? [];
    const before = this.#seen;
    this.#seen = line;
    const isListed = line.includes(this.#parts.id);
    const isFull = line.length >= lineMax;
    const hasOtherJoined = before !== undefined && line.some((each) => !before.includes(each));
    if (isListed) this.#attemptCount = 0;
    if (isListed || (isFull && hasOtherJoined)) this.#isNew = false;
    const isNeedless = isListed || (isFull && !this.#isNew) || (record !== undefined && hasEnded(record));
    if (isNeedless) this.joinsAt = Number.POSITIVE_INFINITY;
    else if (record === undefined || (before === undefined && !isFull)) this.joinsAt = this.#parts.clock.now();
    else if (hasOtherJoined || !Number.isFinite(this.joinsAt)) this.#backOff(line);
  }

  #backOff(line: readonly NodeId[]): void {
    const { clock, random } = this.#parts;
    const msMax = (line.length < lineMin ? urgentMsMax : joinMsMax) * 2 ** this.#attemptCount;
    this.joinsAt = clock.now() + random() * msMax;
  }

  /** Returns the record with this process in `line`, if it is time for an attempt. */
  appliedTo(record: ScheduleRecord): ScheduleRecord {
    const { id, clock } = this.#parts;
    if (clock.now() < this.joinsAt) return record;
    return this.#isNew ? joined(record, id, this.#fraction) : rejoined(record, id);
  }

  /** Ends an attempt that is due. If its write meets a conflict or a full quota, the next change of the record causes another attempt. */
  noteAttempt(): void {
    if (this.#parts.clock.now() < this.joinsAt) return;
    this.joinsAt = Number.POSITIVE_INFINITY;
    this.#attemptCount += 1;
  }
}
