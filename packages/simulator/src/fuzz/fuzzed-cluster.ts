import { createNode } from '@paxakos/core';
import type { ClusterId, Founding, PaxakosNode } from '@paxakos/core/contracts';
import type { IncarnationId } from '@paxakos/core/internal';
import { clusterIdOf } from '@paxakos/core/internal/protocol';
import { volatileStorage } from '@paxakos/core/memory';
import { Life } from '../engine/life.ts';
import { Scheduler } from '../engine/scheduler.ts';
import { SeededRandom } from '../engine/seeded-random.ts';
import { SimulatedNetwork } from '../engine/simulated-network.ts';
import type { PublicFacts } from '../faults/false-messages.ts';
import { observedCommunicator } from '../observe/observed-communicator.ts';
import { WireTap } from '../observe/wire-tap.ts';
import { testbedEntry } from '../testbed/testbed-entry.ts';
import { testbedFactory } from '../testbed/testbed-state.ts';

/** The member that sends the false frames. Its real node runs only until the cluster is founded. */
export const adversary = 'd';
const correctMembers: readonly string[] = ['a', 'b', 'c'];
const founders = [...correctMembers, adversary];

/** The number of rounds that may be open at once. */
const concurrency = 16;

/** The number of appends in progress at the same time. */
const writers = 2;

/** The time that a writer waits after an error, in milliseconds. */
const retryMs = 5;

interface Running {
  readonly life: Life;
  readonly node: PaxakosNode;
}

/**
 * A four-member cluster on a virtual clock, with writers that append continuously. One member is the attacker, so a majority needs all
 * three of the others.
 */
export class FuzzedCluster {
  readonly name = 'fuzzed';
  readonly random: SeededRandom;
  readonly scheduler: Scheduler = new Scheduler();
  /** Errors with which nodes have failed. */
  readonly failures: unknown[] = [];
  readonly #network: SimulatedNetwork;
  readonly #running = new Map<string, Running>();
  readonly #inlets = new Map<string, (frame: Uint8Array) => void>();
  readonly #foundings = new Map<ClusterId, Founding>();
  #adversaryIncarnation: IncarnationId | undefined;
  appended = 0;

  private constructor(seed: number) {
    this.random = new SeededRandom(seed, 'fuzz');
    const tap = new WireTap(this.name, (_life, _to, message) => {
      if (message.type === 'meet' || message.type === 'founded')
        this.#foundings.set(clusterIdOf(this.name, message.founding), message.founding);
    });
    this.#network = new SimulatedNetwork({
      scheduler: this.scheduler,
      random: this.random.fork('network'),
      frameBytesMax: 1_048_576,
      weather: { latencyMs: 5, jitterMs: 1, loss: 0, duplication: 0 },
      onSend: (life, to, frame) => {
        if (this.#adversaryIncarnation === undefined) tap.hear(life, to, frame);
      },
      onArrive: () => {},
      onCongestion: () => {},
    });
  }

  /** Founds the cluster and begins to append. */
  static async found(seed: number): Promise<FuzzedCluster> {
    const cluster = new FuzzedCluster(seed);
    const starting = founders.map((id) => cluster.#start(id));
    await cluster.#until(() => cluster.#running.size === founders.length);
    await Promise.all(starting);
    const former = cluster.#running.get(adversary) as Running;
    await cluster.#until(() => former.node.participation.type === 'active');
    cluster.#adversaryIncarnation = former.node.incarnation;
    former.life.end();
    cluster.#running.delete(adversary);
    for (let writer = 0; writer < writers; writer += 1) void cluster.#write(cluster.random.fork(`writer ${writer}`));
    return cluster;
  }

  async #start(id: string): Promise<void> {
    const life = new Life(this.scheduler, id, 1, { rate: 1, base: 0 }, id);
    const transport = this.#network.transport(life);
    const tapped: typeof transport = {
      ...transport,
      open: (self, deliver, name) => {
        this.#inlets.set(id, deliver);
        return transport.open(self, deliver, name);
      },
    };
    const node = await createNode({
      id,
      members: founders.map((founder) => ({ id: founder })),
      concurrency,
      cluster: this.name,
      state: testbedFactory(founders, concurrency),
      communicator: observedCommunicator(tapped, this.name, life),
      storage: volatileStorage({ retain: 256 }),
      // These limits are low enough for the in-memory log to fill up before the first false frame is sent.
      snapshotEveryBytes: 50_000,
      tuning: { recentBytesMax: 25_000 },
      clock: life,
      random: this.random.fork(`node ${id}`).next,
    }).start();
    node.on('failure', ({ error }) => void this.failures.push(error));
    this.#running.set(id, { life, node });
  }

  async #write(random: SeededRandom): Promise<void> {
    for (let count = 0; ; count += 1) {
      const { life, node } = this.#running.get(random.pick(correctMembers)) as Running;
      const entry = testbedEntry(`${random.below(2 ** 31)} ${count}`, random);
      try {
        await node.append(entry);
        this.appended += 1;
      } catch {
        await new Promise<void>((resolve) => void life.after(retryMs, resolve));
      }
    }
  }

  async #until(isMet: () => boolean): Promise<void> {
    const { scheduler } = this;
    for (let step = 0; !isMet(); step += 1) {
      if (step > 10_000) throw new Error('the cluster was not founded within 100 simulated seconds');
      await scheduler.runUntil(scheduler.now + 10);
    }
  }

  get id(): ClusterId {
    return this.#nodes[0]?.node.clusterId as ClusterId;
  }

  get #nodes(): readonly Running[] {
    return [...this.#running.values()];
  }

  /** The facts that everybody on the bus can read. */
  get publicFacts(): PublicFacts {
    const incarnations = this.#nodes.map(({ node }) => node.incarnation);
    return {
      committed: Math.max(...this.#nodes.map(({ node }) => node.round)),
      founding: this.#foundings.get(this.id) as Founding,
      incarnations: [this.#adversaryIncarnation as IncarnationId, ...incarnations],
      lives: this.#nodes.flatMap(({ life }) => (life.id === undefined ? [] : [life.id])),
    };
  }

  /** Delivers a frame to one of the nodes. */
  deliver(frame: Uint8Array): void {
    this.#inlets.get(this.random.pick(correctMembers))?.(frame);
  }
}
