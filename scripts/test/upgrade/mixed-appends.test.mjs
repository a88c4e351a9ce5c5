// Goal: the appends of each process keep their order in a cluster with members and clients of 0.7.3, and no result lies (H123). Method: the
// real code of both releases appends under seeded faults on a virtual clock, while members change their release. `FROM` and `SEEDS` choose
// other seeds.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { seedCount } from '@paxakos/testing';
import test from 'ava';
import * as present from 'paxakos';
import { installRelease, releasesFolder } from '../../releases/releases.mjs';
import { MixedAppends, memberIds } from './mixed-appends.mjs';

const folder = mkdtempSync(join(tmpdir(), 'paxakos-appends-'));
const releases = { present };

test.before('the release can be loaded', async () => {
  installRelease(join(releasesFolder, '1e06c992/packages.tar.br'), folder);
  writeFileSync(join(folder, 'release.mjs'), "export * from 'paxakos';");
  releases.former = await import(pathToFileURL(join(folder, 'release.mjs')).href);
  // This loads the modules of a node and of a client. During a seed, their loading would take a random amount of virtual time.
  for (const { connect, defineMember, startNode } of Object.values(releases)) {
    const state = () => ({ apply() {}, freeze: () => 0 });
    const member = defineMember({ state: { create: state, thaw: state } });
    const options = { members: ['a'], transport: 'memory:loading', member, logger: false };
    const node = await startNode({ ...options, id: 'a' });
    await (await connect(options)).stop();
    await node.stop();
  }
});
test.after.always('clean up', () => rmSync(folder, { recursive: true, force: true }));

function leaderOf(world) {
  return memberIds.find((id) => world.processes.get(id).api.leader === id) ?? world.pick(memberIds);
}

async function upgradeOrRollBack(world) {
  const id = world.pick(memberIds);
  const { release } = world.processes.get(id);
  await (world.random() < 0.7 ? world.stop(id) : world.kill(id));
  await world.clock.pass(world.below(1_000));
  await world.start(id, release === 'former' ? 'present' : 'former');
}

async function killLeader(world) {
  const id = leaderOf(world);
  const { release } = world.processes.get(id);
  await world.kill(id);
  await world.clock.pass(world.below(2_500));
  await world.start(id, release);
}

async function cut(world) {
  const id = world.random() < 0.5 ? leaderOf(world) : world.pick([...world.processes.keys()]);
  world.network.cut(id, world.random() < 0.5 ? undefined : world.pick(memberIds.filter((other) => other !== id)));
  await world.clock.pass(world.below(2_500));
  world.network.heal();
}

/** Applies the faults in a random order. Each of them ends before the next one begins. */
async function appendUnderFaults(world) {
  const endLoad = world.startLoad(true);
  const plan = [upgradeOrRollBack, killLeader, cut, upgradeOrRollBack];
  while (plan.length > 0) {
    const [fault] = plan.splice(world.below(plan.length), 1);
    const [delayMs, jitterMs, loss] = [world.pick([1, 5, 40]), world.pick([0, 5, 40]), world.pick([0, 0.02, 0.1])];
    world.network.setAll({ delayMs, jitterMs, loss });
    await world.clock.pass(300 + world.below(1_000));
    await fault(world);
  }
  endLoad();
}

/** Returns the calls whose results contradict the state, and those that have taken effect twice or out of order. */
function flawsOf(calls, lines) {
  const flaws = [];
  const applied = new Set();
  for (const numbers of Object.values(lines)) {
    let last = -1;
    for (const n of numbers) {
      if (applied.has(n)) flaws.push({ flaw: 'took effect twice', ...calls[n] });
      applied.add(n);
      if (!calls[n].isOrdered) continue;
      if (n < last) flaws.push({ flaw: `took effect after ${last}`, ...calls[n] });
      last = Math.max(last, n);
    }
  }
  for (const call of calls) {
    if (call.result === 'success' && !applied.has(call.n)) flaws.push({ flaw: 'is lost', ...call });
    if ((call.effect === 'none' || call.isInvalid) && applied.has(call.n)) flaws.push({ flaw: 'took effect', ...call });
  }
  return flaws;
}

const from = Number(process.env.FROM ?? 0);
for (let seed = from; seed < from + seedCount(50, 3); seed += 1)
  test.serial(`H123: appends keep their order in a cluster with 0.7.3 under faults, seed ${seed}`, async (t) => {
    const world = new MixedAppends(releases, seed);
    const { calls, clock, network, processes } = world;
    const allEnd = () => clock.until(() => calls.every(({ result }) => result !== 'open'), 120_000);
    await world.startAll();
    await appendUnderFaults(world);

    network.setAll({ delayMs: 2, jitterMs: 2, loss: 0 });
    await allEnd();
    const healedFrom = calls.length;
    for (let round = 0; round < 2; round += 1) {
      for (const each of processes.values()) world.burst(each, false);
      await clock.pass(world.below(50));
    }
    await allEnd();

    const states = await clock.run(Promise.all(memberIds.map((id) => processes.get(id).api.query('lines'))));
    const results = {};
    for (const { effect, result } of calls) {
      const key = effect === undefined ? result : `${result} ${effect}`;
      results[key] = (results[key] ?? 0) + 1;
    }
    t.log(JSON.stringify(results));
    t.deepEqual(flawsOf(calls, states[0]), []);
    for (const state of states) t.deepEqual(state, states[0]);
    t.deepEqual(
      calls.slice(healedFrom).filter(({ result }) => result !== 'success'),
      [],
    );
    for (const id of [...processes.keys()].reverse()) await world.stop(id);
  });
