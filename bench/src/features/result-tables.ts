import { figure, table } from '../compare/report.ts';
import type { Result } from './measure-row.ts';
import type { Row } from './row.ts';
import { vias as allVias, type Via } from './stage.ts';

/** A second build counts as faster only beyond this factor, because repetitions differ. */
const noise = 1.2;

export const ratioOf = ({ own, peer }: Result): number => own / peer;
export const rough = (ratio: number): string => ratio.toFixed(ratio < 1 ? 2 : 1);

export function amountOf({ unit }: Row, value: number): string {
  if (unit !== undefined) return `${figure(value)} ${unit}`;
  return value < 1 ? `${figure(value * 1_000)} µs` : `${figure(value)} ms`;
}

function targetOf(result: Result): string {
  const { target, vias } = result.row;
  if (target === undefined || result.via !== vias[0]) return '';
  return `${target}: ${ratioOf(result) <= target ? 'met' : 'MISSED'}`;
}

function changeOf({ row, other }: Result): string[] {
  if (other === undefined) return [];
  return [amountOf(row, other.figure), `${other.ratio.toFixed(2)}${other.ratio > noise ? ' WORSE' : ''}`];
}

/** Returns a table with a line for each result. The highest ratio comes first. */
export function ratioTable(results: readonly Result[]): string {
  const lines = results
    .toSorted((one, other) => ratioOf(other) - ratioOf(one))
    .map((result) => {
      const { row, via, own, peer } = result;
      const amounts = [amountOf(row, own), `${row.peer}: ${amountOf(row, peer)}`];
      return [row.name, via, ...amounts, rough(ratioOf(result)), targetOf(result), ...changeOf(result)];
    });
  const ofOther = results.some(({ other }) => other !== undefined) ? ['other build', 'this : other'] : [];
  return table(['row', 'through', 'paxakos', 'peer', 'ratio', 'target', ...ofOther], lines);
}

const headings: Readonly<Record<Via, string>> = {
  startReplica: '`startReplica`',
  startNode: '`startNode`',
  connect: '`connect`',
  cli: 'command line',
  admin: 'admin route',
};

/** Returns a table with a line for each row, and a column for each interface that has a result. */
export function manualTable(results: readonly Result[]): string {
  const vias = allVias.filter((via) => results.some((each) => each.via === via));
  const lines = [...new Map(results.map(({ row, peer }) => [row, peer]))].map(([row, peer]) => {
    const cells = vias.map((via) => {
      const result = results.find((each) => each.row === row && each.via === via);
      return result === undefined ? '' : `${amountOf(row, result.own)} (${rough(ratioOf(result))})`;
    });
    return [row.title, `${row.peer}: ${amountOf(row, peer)}`, ...cells];
  });
  const head = ['operation', 'peer', ...vias.map((via) => headings[via])];
  return [head, head.map(() => '---'), ...lines].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}
