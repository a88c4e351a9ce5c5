// Goal: no node fails for a shortage of descriptors, memory or disk space, the cluster recovers when it ends, and a power cut meanwhile
// loses nothing (H126). Method: seeded shortages on the disks of nodes with short logs, together with crashes, stops, cuts and a new member.
import { failingFiles, seedCount } from '@paxakos/testing';
import test from 'ava';
import type { World } from '../../src/cluster/world.ts';
import { SeededRandom } from '../../src/engine/seeded-random.ts';
import type { Fault } from '../../src/faults/fault.ts';
import { Nemesis } from '../../src/faults/nemesis.ts';
import { checkedSimulation } from '../../src/options/simulation-options.ts';
import { ConvergencePhase } from '../../src/run/convergence-phase.ts';
import { worldOf } from './faulty-world.ts';

const loadMs = 16_000;

function faultsOf(random: SeededRandom, founders: readonly string[]): Fault[] {
  const faults = Array.from({ length: 5 }, (): Fault => {
    const [at, node, downMs] = [3_000 + random.below(loadMs - 4_000), random.pick(founders), random.below(2_000)];
    const others = founders.filter((id) => id !== node);
    return random.pick<Fault>([
      { at, kind: 'crash', node, downMs, isPowerCut: true, afterChanges: random.below(8) },
      { at, kind: 'blackout', downMs },
      { at, kind: 'stop', node, downMs },
      { at, kind: 'cut', forMs: 2 * downMs, ways: others.map((id) => [id, node] as const) },
    ]);
  });
  return [...faults, { at: 3_000 + random.below(6_000), kind: 'add', node: 'd', votes: true }];
}

/** Gives each disk timers, and two shortages. The first one hits all nodes at once. Notes each kind of file whose call has failed, and low space. */
function addShortages(world: World, random: SeededRandom, hit: Set<string>): void {
  const shortage = () => {
    const from = 2_500 + random.below(loadMs - 4_000);
    const code = random.pick(['EMFILE', 'ENFILE', 'ENOMEM', 'ENOSPC', 'ENOSPC']);
    return { from, to: Math.min(loadMs, from + random.pick([50, 1_000, 7_000])), code, share: random.pick([0.2, 1]) };
  };
  const common = shortage();
  for (const { disk } of world.hosts) {
    const shortages = [common, shortage()];
    const filesOf = disk.files.bind(disk);
    // A disk is nearly full for some time before it is full. The storage then makes small log files and keeps no old entries, and snapshots come sooner.
    const space = async (): Promise<{ freeBytes: number; totalBytes: number }> => {
      const { now } = world.scheduler;
      const isLow = shortages.some(({ code, from, to }) => code === 'ENOSPC' && now >= from - 3_000 && now < to);
      if (isLow) hit.add('low space');
      return { freeBytes: isLow ? 0 : 2 ** 30, totalBytes: 2 ** 30 };
    };
    disk.files = (life) =>
      failingFiles({ ...filesOf(life), after: life.after.bind(life), space }, ({ name, path, writesLog }) => {
        const { now } = world.scheduler;
        const { code, share = 0 } = shortages.find(({ from, to }) => now >= from && now < to) ?? {};
        // Only a call that opens something needs a descriptor. A failed check of the lock would end the work before it reaches its file.
        const needsIt = code === 'ENOMEM' ? !writesLog : ['open', 'list', 'syncDirectory', 'lock'].includes(name);
        const mayFail = code === 'ENOSPC' ? path.endsWith('.tmp') && !writesLog && name !== 'close' : needsIt;
        if (code === undefined || !mayFail || !random.chance(share)) return undefined;
        if (code === 'ENOSPC' && path.includes('.seg')) hit.add('no space for a log file');
        // This lets a start or a stop reject, as with a disk that hangs. `failures` shows whether a running node has failed.
        world.observe({ type: 'harmed', life, by: code === 'ENOSPC' ? code : 'hang' });
        if (name === 'open') hit.add(path.replace(/^.*\/|-\d+/g, ''));
        return code;
      });
  }
}

async function problemsOf(seed: number, hit: Set<string>): Promise<readonly string[]> {
  const random = new SeededRandom(seed, 'shortages');
  const founders = ['a', 'b', 'c'].slice(0, random.pick([1, 3, 3]));
  const settings = {
    retain: { entries: random.pick([20, 100_000]), bytes: 1_000_000 },
    segmentBytes: random.pick([4_096, 65_536]),
    snapshotEveryBytes: random.pick([3_000, 20_000]),
    tuning: { recentBytesMax: 1_000 },
    appendsPerSecond: 20,
    pages: 0,
  };
  const { world } = worldOf([], founders.length, settings, seed);
  const nemesis = new Nemesis(world, checkedSimulation({ seed }).changes);
  nemesis.plan(faultsOf(random, founders));
  addShortages(world, random, hit);
  const failures: string[] = [];
  const observe = world.observe.bind(world);
  const noting: World['observe'] = (observation) => {
    const event = observation.type === 'event' ? observation.event : undefined;
    if (event?.type === 'failure' || event?.type === 'hookError') failures.push(String(event.error));
    if (event?.type === 'trouble' && event.trouble.type === 'damaged') failures.push(String(event.trouble.reason));
    observe(observation);
  };
  Object.assign(world, { observe: noting });
  for (const id of founders) world.host(id).start();
  world.clients.begin();
  await world.scheduler.runUntil(loadMs);
  const hasRecovered =
    world.violation === undefined && (await new ConvergencePhase(world, nemesis).run()) !== undefined;
  world.end();
  return [...failures, ...(hasRecovered && world.violation === undefined ? [] : [JSON.stringify(world.violation)])];
}

test('H126: shortages stop no node, and power cuts during them lose nothing', async (t) => {
  t.timeout(3_600_000);
  const from = Number(process.env.FROM ?? 1);
  const hit = new Set<string>();
  const count = seedCount(100, 8);
  for (let seed = from; seed < from + count; seed += 1)
    t.deepEqual(await problemsOf(seed, hit), [], `FROM=${seed} SEEDS=1`);
  const cases = ['log.seg', 'log.seg.tmp', 'snapshot.state.tmp', 'low space', 'no space for a log file'];
  for (const each of count < 8 ? [] : cases) t.true(hit.has(each), each);
});
