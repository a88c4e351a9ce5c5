// Goal: a leader whose links are much worse than the others' goes, and stays away. On equally bad links, it stays. Method: nodes with the
// defaults of `startNode` write and hold locks on a virtual clock, with and without master leases. `SEEDS=36` tries each combination.
import { seedCount } from '@paxakos/testing';
import test from 'ava';
import { strainedCluster } from '../strained-cluster.ts';

const linksOf = (size: number, isLossy: (from: number, to: number) => boolean): string[] =>
  [...Array(size * size).keys()]
    .map((at) => [Math.floor(at / size), at % size] as const)
    .filter(([from, to]) => from !== to && isLossy(from, to))
    .map((link) => link.join(''));

const ways = {
  from: (from: number) => from === 0,
  to: (_: number, to: number) => to === 0,
  'to and from': (from: number, to: number) => from === 0 || to === 0,
} as const;

for (let seed = 0; seed < seedCount(12, 4); seed += 1) {
  const [way, isLossy] = Object.entries(ways)[seed % 3] ?? ['from', ways.from];
  const [masterLeases, size] = [seed % 2 === 0, seed % 4 < 2 ? 3 : 5];
  const percent = [50, 70, 90][(seed + Math.floor(seed / 3) + Math.floor(seed / 12)) % 3] ?? 50;
  const title = `${size} nodes replace a leader that loses ${percent} % ${way} it${masterLeases ? ', with master leases' : ''}`;
  test.serial(`seed ${seed}: ${title}`, async (t) => {
    const { ids, lose, nodeOf, work } = await strainedCluster(size, seed + 1, { masterLeases });
    lose(linksOf(size, isLossy), percent / 100);
    const first = await work(8_000, ids.slice(1));
    const leader = ids.slice(1).find((id) => nodeOf(id).status === 'leading');
    const settled = await work(8_000, ids.slice(1));
    const facts = JSON.stringify({ first, settled });
    t.true(leader !== undefined && nodeOf(leader).status === 'leading', facts);
    t.like(settled, { elections: 0, lost: [], errors: [] }, facts);
    t.true(first.errors.length === 0 && settled.slowestMs < 100, facts);
  });
}

test.serial('a preferred leader with lossy links says why it goes, and returns only after their repair', async (t) => {
  let preferred: string | undefined;
  const features = { masterLeases: true, leadership: { preferred: () => preferred } };
  const { ids, lose, nodeOf, work } = await strainedCluster(3, 1, features);
  const reasons: string[] = [];
  nodeOf(ids[0]).on('trouble', ({ trouble }) => reasons.push(String(trouble.reason)));
  preferred = ids[0];
  lose(['01', '02'], 0.5);
  await work(8_000, ids.slice(1));
  t.like(await work(25_000, ids.slice(1)), { elections: 0, lost: [] });
  t.not(nodeOf(ids[0]).status, 'leading');
  t.regex(
    reasons.join(),
    /gives up the leadership, because its links lose \d+ % of their messages, and those of "." 0 %/,
  );
  lose(['01', '02'], 0);
  await work(16_000, ids.slice(1));
  t.is(nodeOf(ids[0]).status, 'leading');
});

test.serial('a leader that has yielded serves no lease read once another node leads', async (t) => {
  const { clock, ids, lose, nodeOf } = await strainedCluster(3, 1, { masterLeases: true });
  const { masterLeases } = nodeOf(ids[0]) as unknown as { readonly masterLeases: { readonly laxForMs: number } };
  lose(['01', '02'], 0.5);
  let leasedUntil = 0;
  await clock.until(() => {
    if (masterLeases.laxForMs > 0) leasedUntil = Math.max(leasedUntil, clock.now + masterLeases.laxForMs);
    return ids.slice(1).some((id) => nodeOf(id).status === 'leading');
  }, 10_000);
  t.true(leasedUntil > 0 && leasedUntil < clock.now, `${leasedUntil} and ${clock.now}`);
});

for (const masterLeases of [false, true])
  for (const percent of [10, 50])
    test.serial(
      `the leader stays if all links lose ${percent} %${masterLeases ? ', with master leases' : ''}`,
      async (t) => {
        const { ids, lose, nodeOf, work } = await strainedCluster(3, 1, { masterLeases });
        lose(
          linksOf(3, () => true),
          percent / 100,
        );
        const result = await work(30_000);
        t.like(result, percent === 10 ? { elections: 0, lost: [], errors: [] } : { elections: 0 });
        t.true(result.writes > 0);
        t.is(nodeOf(ids[1]).leader, ids[0]);
      },
    );
