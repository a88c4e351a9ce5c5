import { constants } from 'node:os';
import type { BusName } from './bench-bus.ts';
import { measure, measureIdle, measureInTurns } from './bench-cluster.ts';
import { type BenchOptions, parseBenchOptions } from './bench-options.ts';
import { compare, machine } from './compare/compare.ts';
import { printFeatures } from './features/print-features.ts';
import { printStarts } from './large/print-starts.ts';
import { printMemory } from './memory/print-memory.ts';
import type { PartName } from './one-machine/parts.ts';
import { printTools } from './one-machine/print-tools.ts';
import { runInstalled } from './other-build.ts';
import { printEditGuardCost } from './print-edit-guard-cost.ts';
import { printHandOver } from './print-hand-over.ts';
import { printMaps } from './print-maps.ts';
import { printMetricsCost } from './print-metrics-cost.ts';
import { printOverlap } from './print-overlap.ts';
import { printReads } from './print-reads.ts';
import { printReplicas } from './print-replicas.ts';
import { printTakeover } from './print-takeover.ts';
import { rawRate } from './raw-rate.ts';
import type { Load, LoadResult } from './run-load.ts';
import type { NodeUsage } from './usage-meter.ts';

const rawFrames = 200_000;

/** The number of measurements of which the table shows the median. */
const tableTurns = 15;

function loadsOf(scale: number): readonly Load[] {
  return [
    { inFlight: 1, operations: Math.ceil(3_000 * scale) },
    { inFlight: 16, operations: Math.ceil(30_000 * scale) },
    { inFlight: 256, operations: Math.ceil(100_000 * scale) },
  ];
}

const rounded = (count: number): string => Math.round(count).toLocaleString('en');

/** Measures appends over one bus, and prints the result of each load. */
async function printAppends(options: BenchOptions): Promise<void> {
  const { isDurable, isAuthenticated } = options;
  const kind = `${isDurable ? 'durable' : 'volatile'}${isAuthenticated ? ', authenticated' : ''}`;
  const loads = loadsOf(options.scale);
  for (const [index, { perSecond, medianMs, p99Ms }] of (await measure(options, loads)).entries()) {
    const figures = `${Math.round(perSecond)} appends/s, median ${medianMs.toFixed(2)} ms, p99 ${p99Ms.toFixed(2)} ms`;
    console.log(`${kind}, ${loads[index]?.inFlight} in flight: ${figures}`);
  }
}

/** Prints the resources that each node of an idle cluster uses per minute. */
async function printIdle(options: BenchOptions): Promise<void> {
  const minutes = options.scale;
  console.log('| node | messages sent | received | kB | entries | syncs | CPU |');
  console.log('| --- | --- | --- | --- | --- | --- | --- |');
  for (const [index, [before, after]] of (await measureIdle(options, minutes * 60_000)).entries()) {
    const perMinute = (name: keyof NodeUsage): number => (after[name] - before[name]) / minutes;
    const counts = [rounded(perMinute('sent')), rounded(perMinute('received')), rounded(perMinute('bytes') / 1_000)];
    const cells = [index + 1, ...counts, perMinute('entries'), perMinute('syncs'), `${rounded(perMinute('cpuMs'))} ms`];
    console.log(`| ${cells.join(' | ')} |`);
  }
}

/** Prints a table with the results for each bus, with plain and with authenticated frames, and with its client library alone. */
async function printTable(buses: readonly BusName[], { isDurable, scale }: BenchOptions): Promise<void> {
  console.log(`| bus | frames | 1 in flight: median | p99 | 16 in flight | 256 in flight | raw client | 256 : raw |`);
  console.log('| --- | --- | --- | --- | --- | --- | --- | --- |');
  const targets = buses.flatMap((bus) => [false, true].map((isAuthenticated) => ({ bus, isAuthenticated, isDurable })));
  const results = await measureInTurns(targets, loadsOf(scale / tableTurns), tableTurns);
  const raws = new Map<BusName, number>();
  for (const bus of buses) raws.set(bus, await rawRate(bus, rawFrames * scale));
  for (const [index, { bus, isAuthenticated }] of targets.entries()) {
    const runs = results[index] as readonly (readonly LoadResult[])[];
    const median = (load: number, figure: 'medianMs' | 'p99Ms' | 'perSecond'): number =>
      runs.map((run) => (run[load] as LoadResult)[figure]).sort((a, b) => a - b)[tableTurns >> 1] as number;
    const raw = raws.get(bus) as number;
    const cells = [
      bus,
      isAuthenticated ? 'authenticated' : 'plain',
      `${median(0, 'medianMs').toFixed(2)} ms`,
      `${median(0, 'p99Ms').toFixed(2)} ms`,
      `${rounded(median(1, 'perSecond'))}/s`,
      `${rounded(median(2, 'perSecond'))}/s`,
      `${rounded(raw)} frames/s`,
      (median(2, 'perSecond') / raw).toFixed(2),
    ];
    console.log(`| ${cells.join(' | ')} |`);
  }
}

const printers: Readonly<Record<PartName, (options: BenchOptions) => Promise<void>>> = {
  tools: printTools,
  replicas: printReplicas,
  overlap: printOverlap,
  starts: printStarts,
  maps: printMaps,
  memory: printMemory,
};

async function printParts(options: BenchOptions): Promise<void> {
  console.log(`${machine()}\npaxakos: ${import.meta.resolve('paxakos')}`);
  for (const part of options.parts) {
    console.log(`\n--${part}\n`);
    await printers[part](options);
  }
}

async function main(options: BenchOptions): Promise<void> {
  // The library for plots takes long to load.
  if (options.page !== undefined) (await import('./page/write-page.ts')).writePage(options.page);
  else if (options.peers !== undefined) await compare(options.peers);
  else if (options.features !== undefined) await printFeatures(options.features);
  else if (options.idle) await printIdle(options);
  else if (options.tarballs !== undefined)
    process.exitCode = await runInstalled(options.tarballs.folder, options.tarballs.args);
  else if (options.parts.length > 0) await printParts(options);
  else if (options.takeover) await printTakeover(options);
  else if (options.handOver) await printHandOver(options);
  else if (options.metrics) await printMetricsCost(options, Math.ceil(40 * options.scale));
  else if (options.editGuard) await printEditGuardCost(Math.ceil(41 * options.scale));
  else if (options.reads) await printReads(options, 3_000 * options.scale);
  else if (options.all !== undefined) await printTable(options.all, options);
  else if (options.raw === undefined) await printAppends(options);
  else
    for (const bus of options.raw)
      console.log(`${bus}: ${rounded(await rawRate(bus, rawFrames * options.scale))} frames/s`);
}

// Unlike the default action of a signal, an exit ends the servers and deletes their directories.
for (const signal of ['SIGINT', 'SIGTERM'] as const)
  process.once(signal, () => process.exit(128 + constants.signals[signal]));

let options: BenchOptions | undefined;
try {
  options = parseBenchOptions(process.argv.slice(2));
  await main(options);
} catch (error) {
  console.error(`bench: ${(error as Error).message}`);
  process.exit(options === undefined ? 2 : 1);
}
