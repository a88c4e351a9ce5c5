// A cluster whose members and clients run different releases, in real processes and under constant load.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { MixedNode } from './mixed-node.mjs';

const livenessMs = 60_000;
const ids = ['a', 'b', 'c'];

/** While a node leads, each process must append at least this many entries, and raise the counter this often. */
const stepsMin = { appends: 20, counts: 1 };

export class MixedCluster {
  #folder = mkdtempSync(join(tmpdir(), 'paxakos-up-'));
  #nodes = new Map();
  #appended = new Set();
  #counted = [];
  #ticks = new Set();
  #problems = new Set();
  #leader;
  #busArgs;

  /** With a `key`, all frames are authenticated. */
  constructor(t, key) {
    this.#busArgs = [`tcp+unix://${join(this.#folder, 'bus')}`, ...(key === undefined ? [] : [key])];
    mkdirSync(join(this.#folder, 'bus'));
    t.teardown(async () => {
      await Promise.all([...this.#nodes.values()].map((node) => node.end(true)));
      rmSync(this.#folder, { recursive: true, force: true });
    });
  }

  /** Starts all members with the same release. */
  async startAll(release) {
    await Promise.all(ids.map((id) => this.#start(id, release)));
    await this.#until('the cluster is founded', () => this.#all(({ look }) => look.votes));
  }

  /** Starts a client of each release. Both run until the end. */
  async startClients(former, present) {
    await Promise.all([this.#start('old-client', former), this.#start('new-client', present)]);
  }

  async #start(id, release) {
    const role = ids.includes(id) ? 'member' : 'client';
    const node = new MixedNode(id, release, [role, id, join(this.#folder, id), ...this.#busArgs], {
      onStarted: () => node.tell({ type: 'lead', leader: this.#leader }),
      onCounted: (count) => this.#counted.push(count),
      onTicked: (at) => (this.#ticks.has(at) ? this.#problems.add(`the tick ${at} ran twice`) : this.#ticks.add(at)),
      onAppended: (entry) => this.#appended.add(entry),
      onProblem: (problem) => this.#problems.add(problem),
    });
    this.#nodes.set(id, node);
    await this.#until(`${node.name} starts`, () => node.hasStarted);
    return node;
  }

  #all(isSo) {
    return [...this.#nodes.values()].every(isSo);
  }

  /** Waits until `isSo` returns true. Throws if a node reports a problem, or after `livenessMs`. */
  async #until(what, isSo) {
    const until = performance.now() + livenessMs;
    while (!isSo()) {
      if (this.#problems.size > 0) throw new Error([...this.#problems].join('\n'));
      if (performance.now() > until) {
        const looks = [...this.#nodes.values()].map((node) => `${node.name}: ${JSON.stringify(node.look)}`);
        throw new Error([`this did not happen within ${livenessMs} ms: ${what}`, ...looks].join('\n'));
      }
      for (const node of this.#nodes.values()) node.tell({ type: 'look' });
      await sleep(100);
    }
  }

  /** Makes each node the leader in turn. Each time, waits until every process has appended entries, and has raised the counter. */
  async everyoneLeads(leaders = ids) {
    for (const id of leaders) {
      this.#leader = id;
      const before = new Map([...this.#nodes.values()].map((node) => [node, { ...node }]));
      const hasWorked = (node) => {
        const awaited = Object.keys(stepsMin).filter((kind) => node[kind] < before.get(node)[kind] + stepsMin[kind]);
        node.tell({ type: 'hurry', awaited });
        return awaited.length === 0;
      };
      for (const node of this.#nodes.values()) node.tell({ type: 'lead', leader: id });
      const leader = this.#nodes.get(id);
      await this.#until(
        `every process appends entries and gets the lock while ${leader.name} leads`,
        () => [...this.#nodes.values()].map(hasWorked).every(Boolean) && leader.look.status === 'leading',
      );
    }
  }

  async nextTick() {
    const count = this.#ticks.size;
    await this.#until('the schedule runs', () => this.#ticks.size > count);
  }

  /** Restarts a node with the given release. The others continue. If `losesDisk` is true, the node must fetch a snapshot from a peer. */
  async restart(id, release, { isCrash = false, losesDisk = false } = {}) {
    const others = ids.filter((other) => other !== id);
    if (this.#leader === id) await this.#lead(others[0]);
    await this.#nodes.get(id).end(isCrash);
    if (losesDisk) rmSync(join(this.#folder, id), { recursive: true });
    const node = await this.#start(id, release);
    await this.#until(`${node.name} votes, and has the same entries as the others`, () => {
      const { look } = node;
      const committed = Math.min(...others.map((other) => this.#nodes.get(other).look.committed));
      return look.votes && look.round + 200 >= committed && (node.hasInstalled || !losesDisk);
    });
  }

  /** Kills a member for a while. Meanwhile, another member restarts with each of `releases`, and all others must go on working. */
  async restartWhileDown(downId, restartedId, releases) {
    const down = this.#nodes.get(downId);
    const up = ids.filter((id) => id !== downId);
    await this.#lead(up[0]);
    await down.end(true);
    this.#nodes.delete(downId);
    for (const release of releases) {
      await this.#nodes.get(restartedId).end(false);
      await this.#start(restartedId, release);
      await this.everyoneLeads(up);
    }
    const back = await this.#start(downId, down.release);
    await this.#until(`${back.name} votes`, () => back.look.votes);
  }

  async #lead(id) {
    this.#leader = id;
    for (const node of this.#nodes.values()) node.tell({ type: 'lead', leader: id });
    await this.#until(`node ${id} leads`, () => this.#nodes.get(id).look.status === 'leading');
  }

  /** Ends the load. Resolves to the state that each process sees, the ids of the successful appends, and the values of the counter. */
  async finish() {
    const nodes = [...this.#nodes.values()];
    this.#leader = undefined;
    for (const node of nodes) {
      node.look = {};
      node.tell({ type: 'lead' });
    }
    await this.#until('the load ends', () => this.#all(({ look }) => look.isIdle));
    // A step that has failed may take effect between two reads.
    await this.#until('all processes see the same counter, and all members the same number of entries', () => {
      for (const node of nodes) node.tell({ type: 'state' });
      const { state: first } = this.#nodes.get('a');
      const isLikeFirst = ({ state }) =>
        state?.counter === first.counter && (state.ids ?? first.ids).length === first.ids.length;
      return first !== undefined && this.#all(isLikeFirst);
    });
    return { states: nodes.map(({ state }) => state), appended: [...this.#appended], counted: this.#counted };
  }
}
