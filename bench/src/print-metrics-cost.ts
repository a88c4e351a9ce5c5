import { busNameOf } from './bench-bus.ts';
import { type BenchTarget, leaderFirst, type Runner, startNodes } from './bench-cluster.ts';
import type { Load } from './run-load.ts';
import { Scope } from './scope.ts';

/** A turn has a fixed number of appends, so that its processor time means something on a busy machine, too. */
const loads: readonly Load[] = [
  { inFlight: 256, operations: 8_000 },
  { inFlight: 1, operations: 50 },
];
const warmUpTurns = 6;
const scrapes = 20;

interface Turn {
  readonly perSecond: number;
  /** The processor time of all three nodes for one append, in microseconds. */
  readonly cpuUs: number;
}

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] as number;

/**
 * Compares two clusters of `startNode`, of which one has metrics. They take short turns, so that a busy period of the machine affects both
 * alike. A change is the median over the pairs of turns. A median would hide rare scrapes, so they are measured by themselves.
 */
export async function printMetricsCost(target: BenchTarget, turns: number): Promise<void> {
  await using scope = new Scope();
  const plain = await startNodes(scope, target, 'plain');
  const measured = await startNodes(scope, target, 'measured');
  const cpuUsOf = async (nodes: readonly Runner[]): Promise<number> => {
    const processes = busNameOf(target.bus) === 'memory' ? nodes.slice(0, 1) : nodes;
    return (await Promise.all(processes.map(async (node) => node.cpuUs()))).reduce((sum, us) => sum + us);
  };
  const takeTurn = async (nodes: readonly Runner[], load: Load): Promise<Turn> => {
    const [leader] = await leaderFirst(nodes);
    const before = await cpuUsOf(nodes);
    const { operations, perSecond } = await (leader as Runner).run('append', load);
    return { perSecond, cpuUs: ((await cpuUsOf(nodes)) - before) / operations };
  };
  console.log('| in flight | appends/s without | with | change | CPU per append without | with | change |');
  console.log('| --- | --- | --- | --- | --- | --- | --- |');
  for (const load of loads) {
    const results = [plain, measured].map((nodes) => ({ nodes, turns: [] as Turn[] }));
    for (let turn = 0; turn < warmUpTurns + turns; turn += 1)
      for (const each of turn % 2 === 0 ? results : results.toReversed())
        each.turns.push(await takeTurn(each.nodes, load));
    const figures = (name: keyof Turn): number[][] =>
      results.map((each) => each.turns.slice(warmUpTurns).map((turn) => turn[name]));
    const rates = cellsOf(figures('perSecond'), (rate) => Math.round(rate).toLocaleString('en'));
    const times = cellsOf(figures('cpuUs'), (us) => `${us.toFixed(1)} µs`);
    console.log(`| ${[load.inFlight, ...rates, ...times].join(' | ')} |`);
  }
  const before = await cpuUsOf(measured);
  for (let count = 0; count < scrapes; count += 1) await measured[0]?.scrape();
  console.log(`\nCPU per scrape: ${(((await cpuUsOf(measured)) - before) / scrapes / 1_000).toFixed(1)} ms`);
}

function cellsOf([without = [], measured = []]: number[][], format: (value: number) => string): readonly string[] {
  const percent = 100 * (median(measured.map((value, turn) => value / (without[turn] as number))) - 1);
  return [format(median(without)), format(median(measured)), `${percent > 0 ? '+' : ''}${percent.toFixed(1)} %`];
}
