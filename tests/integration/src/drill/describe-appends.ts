import type { DrillReport } from './drill-node.ts';

/** Summarises the appends of several reports in one line. */
export function describeAppends(reports: readonly DrillReport[]): string {
  const sum = (name: 'appends' | 'wrongEffects'): number => reports.reduce((total, report) => total + report[name], 0);
  const failures = reports.flatMap((report) => report.failures);
  const unknown = failures.filter(({ effect }) => effect === 'unknown');
  const withTicket = unknown.filter(({ hasTicket }) => hasTicket).length;
  const codes = failures.length === 0 ? '' : ` (${[...new Set(failures.map(({ code }) => code))].join(', ')})`;
  const slowestMs = Math.max(0, ...reports.map((report) => report.slowestMs));
  return [
    `${sum('appends')} appends`,
    `${failures.length} failed${codes}`,
    `${withTicket} unknown with a ticket`,
    `${unknown.length - withTicket} unknown without one`,
    `${sum('wrongEffects')} wrong effects`,
    `slowest ${slowestMs.toFixed(0)} ms`,
  ].join(', ');
}
