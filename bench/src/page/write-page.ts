import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cases } from '../compare/cases.ts';
import { caseTable, type Report } from '../compare/report.ts';
import { isMeasured, select } from '../compare/targets.ts';
import { peerTable } from './peer-table.ts';
import { plotsOf } from './plots.ts';
import { replaceParts } from './replace-parts.ts';

const repository = fileURLToPath(new URL('../../..', import.meta.url));

/** Writes the report of a JSON file into the marked parts of the manual and of both READMEs, and its plots into `docs/performance`. */
export function writePage(file: string, root: string = repository): void {
  const report = readReport(file);
  const missing = select(undefined).filter((name) => !isMeasured(report, name));
  if (missing.length > 0)
    console.error(`the report lacks ${missing.length} cases, such as ${missing[0]}: the page leaves them out`);
  const versions = Object.entries(report.versions).map(([program, version]) => `${program} ${version}`);
  const isListed = (name: string): boolean => cases.some((each) => each.name === name && each.crowd === undefined);
  const warning = report.isBusy
    ? '\n- **The figures of this run are provisional: other work occupied the processors.**'
    : '';
  const parts = {
    run: `- Command: \`${report.command}\`\n- Machine: ${report.machine}\n- Servers: ${versions.join(', ') || 'none'}${warning}`,
    cases: caseTable(Object.fromEntries(Object.entries(report.samples).filter(([name]) => isListed(name)))),
  };
  const plots = plotsOf(report);
  replaceParts(join(root, 'bench', 'README.md'), parts);
  replaceParts(join(root, 'README.md'), { peers: peerTable(report, ['etcd']) });
  replaceParts(join(root, 'docs', 'performance.md'), { peers: peerTable(report, ['etcd', 'Redis']) });
  const folder = join(root, 'docs', 'performance');
  mkdirSync(folder, { recursive: true });
  for (const [name, svg] of Object.entries(plots)) writeFileSync(join(folder, name), svg);
}

function readReport(file: string): Report {
  const text = readFileSync(file, 'utf8');
  try {
    const report = JSON.parse(text) as Report;
    if (typeof report.samples === 'object' && typeof report.versions === 'object') return report;
  } catch {}
  throw new Error(`--page is ${JSON.stringify(file)}, which holds no report: write one with --peers --json FILE`);
}
