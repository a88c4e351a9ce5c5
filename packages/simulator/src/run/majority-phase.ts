import type { Host } from '../cluster/host.ts';
import type { World } from '../cluster/world.ts';
import type { SeededRandom } from '../engine/seeded-random.ts';
import { endFaults } from '../faults/end-faults.ts';
import { Hardship } from '../faults/hardship.ts';
import type { Nemesis } from '../faults/nemesis.ts';
import type { CheckedSimulation } from '../options/simulation-options.ts';
import { MajorityWatch } from './majority-watch.ts';

/** The time within which a cluster without any fault must be founded and have a leader, in simulated milliseconds. */
const readyWithinMs = 60_000;
const checkEveryMs = 500;

/** The second phase of a run in which only a majority heals. No operator helps, except that processes that are down are started again. */
export class MajorityPhase {
  readonly #world: World;
  readonly #nemesis: Nemesis;
  readonly #hardship: Hardship;
  readonly #random: SeededRandom;
  readonly #appending = new Set<Host['life']>();

  constructor(world: World, nemesis: Nemesis, { seed, laggards }: Pick<CheckedSimulation, 'seed' | 'laggards'>) {
    this.#world = world;
    this.#nemesis = nemesis;
    this.#hardship = new Hardship(world, seed, laggards);
    this.#random = world.random.fork('majority');
  }

  /** Resolves to the time until each member of the majority had appended; `undefined` if the run failed, or if no majority has its data. */
  async run(): Promise<number | undefined> {
    const world = this.#world;
    world.isHealed = true;
    // A membership change that is still in progress can leave the chosen nodes without a majority. The loop then chooses again.
    while (world.violation === undefined) {
      this.#hardship.end();
      world.majority = [];
      endFaults(world, this.#nemesis);
      if (!(await this.#becomesReady())) return undefined;
      const levelAfterMs = await this.#judge(this.#choose());
      if (levelAfterMs !== undefined) return levelAfterMs;
    }
    return undefined;
  }

  /** Runs all nodes until the cluster is founded, and has a leader if the faults need one. Resolves to false if that fails. */
  async #becomesReady(): Promise<boolean> {
    const world = this.#world;
    const from = world.scheduler.now;
    const isFounded = (): boolean => world.log.isFoundedIn(world.plan.founders);
    const hasMajority = (): boolean => world.incarnations.canCommit(world.hosts);
    while (!hasMajority() || (this.#hardship.needsLeader && world.leader === undefined)) {
      this.#startProcesses();
      if (!(await this.#pass())) return false;
      if (world.scheduler.now - from <= readyWithinMs) continue;
      if (hasMajority() || !isFounded())
        world.reportViolation(
          'liveness',
          `${readyWithinMs} ms after all faults ended: ${isFounded() ? 'nobody leads' : 'the founding is not complete'}`,
        );
      return false;
    }
    return true;
  }

  /** Returns a random minimal set of nodes that can commit. */
  #choose(): readonly Host[] {
    const { hosts, incarnations, leader } = this.#world;
    const order = [...this.#random.sample(hosts, hosts.length)];
    // The `reduce` below drops nodes from the front of `order`. So sorting the most advanced nodes first keeps those that are furthest behind, which
    // is the hardest case for a majority.
    if (this.#random.chance(0.5)) order.sort((a, b) => b.safelyCommitted - a.safelyCommitted);
    if (this.#hardship.strikesLeader) order.sort((a, b) => Number(b === leader) - Number(a === leader));
    if (this.#hardship.keepsLeader) order.sort((a, b) => Number(a === leader) - Number(b === leader));
    return order.reduce((chosen, host) => {
      const fewer = chosen.filter((other) => other !== host);
      return incarnations.canCommit(fewer) ? fewer : chosen;
    }, hosts);
  }

  /**
   * Begins the permanent faults, and checks that `majority` keeps committing. Resolves to the time until each of its members had appended. Resolves
   * to `undefined` if the run fails, or if these nodes cease to be a majority.
   */
  async #judge(majority: readonly Host[]): Promise<number | undefined> {
    const world = this.#world;
    this.#hardship.begin(majority);
    this.#startProcesses();
    const setting = `the majority is ${majority.map(({ id }) => id).join(', ')}; ${this.#hardship.description}`;
    world.note(`from now on, ${setting}`);
    const watch = new MajorityWatch(world, majority, this.#hardship.roundMs, this.#hardship.lossyLeader);
    world.onObservation = (observation) => watch.see(observation);
    for (let checks = 1; (await this.#pass()) && world.incarnations.canCommit(majority); checks += 1) {
      const problem = watch.look();
      // Set `world.majority`, which the application sees through `isInMajority`, only once all its members have appended. Before that, one of them
      // may still be catching up, so the others can commit only with a node outside the majority, or not at all.
      if (watch.levelAfterMs !== undefined) world.majority = majority.map(({ id }) => id);
      if (problem !== undefined) world.reportViolation('liveness', `${problem} (${setting})`);
      else if (watch.isOver) return watch.levelAfterMs;
      // Nodes outside the majority append too, because an append can start an election. Every 12th check appends on all members, so that none exceeds
      // its time limit just because chance never picked it.
      for (const host of world.memberHosts)
        if (this.#random.chance(0.25) || checks % 12 === 0) void this.#appendAt(host, watch);
    }
    return undefined;
  }

  #startProcesses(): void {
    for (const host of this.#world.hosts) if (host.hasStarted) host.start();
  }

  /**
   * Appends an entry on `host`, and reports a success to `watch`. Does nothing while the process's previous append is pending, so that the load
   * follows the speed of the cluster.
   */
  async #appendAt(host: Host, watch: MajorityWatch): Promise<void> {
    const { life, node } = host;
    if (node === undefined || this.#appending.has(life)) return;
    this.#appending.add(life);
    if (await this.#world.clients.append(host, this.#world.nextEntry(), {})) watch.appended(host);
    this.#appending.delete(life);
  }

  /** Lets time pass until the next check. Resolves to false if the run has failed. */
  async #pass(): Promise<boolean> {
    const { scheduler } = this.#world;
    await scheduler.runUntil(scheduler.now + checkEveryMs);
    return this.#world.violation === undefined;
  }
}
