// Goal: if the leader is killed, cut off or paused under load, every node that can receive messages has the right leader hint within 1 s,
// and every append on another node succeeds and takes effect once. Method: clusters with the default features of `startNode`, on a
// virtual clock. SEEDS sets the number of seeds, and FROM the first seed.
import { seedCount } from '@paxakos/testing';
import test from 'ava';
import { agreedLeader } from '../../src/drill/agreed-leader.ts';
import { FailingCluster, type Fault } from './failing-cluster.ts';
import type { Append } from './virtual-load.ts';

const hintMsMax = 1_000;
const faults: readonly Fault[] = ['killed', 'cut off', 'paused', 'muted'];

/** Returns the appends whose results are wrong. Only an append without a ticket on the former leader may fail. */
function wrongAppends(appends: readonly Append[], log: readonly string[], former: string): readonly string[] {
  return appends.flatMap(({ hasTicket, id, node, result }) => {
    const place = log.indexOf(id) + 1;
    if (log.lastIndexOf(id) + 1 !== place) return [`${id} has taken effect twice`];
    if (result === undefined) return [];
    if ('outcome' in result)
      return result.outcome === place ? [] : [`${id} returns ${String(result.outcome)}, not ${place}`];
    const mayFail =
      node === former && !hasTicket && (place === 0 || (result.error as { effect?: string }).effect !== 'none');
    return mayFail ? [] : [`${id} fails on ${node}: ${String(result.error)}`];
  });
}

async function run(seed: number) {
  const fault = faults[seed % faults.length] as Fault;
  const cluster = await FailingCluster.loaded(seed);
  const { load } = cluster;
  const former = agreedLeader(cluster.nodes) as string;
  const others = cluster.ids.filter((id) => id !== former);
  if (fault === 'killed' || fault === 'paused') load.resting.add(former);
  const struck = load.appends.filter(({ node, result }) => node !== former && result === undefined).length;
  cluster.strike(former, fault);
  const hintsMs = [await cluster.agreementMs(fault === 'muted' ? cluster.ids : others, hintMsMax)];
  if (fault !== 'killed') {
    cluster.mend(former);
    load.resting.delete(former);
    hintsMs.push(await cluster.agreementMs(cluster.ids, hintMsMax));
  }
  for (const id of cluster.ids) load.resting.add(id);
  const awaited = load.appends.filter(({ node }) => fault !== 'killed' || node !== former);
  await cluster.clock.until(() => awaited.every(({ result }) => result !== undefined));
  const reader = cluster.node(others[0] as string);
  const log = await cluster.clock.run(reader.read((state) => [...state.log], { consistency: 'linearizable' }));
  const problems = [
    ...(hintsMs.some((ms) => ms > hintMsMax) ? [`wrong hints (right after ${hintsMs.join(' and ')} ms)`] : []),
    ...wrongAppends(load.appends, log, former),
  ];
  const described = problems.map((problem) => `seed ${seed}, ${former} is ${fault}: ${problem}`);
  return { hintMs: hintsMs[0] as number, appends: awaited.length, struck, problems: described };
}

test('failover: leader hints are right within 1 s, and no append on a follower or with a ticket ends unknown', async (t) => {
  t.timeout(3_600_000);
  const [from, seeds] = [Number(process.env['FROM'] ?? 0), seedCount(20, 4)];
  const runs: Awaited<ReturnType<typeof run>>[] = [];
  for (let seed = from; seed < from + seeds; seed += 1) runs.push(await run(seed));
  const sum = (name: 'appends' | 'struck'): number => runs.reduce((total, each) => total + each[name], 0);
  const times = runs.map(({ hintMs }) => hintMs).sort((a, b) => a - b);
  t.log(`${seeds} runs: right hints after ${times[seeds >> 1]} ms (median), ${times.at(-1)} ms at most`);
  t.log(`${sum('appends')} appends; ${sum('struck')} were in progress on a follower at the moment of the fault`);
  t.deepEqual(
    runs.flatMap(({ problems }) => problems),
    [],
  );
  t.true(sum('struck') > 0);
});
