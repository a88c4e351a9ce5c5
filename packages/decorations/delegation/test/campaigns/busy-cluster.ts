import { autofill } from '@paxakos/autofill';
import { type AppendOptions, createNode, type NodeBuilder, type Transport } from '@paxakos/core';
import { defineInternalDecoration, type InternalHost } from '@paxakos/core/internal';
import { volatileStorage } from '@paxakos/core/memory';
import { ensureLeadership } from '@paxakos/ensure-leadership';
import { heartbeats } from '@paxakos/heartbeats';
import { Life, Scheduler, SeededRandom, SimulatedNetwork } from '@paxakos/simulator/internal/browser';
import { trackLeadership } from '@paxakos/track-leadership';
import { delegation } from '../../src/index.ts';
import type { TestNode } from '../test-cluster.ts';
import { add, type Ledger, ledgers } from '../test-state.ts';

interface Process {
  readonly node: TestNode;
  readonly life: Life;
  readonly host: Pick<InternalHost, 'appendNoop' | 'stepDown'>;
}

interface BusyOptions {
  /** The processor time for each byte that a node sends or receives. */
  readonly byteMs: number;
  /** If true, the nodes replace a silent leader even without an append. */
  readonly elects: boolean;
}

/** Three nodes on the simulator's clock and network. Their messages take processor time, so that a backlog can overload them. */
export class BusyCluster {
  readonly ids = ['a', 'b', 'c'];
  readonly scheduler = new Scheduler();
  readonly random: SeededRandom;
  readonly network: SimulatedNetwork;
  /** The number of appends that have succeeded. */
  committed = 0;
  #entries = 0;
  readonly #processes = new Map<string, Process>();

  constructor(seed: number) {
    this.random = new SeededRandom(seed, 'busy cluster');
    const weather = { latencyMs: this.random.between(0.2, 2), jitterMs: 0, loss: 0, duplication: 0 };
    const ignore = (): void => {};
    this.network = new SimulatedNetwork({
      scheduler: this.scheduler,
      random: this.random.fork('network'),
      frameBytesMax: 1_048_576,
      weather,
      onSend: ignore,
      onArrive: ignore,
      onCongestion: ignore,
    });
  }

  /** Resolves to a cluster that has a leader. */
  static async started(seed: number, options: BusyOptions): Promise<BusyCluster> {
    const cluster = new BusyCluster(seed);
    const starting = Promise.all(cluster.ids.map((id) => cluster.#start(id, options)));
    await cluster.pass(1_500);
    await starting;
    cluster.append('a', 1);
    await cluster.pass(500);
    cluster.committed = 0;
    return cluster;
  }

  async #start(id: string, { byteMs, elects }: BusyOptions): Promise<void> {
    const life = new Life(this.scheduler, id, 1, { rate: 1, base: 0 });
    const inner = this.network.transport(life);
    // Short frames are free, because the simulator takes quadratic time for many small steps of a busy process.
    const work = ({ length }: Uint8Array, then: () => void): void => {
      if (length > 1_000) life.compute(length * byteMs);
      life.enter(then);
    };
    const transport: Transport = {
      ...inner,
      open: (self, deliver, cluster) => {
        const receive: typeof deliver = (frame, sender) => {
          const copy = frame.slice();
          work(copy, () => deliver(copy, sender));
        };
        return inner.open(self, receive, cluster);
      },
      send: (receivers, frame) => work(frame, () => inner.send(receivers, frame)),
    };
    let host: Process['host'] | undefined;
    const probe = defineInternalDecoration()({
      name: 'probe',
      install: ({ appendNoop, stepDown }) => {
        host = { appendNoop, stepDown };
        return {};
      },
    });
    const electing = elects ? [heartbeats(), autofill(), ensureLeadership()] : [];
    const members = this.ids.map((each) => ({ id: each }));
    const random = this.random.fork(id).next;
    const builder = [probe, trackLeadership(), ...electing, delegation()].reduce<NodeBuilder<Ledger, object>>(
      (below, decoration) => below.with(decoration as never) as never,
      createNode({ id, members, state: ledgers, transport, storage: volatileStorage(), clock: life, random }),
    );
    const node = (await builder.start()) as TestNode;
    this.#processes.set(id, { node, life, host: host as Process['host'] });
  }

  of(id: string): Process {
    return this.#processes.get(id) as Process;
  }

  get leader(): string | undefined {
    return this.ids.find((id) => this.of(id).node.status === 'leading');
  }

  pass(ms: number): Promise<void> {
    return this.scheduler.runUntil(this.scheduler.now + ms);
  }

  append(id: string, count: number, options?: AppendOptions): void {
    const onCommit = (): void => {
      this.committed += 1;
    };
    for (let left = count; left > 0; left -= 1) {
      this.#entries += 1;
      this.of(id)
        .node.append(add(1, `e${this.#entries}`), options)
        .then(onCommit, () => {});
    }
  }
}
