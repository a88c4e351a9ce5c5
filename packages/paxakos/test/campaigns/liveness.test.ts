// Goal: the bounds of docs/liveness.md hold. Method: each seed draws a size, a speed, a dead leader or none, and links that are cut one way
// or both. Some node still has a link to and from a majority. All nodes that are connected to it, even through others, write and hold locks.
import { seedCount } from '@paxakos/testing';
import test from 'ava';
import { strainedCluster } from '../strained-cluster.ts';

const speeds = [
  [0, 0],
  [400, 0],
  [900, 0],
  [1_500, 0],
  [3_000, 0],
  [0, 300],
  [0, 500],
  [0, 950],
  [0, 1_500],
  [400, 400],
  [3_000, 1_500],
] as const;

/** Returns the cut links, and the nodes that stay connected. Nodes are their indexes. */
function partition(size: number, alive: readonly number[], share: number, random: () => number) {
  for (;;) {
    const links = alive.flatMap((a) =>
      alive.flatMap((b) => {
        const ways = [[`${a}${b}`], [`${b}${a}`], [`${a}${b}`, `${b}${a}`]];
        return a < b && random() < share ? (ways[Math.floor(random() * 3)] ?? []) : [];
      }),
    );
    const near = (a: number) => alive.filter((b) => !links.includes(`${a}${b}`) && !links.includes(`${b}${a}`));
    const connected = new Set(alive.filter((node) => near(node).length * 2 > size));
    for (const node of connected) for (const other of near(node)) connected.add(other);
    if (connected.size > 0) return { links, connected: [...connected] };
  }
}

for (let seed = 0; seed < seedCount(22, 3); seed += 1) {
  const [syncMs, roundTripMs] = speeds[seed % speeds.length] ?? speeds[0];
  const [size, isDead, share] = [seed % 2 === 0 ? 3 : 5, seed % 4 >= 2, seed % 3 === 0 ? 0 : 0.45];
  test.serial(
    `seed ${seed}: ${size} nodes, syncs of ${syncMs} ms, round trips of ${roundTripMs} ms${isDead ? ', a dead leader' : ''}`,
    async (t) => {
      const { cut, ids, kill, random, slow, work } = await strainedCluster(size, seed + 1);
      const { links, connected } = partition(size, [...ids.keys()].slice(isDead ? 1 : 0), share, random);
      const writers = connected.map((at) => ids[at] as string);
      slow(syncMs, roundTripMs);
      if (random() < 0.5) await work(15_000);
      if (isDead) kill(ids[0]);
      cut(links);
      const first = await work(60_000, writers);
      const settled = await work(30_000, writers);
      const facts = JSON.stringify({ ids, links, first, settled });
      t.true(first.elections <= 4 && settled.elections === 0, facts);
      t.true(first.writes > 0 && settled.writes > 0 && settled.errors.length === 0, facts);
      if (settled.slowestMs < 2_000) t.deepEqual(settled.lost, [], facts);
    },
  );
}
