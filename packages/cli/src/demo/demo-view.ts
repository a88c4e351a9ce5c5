import { escapeText } from '@paxakos/settings';
import type { NodeProcess } from './node-process.ts';

/** The data that a view shows. */
export interface Dashboard {
  readonly phase: string;
  readonly nodes: readonly NodeProcess[];
  readonly acknowledged: number;
  readonly total: number | undefined;
}

/** Shows the progress of a demonstration. */
export interface DemoView {
  event(text: string): void;
  draw(dashboard: Dashboard): void;
  /** Ends the view. Its last output stays visible. */
  close(): void;
}

/** Returns the seconds since the start, as a timestamp for events. */
export function stampOf(startedAt: number): string {
  return `${((performance.now() - startedAt) / 1_000).toFixed(1).padStart(6)} s`;
}

/** Escapes control characters, except for line feeds. A text may contain the stack trace of a node. */
export function printable(text: string): string {
  return text.replace(/[^\n]+/g, (line) => escapeText(line, 4_000));
}

/** Formats a number with thousands separators. */
export function formatNumber(count: number): string {
  return count.toLocaleString('en');
}

/** Describes the phase and its progress. */
export function progressOf({ phase, acknowledged, total }: Dashboard): string {
  if (acknowledged === 0) return phase;
  const of = total === undefined ? '' : ` of ${formatNumber(total)}`;
  return `${phase}: ${formatNumber(acknowledged)}${of} acknowledged`;
}

export function nodeLine({ id, pid, status, appendsPerSecond }: NodeProcess): string {
  if (status === undefined) return `${id}  down`;
  const round = formatNumber(status.round).padStart(11);
  const rate = formatNumber(Math.round(appendsPerSecond)).padStart(8);
  const named = status.participation === 'active' ? status.status : `${status.status} (${status.participation})`;
  return `${id}  ${named.padEnd(12)} round ${round}   leader ${status.leader ?? '-'}   ${rate} appends/s   process ${pid}`;
}
