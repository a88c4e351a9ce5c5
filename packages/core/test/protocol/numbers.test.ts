import test from 'ava';
import * as fc from 'fast-check';
import type { CoordNum } from '../../src/contracts/index.ts';
import { compareCoordNums } from '../../src/protocol/index.ts';
import { greaterCoordNum, nextCoordNum, sameCoordNum } from '../../src/protocol/terms/coord-num.ts';
import { majorityOf, votesIn } from '../../src/protocol/terms/quorum.ts';

const numbers: fc.Arbitrary<CoordNum> = fc.record({
  counter: fc.integer({ min: 0, max: 3 }),
  node: fc.constantFrom('a', 'b', 'ab', 'é'),
  life: fc.constantFrom('1', '2', '12'),
});

test('H15: coordination numbers are totally ordered', async (t) => {
  const order = fc.property(numbers, numbers, numbers, (a, b, c) => {
    const ab = Math.sign(compareCoordNums(a, b));
    if (ab !== -Math.sign(compareCoordNums(b, a))) return false;
    const isSame = a.counter === b.counter && a.node === b.node && a.life === b.life;
    if ((ab === 0) !== isSame || sameCoordNum(a, { ...b }) !== isSame) return false;
    if (ab <= 0 && compareCoordNums(b, c) <= 0 && compareCoordNums(a, c) > 0) return false;
    return compareCoordNums(greaterCoordNum(a, b) as CoordNum, a) >= 0;
  });
  await t.notThrowsAsync(() => fc.assert(order, { numRuns: 2_000 }));
});

test('H69: nextCoordNum: returns a number that is greater than every number seen, and that no other life uses', async (t) => {
  const makers = fc.uniqueArray(fc.tuple(fc.constantFrom('a', 'b', 'c'), fc.constantFrom('1', '2')), {
    selector: ([node, life]) => `${node}/${life}`,
    minLength: 1,
  });
  const steps = fc.array(fc.tuple(fc.nat(), fc.boolean()), { maxLength: 30 });
  const unique = fc.property(makers, steps, (all, made) => {
    const used = new Set<string>();
    const seen = all.map((): CoordNum | undefined => undefined);
    let greatest: CoordNum | undefined;
    for (const [at, hasHeard] of made) {
      const index = at % all.length;
      const [node, life] = all[index] as readonly [string, string];
      if (hasHeard) seen[index] = greatest;
      const next = nextCoordNum(seen[index], node, life);
      const before = seen[index];
      if (before !== undefined && compareCoordNums(next, before) <= 0) return false;
      const name = `${next.counter}/${node}/${life}`;
      if (used.has(name)) return false;
      used.add(name);
      seen[index] = greaterCoordNum(seen[index], next);
      greatest = greaterCoordNum(greatest, next);
    }
    return true;
  });
  await t.notThrowsAsync(() => fc.assert(unique));
});

test('H11: two majorities of up to 9 members always share a member', (t) => {
  for (let members = 1; members <= 9; members += 1) {
    const majority = majorityOf(members);
    const sizes: number[] = [];
    for (let subset = 0; subset < 1 << members; subset += 1) {
      const size = subset.toString(2).replaceAll('0', '').length;
      sizes.push(size);
      // The largest set that shares no member with this subset consists of all other members.
      const outside = members - size;
      if (size >= majority) t.true(outside < majority, `${members}: ${subset.toString(2)}`);
    }
    t.true(sizes.includes(majority));
    t.true((majority - 1) * 2 <= members, `a smaller majority would be enough for ${members} members`);
  }
});

test('H11: duplicate votes, and votes from strangers and other incarnations, do not count', async (t) => {
  const votes = fc.array(fc.tuple(fc.constantFrom('a', 'b', 'c', 'd', 'e', 'z'), fc.constantFrom('1', '2')));
  const members: fc.Arbitrary<string[]> = fc.uniqueArray(fc.constantFrom('a', 'b', 'c', 'd', 'e'), { minLength: 1 });
  const counts = fc.property(members, votes, (ids, cast) => {
    const epoch = {
      from: 1,
      members: ids.map((id) => ({ id })),
      incarnations: new Map(ids.map((id) => [id, `${id}1`])),
    };
    const counted = new Set(cast.flatMap(([node, life]) => (votesIn(epoch, node, `${node}${life}`) ? [node] : [])));
    const expected = new Set(cast.flatMap(([node, life]) => (life === '1' && ids.includes(node) ? [node] : [])));
    return counted.size === expected.size && [...counted].every((node) => expected.has(node));
  });
  await t.notThrowsAsync(() => fc.assert(counts));
});
