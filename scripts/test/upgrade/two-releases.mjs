// Three members and two clients of the previous release and of the working tree, in one process on a virtual clock, and their faults.
import { memoryNetwork } from '@paxakos/core/memory';
import { flushMicrotasks, seeded, TestClock, TestDisk } from '@paxakos/testing';
import * as present from 'paxakos';
import { importPrevious, previousFormatMax } from '../../releases/releases.mjs';

export const memberIds = ['a', 'b', 'c'];
export const clientIds = ['x', 'y'];

/**
 * Installs the previous release in `folder`. Resolves to the exports of `paxakos` as `former` and `present`. `more` has the options that
 * load further modules.
 */
export async function loadReleases(folder, more = {}) {
  const releases = { present, former: await importPrevious(folder) };
  // This loads the modules of a node and of a client. During a seed, their loading would take a random amount of virtual time.
  for (const { connect, defineMember, startNode } of Object.values(releases)) {
    const state = () => ({ apply() {}, freeze: () => 0 });
    const member = defineMember({ state: { create: state, thaw: state } });
    const options = { members: ['a'], transport: 'memory:loading', member, logger: false, ...more };
    const node = await startNode({ ...options, id: 'a' });
    await connect(options)
      .then((client) => client.stop())
      .finally(() => node.stop());
  }
  return releases;
}

/** A subclass has `optionsOf(release, clock)`, which returns the further options of a process. */
export class TwoReleases {
  clock = new TestClock();
  /** The running processes by their ids. A restarted member is a new process. */
  processes = new Map();
  /** If true, the members have a `formatVersionMax`. Otherwise they may switch to newer formats once all of them are upgraded. */
  keepsWayBack;
  #hasLeftFormer = false;
  #releases;
  #disks = new Map();
  #lives = 0;

  constructor(releases, seed) {
    this.random = seeded(seed);
    this.network = memoryNetwork({ clock: this.clock.view(), random: this.#fork() });
    this.#releases = releases;
    this.keepsWayBack = this.random() < 0.5;
  }

  get canRollBack() {
    return this.keepsWayBack || !this.#hasLeftFormer;
  }

  below(limit) {
    return Math.floor(this.random() * limit);
  }

  pick(items) {
    return items[this.below(items.length)];
  }

  #fork() {
    return seeded(this.below(2 ** 32));
  }

  /** Starts all five, with at least one of each release. */
  async startAll() {
    const mask = 1 + this.below(2 ** 5 - 2);
    const releaseOf = (id) => ((mask >> [...memberIds, ...clientIds].indexOf(id)) & 1 ? 'present' : 'former');
    for (const id of memberIds) await this.start(id, releaseOf(id));
    await this.clock.until(() => memberIds.every((id) => this.processes.get(id).api.participation.type === 'active'));
    for (const id of clientIds) await this.start(id, releaseOf(id));
  }

  async start(id, release, more = {}) {
    const [clock, transport] = [this.clock.view(), this.network.transport(id)];
    const own = { ...this.optionsOf(release, clock), ...more };
    const options = { id, members: memberIds, clock, transport, random: this.#fork(), logger: false, ...own };
    const { connect, startNode } = this.#releases[release];
    const limit = this.keepsWayBack && release === 'present' && { formatVersionMax: previousFormatMax };
    const api = clientIds.includes(id)
      ? await this.#connected(connect(options))
      : await startNode({ ...options, ...limit, storage: this.storageOf(this.#diskOf(id)) });
    this.#lives += 1;
    this.processes.set(id, { name: `${id}${this.#lives} (${release})`, release, api, clock, transport });
    this.#hasLeftFormer ||= memberIds.every((each) => this.processes.get(each)?.release === 'present');
  }

  #diskOf(id) {
    if (!this.#disks.has(id)) this.#disks.set(id, new TestDisk());
    return this.#disks.get(id);
  }

  storageOf(disk) {
    return disk.storage();
  }

  /** `connect` needs the clock, but the clock must not run on while a module loads. */
  async #connected(connecting) {
    await flushMicrotasks();
    return await this.clock.run(connecting);
  }

  async stop(id) {
    const { api } = this.processes.get(id);
    this.processes.delete(id);
    await this.clock.run(api.stop());
  }

  async kill(id) {
    const { clock, transport } = this.processes.get(id);
    this.processes.delete(id);
    clock.kill();
    this.#disks.get(id).crash();
    await transport.close();
  }
}

function leaderOf(world) {
  return memberIds.find((id) => world.processes.get(id).api.leader === id) ?? world.pick(memberIds);
}

async function upgradeOrRollBack(world) {
  const id = world.pick(memberIds);
  const { release } = world.processes.get(id);
  await (world.random() < 0.7 ? world.stop(id) : world.kill(id));
  await world.clock.pass(world.below(1_000));
  await world.start(id, release === 'present' && world.canRollBack ? 'former' : 'present');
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

/** A member restarts while another one is down, so it cannot learn the formats of that one. */
async function restartBesideDeadMember(world) {
  const dead = world.pick(memberIds);
  const restarted = world.pick(memberIds.filter((id) => id !== dead));
  const [deadRelease, restartedRelease] = [dead, restarted].map((id) => world.processes.get(id).release);
  await world.kill(dead);
  await world.stop(restarted);
  await world.start(restarted, restartedRelease);
  await world.clock.pass(world.below(6_000));
  await world.start(dead, deadRelease);
}

/** Applies the faults in a random order. Each of them ends before the next one begins. */
export async function applyFaults(world) {
  const plan = [upgradeOrRollBack, killLeader, cut, restartBesideDeadMember, upgradeOrRollBack];
  while (plan.length > 0) {
    const [fault] = plan.splice(world.below(plan.length), 1);
    const [delayMs, jitterMs, loss] = [world.pick([1, 5, 40]), world.pick([0, 5, 40]), world.pick([0, 0.02, 0.1])];
    world.network.setAll({ delayMs, jitterMs, loss });
    await world.clock.pass(300 + world.below(1_000));
    await fault(world);
  }
}
