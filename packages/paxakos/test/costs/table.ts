import type { CallResult, Costs } from './measure.ts';

/** The widths are fixed, so that a new figure changes no other line. */
export const line = (label: string, figures: readonly (number | string)[], failures = ''): string =>
  `${label.padEnd(16)}${figures.map((figure) => String(figure).padStart(11)).join('')}  ${failures}`.trimEnd();

/** The first line of the table. */
export const heading: string = line('', ['rounds', 'syncs', 'bytes', 'calls', 'median ms', 'worst ms'], 'failed');

/** Returns the lines of one workload: its totals, and each kind of call if there are several. */
export function linesOf(title: string, { bytes, results, rounds, syncs }: Costs): string {
  const kinds = [...new Set(results.map(({ kind }) => kind))];
  const parts = kinds.map((kind) =>
    callsLine(
      kind,
      ['', '', ''],
      results.filter((result) => result.kind === kind),
    ),
  );
  return [title, callsLine('all', [rounds, syncs, bytes], results), ...(kinds.length > 1 ? parts : [])].join('\n');
}

function callsLine(label: string, spent: readonly (number | string)[], results: readonly CallResult[]): string {
  const latencies = Float64Array.from(results, ({ latencyMs }) => latencyMs).sort();
  const shown = [latencies[latencies.length >> 1], latencies.at(-1)].map((ms) => Number(ms).toFixed(1));
  const failures = results.flatMap(({ failure }) => failure ?? []).sort();
  const counts = [...new Set(failures)].map((code) => `${failures.filter((each) => each === code).length} ${code}`);
  return line(`  ${label}`, [...spent, results.length, ...shown], counts.join(', '));
}
