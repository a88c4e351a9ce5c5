// Goal: no key goes early, and no linearizable read or condition sees a key that is half a second overdue (H24). Method: the real code runs on a
// virtual clock through steps of the wall clocks, downtimes, floods and suspensions, and a model judges each look at a key. `FROM` and `SEEDS` choose
// other seeds.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { seedCount } from '@paxakos/testing';
import test from 'ava';
import { MixedExpiry } from './mixed-expiry.mjs';
import { loadReleases, memberIds } from './two-releases.mjs';

const folder = mkdtempSync(join(tmpdir(), 'paxakos-expiry-'));
let releases;

test.before('the release can be loaded', async () => {
  releases = await loadReleases(folder, { maps: { m: true } });
});
test.after.always('clean up', () => rmSync(folder, { recursive: true, force: true }));

function someMembers(world, count) {
  const left = [...memberIds];
  return Array.from({ length: count }, () => left.splice(world.below(left.length), 1)[0]);
}

/** Steps some clocks in a random order, and corrects them in another. */
async function stepClocks(world, count) {
  const ids = someMembers(world, count);
  const wrongMs = world.pick([600_000, -600_000, 7_000, -7_000]);
  for (const id of ids) {
    world.step(id, wrongMs);
    await world.clock.pass(world.below(3_000));
  }
  await world.clock.pass(world.below(6_000));
  while (ids.length > 0) {
    world.step(ids.splice(world.below(ids.length), 1)[0], 0);
    await world.clock.pass(world.below(3_000));
  }
}

/** Kills some members, and restarts them, each with the release that `releaseOf` returns. */
async function goDown(world, releaseOf) {
  const ids = someMembers(world, world.pick([1, 3, 3]));
  world.disturbedAt = Number.POSITIVE_INFINITY;
  for (const id of ids) await world.kill(id);
  await world.clock.pass(world.below(12_000));
  for (const id of ids) await world.start(id, releaseOf());
  world.disturbedAt = world.clock.now;
}

async function cut(world) {
  world.disturbedAt = Number.POSITIVE_INFINITY;
  world.network.cut(world.pick(memberIds));
  await world.clock.pass(world.below(4_000));
  world.network.heal();
  world.disturbedAt = world.clock.now;
}

async function finish(t, world, endLoad, isJudged = () => true) {
  await world.clock.pass(5_000);
  endLoad();
  await world.clock.pass(5_000);
  const { looks } = world;
  t.deepEqual(looks.filter((look) => world.isEarly(look)).slice(0, 3), []);
  t.deepEqual(looks.filter((look) => isJudged(look) && world.isLate(look)).slice(0, 3), []);
  for (const isFound of [true, false]) t.true(looks.filter((look) => look.isFound === isFound).length > 20);
  for (const id of [...world.processes.keys()].reverse()) await world.stop(id);
}

const from = Number(process.env.FROM ?? 0);
for (let seed = from; seed < from + seedCount(20, 1); seed += 1) {
  for (const isMixed of [false, true])
    test.serial(
      `H24: keys end on time ${isMixed ? 'beside the previous release' : 'in a cluster'}, seed ${seed}`,
      async (t) => {
        const world = new MixedExpiry(isMixed ? releases : { ...releases, former: releases.present }, seed);
        world.keepsWayBack = true;
        await world.startAll();
        const endLoad = world.startLoad();
        const faults = [
          // A leader of the previous release deletes keys early if a majority of the clocks step back.
          () => stepClocks(world, isMixed ? 1 : 1 + world.below(3)),
          () => goDown(world, () => world.pick(['former', 'present'])),
          () => goDown(world, () => 'present'),
          () => cut(world),
        ];
        while (faults.length > 0) {
          world.network.setAll({ delayMs: world.pick([1, 5, 40]), jitterMs: world.pick([0, 5]), loss: 0 });
          if (world.random() < 0.5) world.flood();
          await world.clock.pass(1_000 + world.below(4_000));
          await faults.splice(world.below(faults.length), 1)[0]();
        }
        // A member of the previous release shows overdue keys during a flood, and a client may use any member.
        await finish(t, world, endLoad, ({ by }) => !isMixed || /^[abc].*present/.test(by));
      },
    );

  test.serial(`H24: keys end on time in a read cache, seed ${seed}`, async (t) => {
    const world = new MixedExpiry(releases, seed);
    await world.startCached();
    let isSuspended = false;
    const endLoad = world.startLoad(() => isSuspended);
    for (const isMachine of [true, false, world.random() < 0.5]) {
      if (world.random() < 0.5) world.flood();
      await world.clock.pass(2_000 + world.below(4_000));
      isSuspended = true;
      await world.clock.pass(100);
      const ms = world.below(8_000);
      for (const { clock } of world.processes.values()) clock.freeze();
      await world.clock.pass(ms);
      if (isMachine) world.suspendedMs += ms;
      // The client wakes up first.
      world.processes.get('x').clock.thaw();
      isSuspended = false;
      await world.clock.pass(world.below(500));
      world.processes.get('a').clock.thaw();
    }
    await finish(t, world, endLoad);
  });
}
