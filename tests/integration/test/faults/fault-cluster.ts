import { setTimeout as sleep } from 'node:timers/promises';
import { verifyStates } from '@paxakos/cli/internal';
import { dataFolder, livenessMs } from '@paxakos/testing';
import type { ExecutionContext } from 'ava';
import { FaultLoad, type LoadOptions } from './fault-load.ts';
import { FaultNode } from './fault-node.ts';

/** Three nodes in their own processes, a constant load, and a verification of the states. */
export class FaultCluster {
  readonly #t: ExecutionContext;
  readonly nodes: readonly [FaultNode, FaultNode, FaultNode];
  readonly load: FaultLoad;

  private constructor(t: ExecutionContext, options: LoadOptions) {
    this.#t = t;
    const data = dataFolder(t);
    this.nodes = [new FaultNode(t, 'n1', data), new FaultNode(t, 'n2', data), new FaultNode(t, 'n3', data)];
    this.load = new FaultLoad(this.nodes, options);
  }

  /** Starts each node with its own address of the bus, and then the load. Resolves once operations are acknowledged. */
  static async start(t: ExecutionContext, buses: readonly string[], options: LoadOptions = {}): Promise<FaultCluster> {
    const cluster = new FaultCluster(t, options);
    t.teardown(() => cluster.load.stop());
    await Promise.all(cluster.nodes.map((node, index) => node.start(buses[index % buses.length] ?? '')));
    cluster.load.start();
    await cluster.load.progress({ count: 100 });
    return cluster;
  }

  /** Resolves to the leader once it acknowledges operations. From then on, the load goes to this node. */
  async leader(): Promise<FaultNode> {
    const until = performance.now() + livenessMs;
    while (performance.now() < until) {
      const node = await this.seenLeader();
      if (node !== undefined) {
        await this.load.progress({ at: node });
        if ((await this.seenLeader()) === node) return node;
      }
      await sleep(20);
    }
    throw new Error(`no node has led steadily within ${livenessMs} ms`);
  }

  /** Resolves to the current leader. If several nodes believe that they lead, it is the one that most nodes name. */
  async seenLeader(): Promise<FaultNode | undefined> {
    const all = await Promise.all(this.nodes.map((node) => node.status()));
    const named = ({ id }: FaultNode): number => all.filter((status) => status?.leader === id).length;
    const leading = this.nodes.filter((_, index) => all[index]?.status === 'leading');
    return leading.sort((a, b) => named(b) - named(a))[0];
  }

  /** Resolves to a node that does not lead. From then on, the load goes to the leader. */
  async follower(): Promise<FaultNode> {
    const leader = await this.leader();
    return this.nodes.find((node) => node !== leader) as FaultNode;
  }

  /** Rejects unless operations that are sent from now on are acknowledged. If `at` is given, this node must acknowledge them. */
  async assertProgress(what: string, at?: FaultNode): Promise<void> {
    const ms = await this.load.progress(at === undefined ? {} : { at });
    this.#t.log(`${what}: appends are acknowledged after ${ms} ms`);
  }

  /**
   * Ends the load, and waits until all nodes have caught up. Then their states must be equal, and contain each acknowledged
   * operation exactly once and unchanged. No node may have died.
   */
  async verify(): Promise<void> {
    const { load, nodes } = this;
    await load.stop();
    const { states, levelMs } = await this.#levelStates();
    const report = verifyStates(states, load.acknowledged);
    const sound = { equal: true, lost: 0, appliedTwice: 0, altered: 0, forgotten: 0 };
    this.#t.like(report, sound);
    this.#t.true(report.operations >= load.acknowledged.size);
    this.#t.deepEqual([...load.faults, ...nodes.flatMap(({ deaths }) => deaths)], []);
    this.#t.log(`${load.acknowledged.size} acknowledged, all nodes caught up after ${levelMs} ms`);
  }

  /**
   * Resolves to the states of all nodes at the same round. Reads the states again if another operation was committed in the
   * meantime.
   */
  async #levelStates(): Promise<{ states: readonly Buffer[]; levelMs: number }> {
    const from = performance.now();
    for (;;) {
      const round = await this.#level(from);
      const states = await Promise.all(this.nodes.map((node) => node.state()));
      if ((await this.#level(from)) === round) return { states, levelMs: Math.round(performance.now() - from) };
    }
  }

  /** Waits until all nodes are at the same round, and resolves to it. */
  async #level(from: number): Promise<number> {
    for (;;) {
      const all = await Promise.all(this.nodes.map((node) => node.status()));
      const [round = 0, ...others] = new Set(all.flatMap((status) => [status?.round, status?.committed]));
      if (others.length === 0 && all.every((status) => status?.participation === 'active')) return round;
      if (performance.now() - from > livenessMs) {
        const events = this.nodes
          .map((node) => `${node.id}: ${[...node.events.slice(-4), ...node.deaths].join('; ')}`)
          .join('\n');
        throw new Error(`the nodes did not catch up within ${livenessMs} ms: ${JSON.stringify(all)}\n${events}`);
      }
      await sleep(50);
    }
  }
}
