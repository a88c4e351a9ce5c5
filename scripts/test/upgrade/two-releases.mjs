// Three members and two clients of 0.7.3 and of the working tree, in one process on a virtual clock, and the faults that they suffer.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { memoryNetwork } from '@paxakos/core/memory';
import { flushMicrotasks, seeded, TestClock, TestDisk } from '@paxakos/testing';
import * as present from 'paxakos';
import { installRelease, releasesFolder } from '../../releases/releases.mjs';

export const memberIds = ['a', 'b', 'c'];
const clientIds = ['x', 'y'];

/**
 * Installs a release, by default 0.7.3, in `folder`. Resolves to the exports of `paxakos` as `former` and `present`. `more` has the options that
 * load further modules.
 */
export async function loadReleases(folder, more = {}, commit = '1e06c992') {
  installRelease(join(releasesFolder, commit, 'packages.tar.br'), folder);
  writeFileSync(join(folder, 'release.mjs'), "export * from 'paxakos';");
  const former = await import(pathToFileURL(join(folder, 'release.mjs')).href);
  const releases = { present, former };
  // This loads the modules of a node and of a client. During a seed, their loading would take a random amount of virtual time.
  for (const { connect, defineMember, startNode } of Object.values(releases)) {
    const state = () => ({ apply() {}, freeze: () => 0 });
    const member = defineMember({ state: { create: state, thaw: state } });
    const options = { members: ['a'], transport: 'memory:loading', member, logger: false, ...more };
    const node = await startNode({ ...options, id: 'a' });
    await (await connect(options)).stop();
    await node.stop();
  }
  return releases;
}

/** A subclass has `optionsOf(release, clock)`, which returns the further options of a process. */
export class TwoReleases {
  clock = new TestClock();
  /** The running processes by their ids. A restarted member is a new process. */
  processes = new Map();
  #releases;
  #disks = new Map();
  #lives = 0;

  constructor(releases, seed) {
    this.random = seeded(seed);
    this.network = memoryNetwork({ clock: this.clock.view(), random: this.#fork() });
    this.#releases = releases;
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

  async start(id, release) {
    const [clock, transport] = [this.clock.view(), this.network.transport(id)];
    const own = this.optionsOf(release, clock);
    const options = { id, members: memberIds, clock, transport, random: this.#fork(), logger: false, ...own };
    const { connect, startNode } = this.#releases[release];
    const api = clientIds.includes(id)
      ? await this.#connected(connect(options))
      : await startNode({ ...options, storage: this.storageOf(this.#diskOf(id)) });
    this.#lives += 1;
    this.processes.set(id, { name: `${id}${this.#lives} (${release})`, release, api, clock, transport });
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
export async function applyFaults(world) {
  const plan = [upgradeOrRollBack, killLeader, cut, upgradeOrRollBack];
  while (plan.length > 0) {
    const [fault] = plan.splice(world.below(plan.length), 1);
    const [delayMs, jitterMs, loss] = [world.pick([1, 5, 40]), world.pick([0, 5, 40]), world.pick([0, 0.02, 0.1])];
    world.network.setAll({ delayMs, jitterMs, loss });
    await world.clock.pass(300 + world.below(1_000));
    await fault(world);
  }
}
