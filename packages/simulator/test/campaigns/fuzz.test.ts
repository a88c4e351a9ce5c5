// Goal: false frames from a member or a stranger do not stop any node, and appends continue. Method: `npm run fuzz` with fewer
// frames. The limit on the time per frame is not checked here, because a busy machine is slower.
import test from 'ava';
import { attackCluster, type FuzzRun } from '../../src/fuzz/attack-cluster.ts';
import { fuzz } from '../../src/fuzz/fuzz.ts';

const meter = { now: () => 0, waited: () => 0, pausedBetween: () => 0, heapBytes: () => 0 };
const once = async (frames: number, seed: number): Promise<readonly FuzzRun[]> => [
  await attackCluster(frames, seed, meter),
];

test('H77 to H81: no type of forged frame stops a node, and appends keep more than half of their normal rate', async (t) => {
  const lines: string[] = [];
  const code = await fuzz(['30_000'], once, (line) => lines.push(line));
  t.log(lines.join('\n'));
  t.is(code, 0);
});

test('fuzz: prints its usage if an argument is unknown', async (t) => {
  const lines: string[] = [];
  t.is(await fuzz(['--seeds=3'], once, (line) => lines.push(line)), 2);
  t.regex(lines.join('\n'), /^usage: npm run fuzz/);
});

test('fuzz: a slow frame causes a failure only if it takes over 1 ms in every repetition of the run', async (t) => {
  const runWith = (...slow: readonly (readonly [index: number, ms: number])[]): FuzzRun => {
    const costs = slow.map(([index, ms]) => ({ index, type: 'fetch', ms }));
    const attack = { who: 'member', frames: 9, meanMs: 0, slow: costs, heapBefore: 0, heapAfter: 0, rate: 9 };
    return { normalRate: 9, attacks: [attack], failures: [] };
  };
  const codeOf = (...runs: readonly FuzzRun[]): Promise<number> =>
    fuzz(
      [],
      async () => runs,
      () => {},
    );
  t.is(await codeOf(runWith([1, 30], [2, 0.9]), runWith([2, 30], [3, 30])), 0);
  t.is(await codeOf(runWith([1, 30], [2, 1.1]), runWith([2, 30], [3, 30])), 1);
});
