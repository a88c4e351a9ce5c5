import type { NodeBuilder } from '@paxakos/core';
import { DecoratedCluster, TestDisk, type TestState } from '@paxakos/testing';
import { loadFeatures } from 'paxakos';
import { agreedLeader } from '../../src/drill/agreed-leader.ts';
import { VirtualLoad } from './virtual-load.ts';

/** A muted node still receives messages, but its own messages are lost. */
export type Fault = 'killed' | 'cut off' | 'paused' | 'muted';

const decorations = await loadFeatures({});

function decorate(builder: NodeBuilder<TestState, object>): NodeBuilder<TestState, object> {
  return decorations.reduce((below, decoration) => below.with(decoration as never) as never, builder);
}

/** A cluster with the default features of `startNode`. The seed decides its size and the latency of its network. */
export class FailingCluster extends DecoratedCluster<object> {
  readonly load: VirtualLoad = new VirtualLoad(this);
  readonly #disks = new Map(this.ids.map((id) => [id, new TestDisk()]));

  /** Resolves to a cluster that has a leader, and is under load. */
  static async loaded(seed: number): Promise<FailingCluster> {
    const cluster = new FailingCluster({ ids: (seed % 5 === 0 ? 'abcde' : 'abc').split(''), seed, decorate });
    cluster.network.setAll({ delayMs: 0.2 + cluster.random() * 5, jitterMs: cluster.random() * 5 });
    for (const id of cluster.ids) await cluster.startFromDisk(id);
    await cluster.clock.until(() => agreedLeader(cluster.nodes) !== undefined);
    for (const id of cluster.ids) await cluster.load.begin(id);
    await cluster.clock.pass(50 + cluster.random() * 500);
    return cluster;
  }

  async startFromDisk(id: string): Promise<void> {
    await this.start(id, { storage: (this.#disks.get(id) as TestDisk).storage() });
  }

  strike(id: string, fault: Fault): void {
    if (fault === 'killed') this.kill(id);
    else if (fault === 'cut off') this.network.cut(id);
    else if (fault === 'muted') for (const other of this.ids) this.network.link(id, other).set({ loss: 1 });
    else {
      this.network.pause(id);
      this.of(id).clock.freeze();
    }
  }

  mend(id: string): void {
    this.network.heal();
    for (const other of this.ids) this.network.link(id, other).set({ loss: 0 });
    this.network.resume(id);
    this.of(id).clock.thaw();
  }

  /** Lets `ms` pass. Resolves to the time since which these nodes have agreed on a leader; infinite if they do not agree then. */
  async agreementMs(ids: readonly string[], ms: number): Promise<number> {
    let sinceMs = Number.POSITIVE_INFINITY;
    for (let passedMs = 10; passedMs <= ms; passedMs += 10) {
      await this.clock.pass(10);
      const isAgreed = agreedLeader(ids.map((id) => this.node(id))) !== undefined;
      sinceMs = isAgreed ? Math.min(sinceMs, passedMs) : Number.POSITIVE_INFINITY;
    }
    return sinceMs;
  }
}
