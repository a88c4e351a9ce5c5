import { readFileSync, writeFileSync } from 'node:fs';
import type { Result } from './measure-row.ts';
import { manualTable } from './result-tables.ts';

/** Replaces the marked parts of the page at `path`. `setting` describes the machine. */
export function writeFigures(path: string, setting: string, results: readonly Result[]): void {
  const parts = {
    machine: `Machine: ${setting}.`,
    calls: manualTable(results, ['startReplica', 'startNode', 'connect']),
    operators: manualTable(results, ['cli', 'admin']),
  };
  let page = readFileSync(path, 'utf8');
  for (const [name, text] of Object.entries(parts)) {
    const [begin, end] = [`<!-- bench: ${name} -->`, '<!-- bench: end -->'];
    const part = new RegExp(`${begin}.*?${end}`, 's');
    if (!part.test(page)) throw new Error(`${path} lacks the lines ${begin} and ${end}: add them`);
    page = page.replace(part, () => `${begin}\n\n${text}\n\n${end}`);
  }
  writeFileSync(path, page);
}
