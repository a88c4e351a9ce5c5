import { existsSync, readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { SoakCluster } from './soak-cluster.ts';
import type { SoakReport } from './soak-node.ts';

const megabytes = (bytes: number): string => `${Math.round(bytes / 1e6)} MB`;

/** Returns the processor time that the host of a virtual machine has withheld from it so far, in ms. Returns 0 except on Linux. */
function stolenMs(): number {
  return existsSync('/proc/stat') ? Number(readFileSync('/proc/stat', 'latin1').split(/\s+/)[8]) * 10 : 0;
}

function describe(id: string, report: SoakReport): string {
  const { appends, failed, medianMs, p99Ms, slowestMs } = report;
  const appending = `${appends} appends (${failed} failed), median ${medianMs.toFixed(1)} ms, p99 ${p99Ms.toFixed(0)} ms, slowest ${slowestMs.toFixed(0)} ms`;
  const pausing = `longest pause ${report.pauseMs.toFixed(0)} ms, p99.9 ${report.pauseP999Ms.toFixed(1)} ms, longest turn ${report.turnCpuMs.toFixed(0)} ms of CPU, longest wait for a CPU ${report.turnWaitMs.toFixed(0)} ms`;
  const rest = `elected ${report.elected} times, ${report.leasesLost} leases lost, ${megabytes(report.rssBytes)}, ${Math.round(report.cpuShare * 100)} % of a core, ${report.verify}`;
  return `${id}: ${appending}; ${pausing}; ${rest}`;
}

/** Returns the worst figures of all reports, and the sums of their counts. */
function summaryOf(reports: readonly SoakReport[]): string {
  type Figure = Exclude<keyof SoakReport, 'verify'>;
  const worst = (name: Figure): number => Math.max(...reports.map((report) => report[name]));
  const sum = (name: Figure): number => reports.reduce((total, report) => total + report[name], 0);
  const counts = `${sum('appends')} appends (${sum('failed')} failed, ${sum('slow')} over 100 ms), ${sum('elected')} elections, ${sum('leasesLost')} leases lost`;
  return `in all: ${counts}; at worst: p99 ${worst('p99Ms').toFixed(0)} ms, pause ${worst('pauseMs').toFixed(0)} ms, ${megabytes(worst('rssBytes'))}`;
}

/**
 * Runs three nodes with a large state for several minutes, and prints what their users would notice: pauses, slow appends,
 * elections, lost leases and memory. Meanwhile, one node loses its disk.
 */
export async function soak(args: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      'state-mb': { type: 'string', default: '200' },
      'text-bytes': { type: 'string', default: '1000' },
      'on-heap': { type: 'boolean', default: false },
      appends: { type: 'string', default: '500' },
      minutes: { type: 'string', default: '10' },
    },
  });
  const textBytes = Number(values['text-bytes']);
  const texts = Math.ceil((Number(values['state-mb']) * 1e6) / textBytes);
  const runMs = Number(values.minutes) * 60_000;
  const reportMs = Math.min(30_000, runMs / 4);
  const root = await mkdtemp(join(tmpdir(), 'paxakos-soak-'));
  const cluster = new SoakCluster({ root, texts, textBytes, onHeap: values['on-heap'] });
  try {
    await cluster.start();
    const small = await cluster.status('a');
    let startedAt = performance.now();
    await cluster.fill();
    const full = await cluster.status('a');
    console.log(
      `filled in ${Math.round((performance.now() - startedAt) / 1_000)} s: ${megabytes(small.rssBytes)} before, ${megabytes(full.rssBytes)} after`,
    );
    await cluster.reports();
    await cluster.run(Number(values.appends));
    startedAt = performance.now();
    let hasLostDisk = false;
    const reports: SoakReport[] = [];
    for (;;) {
      const stolenBefore = stolenMs();
      await sleep(reportMs);
      console.log(`the host has withheld ${stolenMs() - stolenBefore} ms of processor time`);
      for (const [id, report] of await cluster.reports()) {
        console.log(describe(id, report));
        reports.push(report);
      }
      if (hasLostDisk && performance.now() >= startedAt + runMs) break;
      if (hasLostDisk || performance.now() < startedAt + runMs * 0.4) continue;
      hasLostDisk = true;
      const tookMs = await cluster.loseDisk('c');
      console.log(`c has lost its disk, and has caught up after ${(tookMs / 1_000).toFixed(1)} s`);
    }
    console.log(summaryOf(reports));
  } finally {
    await cluster.stop();
    await rm(root, { recursive: true, force: true });
  }
}
