// The record's `line` is the order in which the processes of a schedule try to claim a run. It affects only which process runs a tick, and never
// how often a tick runs.
import type { NodeId } from '@paxakos/core/contracts';
import type { ScheduleRecord } from '../record/schedule-record.ts';

/** The record's `line` ranks at most this many processes. Other processes try to claim a run after a random delay, later than the first in `line`. */
const lineMax = 8;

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
export function rejoined(record: ScheduleRecord, id: NodeId): ScheduleRecord {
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
