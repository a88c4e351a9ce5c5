import { join } from 'node:path';
import { figure } from '../compare/report.ts';
import { replaceParts } from '../page/replace-parts.ts';
import { storeRows } from '../stores/store-rows.ts';
import { callRows, jobRows } from './call-rows.ts';
import type { Result } from './measure-row.ts';
import { operatorRows } from './operator-rows.ts';
import { processRows } from './process-rows.ts';
import { amountOf, manualTable, ratioOf, rough } from './result-tables.ts';
import type { Row } from './row.ts';

/** Returns the figures with which the README sums the manual up. */
function summaryOf(results: readonly Result[]): string {
  const ofReplica = (name: string): Result =>
    results.find(({ row, via }) => row.name === name && via === 'startReplica') as Result;
  const line = (title: string, name: string, isRate = false): string => {
    const result = ofReplica(name);
    const amount = (ms: number): string => (isRate ? `${figure(1_000 / ms)} a second` : amountOf(result.row, ms));
    return `| ${title} | ${amount(result.own)} | ${result.row.peer}: ${amount(result.peer)} | ${rough(ratioOf(result))} |`;
  };
  return [
    '| call | replica | peer | time, as a multiple |',
    '| --- | --- | --- | --- |',
    line('a lock, in a new process', 'new-lock'),
    line('a lock, in a warm process', 'lock-1'),
    line('locks, 64 in flight', 'lock-64', true),
    line('jobs, 16 at a time', 'jobs-16', true),
  ].join('\n');
}

/** Replaces the figures in the manual and in the README of the clone at `root`. `setting` describes the machine. */
export function writeFigures(root: string, setting: string, results: readonly Result[]): void {
  const tableOf = (rows: readonly Row[]): string => manualTable(results.filter(({ row }) => rows.includes(row)));
  replaceParts(join(root, 'docs', 'performance.md'), {
    machine: `Machine: ${setting}.`,
    calls: tableOf(callRows),
    jobs: tableOf(jobRows),
    stores: tableOf(storeRows),
    operators: tableOf(operatorRows),
    processes: tableOf(processRows),
  });
  replaceParts(join(root, 'README.md'), { summary: summaryOf(results) });
}
