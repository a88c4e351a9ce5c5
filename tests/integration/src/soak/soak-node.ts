import { createHistogram } from 'node:perf_hooks';
import { BytesMap, StateMap } from '@paxakos/core';
import { type LeaseTable, leaser } from '@paxakos/leaser';
import { releaser } from '@paxakos/releaser';
import { startNode } from 'paxakos';
import { PauseMeter, type Pauses } from './pause-meter.ts';
import { type SoakEntry, SoakState, textOf } from './soak-state.ts';

/** The settings of a node. */
export interface SoakSetup {
  readonly id: string;
  readonly ids: readonly string[];
  /** The address of the bus. */
  readonly bus: string;
  readonly directory: string;
  /** The number of texts in the state. `textBytes` is the length of each text. */
  readonly texts: number;
  readonly textBytes: number;
  /** True if the texts are strings in a `StateMap`. Otherwise, they are bytes in a `BytesMap`. */
  readonly onHeap: boolean;
}

/** The condition of a node. */
export interface SoakStatus {
  readonly status: string;
  readonly round: number;
  readonly texts: number;
  readonly rssBytes: number;
}

/** The measurements of a node since the last report. Times are in ms. */
export interface SoakReport extends Pauses {
  readonly appends: number;
  readonly failed: number;
  readonly medianMs: number;
  readonly p99Ms: number;
  readonly slowestMs: number;
  /** The number of appends that took 100 ms or more. */
  readonly slow: number;
  /** The number of times that this node became the leader. */
  readonly elected: number;
  readonly leasesLost: number;
  /** The most memory that the process has used since it started. */
  readonly rssBytes: number;
  /** The processor time of the process, as a share of the time that has passed. */
  readonly cpuShare: number;
  readonly verify: string;
}

const tickMs = 10;
const slowAppendMs = 100;

/** One node of the soak test, with the default features of `startNode`. It appends at a steady rate and holds a lease. */
export class SoakNode {
  readonly #node: Awaited<ReturnType<typeof startSoakNode>>;
  readonly #setup: SoakSetup;
  readonly #pauses = new PauseMeter();
  #latencies = createHistogram();
  #appended = 0;
  #failed = 0;
  #slow = 0;
  #elected = 0;
  #leasesLost = 0;
  #perSecond = 0;
  #owed = 0;
  #isStopping = false;
  #reportedAt = performance.now();
  #cpuUsed = process.cpuUsage();

  private constructor(node: Awaited<ReturnType<typeof startSoakNode>>, setup: SoakSetup) {
    this.#node = node;
    this.#setup = setup;
    node.on('statusChange', ({ to }) => {
      if (to === 'leading') this.#elected += 1;
    });
    for (const type of ['eject', 'hookError', 'failure', 'trouble'] as const)
      node.on(type, (event) => console.error(setup.id, event));
    let last = performance.now();
    setInterval(() => {
      const now = performance.now();
      this.#pauses.tick();
      this.#owed += (this.#perSecond * (now - last)) / 1_000;
      last = now;
      for (; this.#owed >= 1; this.#owed -= 1) void this.#append(now);
    }, tickMs).unref();
  }

  static async start(setup: SoakSetup): Promise<SoakNode> {
    return new SoakNode(await startSoakNode(setup), setup);
  }

  /** Appends the initial texts. */
  async fill(): Promise<void> {
    const { texts, textBytes, id } = this.#setup;
    const step = Math.max(1, Math.floor(500_000 / textBytes));
    for (let from = 0; from < texts; from += step) {
      const to = Math.min(texts, from + step);
      await (
        await this.#node.append({ id: `${id} fills ${from}`, type: 'fill', from, to, bytes: textBytes })
      ).applied();
    }
  }

  /** Begins to append this number of entries a second, and to hold a lease. */
  run(perSecond: number): void {
    this.#perSecond = perSecond;
    void this.#holdLease();
  }

  status(): Promise<SoakStatus> {
    const { status } = this.#node;
    const rssBytes = process.memoryUsage.rss();
    if (status === 'disoriented') return Promise.resolve({ status, round: this.#node.round, texts: 0, rssBytes });
    return this.#node.read((state, round) => ({ status, round, texts: state.texts.size, rssBytes }), {
      consistency: 'stale',
    });
  }

  /** Returns the measurements, and resets them. */
  report(): SoakReport {
    const latency = this.#latencies;
    const cpu = process.cpuUsage(this.#cpuUsed);
    const now = performance.now();
    const report: SoakReport = {
      appends: latency.count,
      failed: this.#failed,
      slow: this.#slow,
      medianMs: latency.count === 0 ? 0 : latency.percentile(50) / 1_000,
      p99Ms: latency.count === 0 ? 0 : latency.percentile(99) / 1_000,
      slowestMs: latency.count === 0 ? 0 : latency.max / 1_000,
      ...this.#pauses.take(),
      elected: this.#elected,
      leasesLost: this.#leasesLost,
      rssBytes: process.resourceUsage().maxRSS * 1_024,
      cpuShare: (cpu.user + cpu.system) / 1_000 / (now - this.#reportedAt),
      verify: `last confirmed: ${this.#node.verify.lastConfirmed ?? 'none'}`,
    };
    this.#reportedAt = now;
    this.#cpuUsed = process.cpuUsage();
    this.#latencies = createHistogram();
    this.#failed = 0;
    this.#slow = 0;
    this.#elected = 0;
    this.#leasesLost = 0;
    return report;
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    this.#perSecond = 0;
    await this.#node.stop();
  }

  async #append(dueAt: number): Promise<void> {
    const { id, texts, textBytes } = this.#setup;
    this.#appended += 1;
    const key = Math.floor(Math.random() * texts);
    const entry: SoakEntry = {
      id: `${id} ${process.pid} ${this.#appended}`,
      type: 'put',
      key,
      text: textOf(key + this.#appended, textBytes),
    };
    try {
      await this.#node.append(entry);
      const tookMs = performance.now() - dueAt;
      this.#latencies.record(Math.max(1, Math.round(tookMs * 1_000)));
      if (tookMs >= slowAppendMs) this.#slow += 1;
    } catch (error) {
      this.#failed += 1;
      if (!this.#isStopping && this.#failed < 5) console.error(id, String(error));
    }
  }

  /** Holds a lease as long as the node runs. */
  async #holdLease(): Promise<void> {
    while (!this.#isStopping) {
      try {
        const lease = await this.#node.leaser.takeLease(`lease of ${this.#setup.id}`, { waitMs: 60_000 });
        await new Promise((resolve) => lease.signal.addEventListener('abort', resolve, { once: true }));
        if (!this.#isStopping) this.#leasesLost += 1;
      } catch (error) {
        if (!this.#isStopping) console.error(this.#setup.id, String(error));
        await new Promise((resolve) => setTimeout(resolve, 1_000));
      }
    }
  }
}

const table = ({ leases }: SoakState): LeaseTable => leases;

function startSoakNode({ id, ids, bus, directory, onHeap }: SoakSetup) {
  return startNode({
    id,
    members: ids.map((each) => ({ id: each })),
    state: {
      create: () => new SoakState({ texts: onHeap ? new StateMap() : new BytesMap() }),
      thaw: (frozen) => new SoakState(frozen),
    },
    transport: bus,
    storage: directory,
    decorations: [leaser({ table }), releaser({ table })],
  });
}
