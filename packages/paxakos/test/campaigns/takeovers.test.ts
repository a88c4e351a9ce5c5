// Goal: if the directory is free and a fit process runs, one hosts within the times that docs/architecture.md states. Method: six
// processes on a simulated machine, with seeded kills, stops, pauses, failed loads and failed starts. The faults stay during each check.
import { seedCount, seeded } from '@paxakos/testing';
import test from 'ava';
import { type Obstacle, obstacles, SimulatedMachine, type SimulatedProcess } from '../hosting/simulated-machine.ts';

/** With loads of up to 500 ms, and starts of up to 100 ms. */
const hostMsMax = { heir: 2_000, reserve: 6_000, resting: 15_000 };
const stepMsMax = { call: 5, load: 500, start: 100 };
const roles = { host: 'heir', heir: 'heir', loading: 'heir', reserve: 'reserve', resting: 'resting' } as const;

const roleOf = ({ driver, isPaused, obstacle }: SimulatedProcess) =>
  isPaused || obstacle !== undefined ? undefined : roles[driver.state.name as keyof typeof roles];

async function disturb(machine: SimulatedMachine, random: () => number): Promise<void> {
  const pick = <Item>(items: readonly Item[]) => items[Math.floor(random() * items.length)] as Item;
  const name = pick('abcdef'.split(''));
  const target = machine.processes.get(name);
  if (target === undefined) return void machine.start(name, pick([...'1111112'.split(''), undefined]));
  if (target.driver.state.name === 'failed') return target.kill();
  const fault = pick(['kill', 'stop', 'pause', 'pause', 'load', 'load', 'any', 'mend', 'mend', 'clean']);
  if (fault === 'stop' && !target.isPaused) await machine.time.run(target.driver.stop());
  if (fault === 'kill' || fault === 'stop') target.kill();
  else if (fault === 'pause') target.setPaused(!target.isPaused);
  else if (fault === 'clean') machine.places.clear();
  else if (fault === 'any') target.obstacle = pick(Object.keys(obstacles)) as Obstacle;
  else target.obstacle = fault === 'load' ? 'missing files' : undefined;
  target.wake();
}

test('H100 takeover: a fit process hosts in time, whatever has become of the five others', async (t) => {
  const waits = { heir: [] as number[], reserve: [] as number[], resting: [] as number[] };
  for (let seed = 1; seed <= seedCount(2_000, 100); seed += 1) {
    const [machine, random] = [new SimulatedMachine(), seeded(seed)];
    const { time, processes } = machine;
    machine.msOf = (step) => random() * stepMsMax[step];
    for (let round = 0; round < 20; round += 1) {
      for (const name of 'abcdef') if (!processes.has(name)) machine.start(name, '1');
      for (let faults = 0; faults < 8; faults += 1) {
        await time.pass(random() ** 3 * 3_000);
        await disturb(machine, random);
      }
      // Half of the checks leave only one fit process, because an heir would otherwise hide the slower roles.
      const fit = [...processes.values()]
        .filter(roleOf)
        .sort((x, y) => String(roleOf(x)).localeCompare(String(roleOf(y))));
      const paused = random() < 0.5 ? fit.slice(0, -1) : [];
      for (const each of paused) each.setPaused(true);
      machine.holder?.kill();
      const [role] = [...processes.values()].flatMap((each) => roleOf(each) ?? []).sort((x, y) => x.localeCompare(y));
      if (role !== undefined) {
        const since = time.now;
        await t.notThrowsAsync(
          time.until(() => machine.isServed, hostMsMax[role]),
          `seed ${seed}, round ${round}, ${role}`,
        );
        waits[role].push(time.now - since);
      }
      for (const each of paused) each.setPaused(false);
    }
  }
  for (const [role, all] of Object.entries(waits)) {
    t.true(all.length > 0, `no check has depended on a process in the role ${role}`);
    t.log(`${role}: ${all.length} takeovers, the longest of ${Math.round(Math.max(...all))} ms`);
  }
});
