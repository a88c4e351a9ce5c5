import { setTimeout as sleep } from 'node:timers/promises';
import { authenticated } from '@paxakos/authenticated';
import { createNode, type PaxakosNode } from '@paxakos/core';
import { volatileStorage } from '@paxakos/core/memory';
import { fsStorage } from '@paxakos/storage-fs';
import { connectTransport, startNode } from 'paxakos';
import { type BenchOperation, EntryCounter, operationCodec } from './bench-operation.ts';
import { BusEcho } from './bus-echo.ts';
import { type Pace, type PacedResult, runPaced } from './run-paced.ts';
import { type NodeUsage, UsageMeter } from './usage-meter.ts';

/** The settings of a node. */
export interface BenchNodeSetup {
  readonly id: string;
  readonly ids: readonly string[];
  /** The address of the bus. */
  readonly bus: string;
  /** The cluster key, or undefined for plain frames. */
  readonly key: string | undefined;
  /** The directory of the storage, or undefined if the storage is volatile. */
  readonly directory: string | undefined;
  /** A `default` node has the default features of `startNode`, and answers pings. A `metered` one has these features, and a meter. */
  readonly kind: 'bare' | 'default' | 'metered';
}

/** The number of appends, and how many of them are in progress at the same time. */
export interface BenchLoad {
  readonly inFlight: number;
  readonly operations: number;
}

/** The result of a load: the appends per second, and the median and the 99th percentile of their duration. */
export interface BenchResult extends BenchLoad {
  readonly perSecond: number;
  readonly medianMs: number;
  readonly p99Ms: number;
}

/** Loads that run on one node at the same time, for `ms` milliseconds. */
export interface Mix {
  readonly ms: number;
  readonly appends?: Pace | undefined;
  /** Linearizable reads. */
  readonly reads?: Pace | undefined;
  /** The node whose process receives pings, one at a time. */
  readonly pinged?: string;
}

/** The results of the loads of a mix. `elected` is the number of times that the node has become the leader meanwhile. */
export interface MixResult extends Readonly<Record<'appends' | 'reads' | 'pings', PacedResult | undefined>> {
  readonly id: string;
  readonly isLeading: boolean;
  readonly elected: number;
}

/** One node of the benchmark, in this process. */
export class BenchNode {
  readonly #node: PaxakosNode<BenchOperation>;
  readonly #meter: UsageMeter | undefined;
  readonly #echo: BusEcho | undefined;
  #appended = 0;

  private constructor(node: PaxakosNode<BenchOperation>, meter?: UsageMeter, echo?: BusEcho) {
    this.#node = node;
    this.#meter = meter;
    this.#echo = echo;
  }

  static async start({ id, ids, bus, key, directory, kind }: BenchNodeSetup): Promise<BenchNode> {
    const transport = await connectTransport(bus);
    const options = {
      id,
      members: ids.map((each) => ({ id: each })),
      state: { create: () => new EntryCounter(), thaw: (count: number) => new EntryCounter(count) },
      codec: operationCodec,
      transport: key === undefined ? transport : authenticated(transport, { key }),
      storage: directory === undefined ? volatileStorage() : fsStorage({ directory }),
    };
    if (kind === 'bare') return new BenchNode(await createNode(options).start());
    if (kind === 'default') {
      const echo = new BusEcho(id, await connectTransport(bus));
      await echo.open();
      return new BenchNode(await startNode(options), undefined, echo);
    }
    const meter = new UsageMeter();
    const metered = { transport: meter.transport(options.transport), storage: meter.storage(options.storage) };
    return new BenchNode(await startNode({ ...options, ...metered }), meter);
  }

  /** Returns the resources that the node has used since its start, or `undefined` if it has no meter. */
  usage(): NodeUsage | undefined {
    return this.#meter?.usage(this.#node.committed);
  }

  async run({ inFlight, operations }: BenchLoad): Promise<BenchResult> {
    const latencies = new Float64Array(operations);
    let next = 0;
    const worker = async (): Promise<void> => {
      while (next < operations) {
        const index = next;
        next += 1;
        latencies[index] = await this.#append();
      }
    };
    const startedAt = performance.now();
    await Promise.all(Array.from({ length: inFlight }, worker));
    const seconds = (performance.now() - startedAt) / 1_000;
    latencies.sort();
    const at = (share: number): number => latencies[Math.floor((operations - 1) * share)] as number;
    return { inFlight, operations, perSecond: operations / seconds, medianMs: at(0.5), p99Ms: at(0.99) };
  }

  async mix({ ms, pinged, ...paces }: Mix): Promise<MixResult> {
    const node = this.#node;
    const options = { consistency: 'linearizable' } as const;
    const read = (): Promise<number> => node.read((_, round) => round, options);
    let elected = 0;
    const unlisten = node.on('statusChange', ({ to }) => {
      if (to === 'leading') elected += 1;
    });
    const [appends, reads, pings] = await Promise.all([
      paces.appends && runPaced(() => this.#append(), paces.appends, ms),
      paces.reads && runPaced(read, paces.reads, ms),
      pinged === undefined ? undefined : runPaced(() => (this.#echo as BusEcho).ping(pinged), { inFlight: 1 }, ms),
      // A node without a load must count its elections, too.
      sleep(ms),
    ]);
    unlisten();
    return { id: node.id, isLeading: node.status === 'leading', elected, appends, reads, pings };
  }

  async stop(): Promise<void> {
    await this.#echo?.close();
    await this.#node.stop();
  }

  /** Appends an operation, and resolves to the duration in ms. */
  async #append(): Promise<number> {
    this.#appended += 1;
    const bytes = new Uint8Array(16);
    new DataView(bytes.buffer).setUint32(0, this.#appended);
    const startedAt = performance.now();
    await this.#node.append({ id: `${this.#node.id}${this.#appended}`, type: 'set', bytes });
    return performance.now() - startedAt;
  }
}
