// The record's `line` is the order in which the processes of a schedule try to claim a run. It affects only which process runs a tick, and never
// how often a tick runs.
import type { NodeId } from '@paxakos/core/contracts';
import type { ScheduleRecord } from '../record/schedule-record.ts';

/** The maximum length of `line`. Processes that are not in it try at a random time after the first process. */
const lineMax = 8;

/** Inserts a new process at a random position, so that different schedules spread over the processes. `fraction` is from 0 to 1. */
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

/** Called when `id` claims a run. Drops the processes ahead of it, which may be dead. Those that are alive will rejoin. */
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
