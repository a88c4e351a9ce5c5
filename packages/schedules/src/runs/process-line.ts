// The order in which the processes of a schedule try to claim a run. It affects only who runs a tick, and never how often.
import type { NodeId } from '@paxakos/core/contracts';
import type { ScheduleRecord } from '../record/schedule-record.ts';

/** Further processes have no place, and try at a random time after the first one. */
const lineMax = 8;

/** Gives a new process a place, so that different schedules spread over the processes. `fraction` is random, from 0 to 1. */
export function joined(record: ScheduleRecord, id: NodeId, fraction: number): ScheduleRecord {
  if (record.line?.includes(id)) return record;
  const line = (record.line ?? []).slice(0, lineMax - 1);
  return { ...record, line: line.toSpliced(Math.floor(fraction * (line.length + 1)), 0, id) };
}

/** Puts a process that has lost its place at the end, if there is room. */
export function rejoined(record: ScheduleRecord, id: NodeId): ScheduleRecord {
  const { line = [] } = record;
  return line.includes(id) || line.length >= lineMax ? record : { ...record, line: [...line, id] };
}

/** Removes the processes that have let `id` go first. Those that live will rejoin. */
export function overtakenBy(record: ScheduleRecord, id: NodeId): ScheduleRecord {
  const { line = [] } = record;
  return line[0] === id || line.length === 0 ? record : { ...record, line: line.slice(Math.max(1, line.indexOf(id))) };
}

export function sentBack(record: ScheduleRecord, id: NodeId): ScheduleRecord {
  const { line } = record;
  return line?.includes(id) ? { ...record, line: [...line.filter((each) => each !== id), id] } : record;
}

/** Returns 0 for the first process, up to 1 for the last one, and `undefined` for one without a place. */
export function rankOf({ line = [] }: ScheduleRecord, id: NodeId): number | undefined {
  return line.includes(id) ? line.indexOf(id) / Math.max(1, line.length - 1) : undefined;
}
