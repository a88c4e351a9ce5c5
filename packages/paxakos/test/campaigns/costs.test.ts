// Goal: a change in what appends cost shows in a diff. Method: run each workload on a virtual clock, and compare its failed calls, rounds,
// syncs, bytes and latencies with the stored table. `PAXAKOS_GOLDEN=update` writes the table anew, and the difference needs a review.
import { readFileSync, writeFileSync } from 'node:fs';
import test from 'ava';
import { jobRunLines } from '../costs/job-runs.ts';
import { measure } from '../costs/measure.ts';
import { heading, linesOf } from '../costs/table.ts';
import { workloads } from '../costs/workloads.ts';

const path = 'test/costs/table.txt';

test('costs: each workload costs what the table says', async (t) => {
  const blocks = [heading];
  for (const workload of workloads) blocks.push(linesOf(workload.title, await measure(workload)));
  blocks.push(await jobRunLines());
  const table = `${blocks.join('\n\n')}\n`;
  if (process.env['PAXAKOS_GOLDEN'] === 'update') writeFileSync(path, table);
  t.is(table, readFileSync(path, 'utf8'));
});
