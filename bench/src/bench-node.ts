import { setTimeout as sleep } from 'node:timers/promises';
import { authenticated } from '@paxakos/authenticated';
import { createNode, type PaxakosNode } from '@paxakos/core';
import { volatileStorage } from '@paxakos/core/memory';
import { fsStorage } from '@paxakos/storage-fs';
import { connectTransport, type StartedNode, startNode } from 'paxakos';
import { type BenchOperation, EntryCounter, operationCodec } from './bench-operation.ts';
import { BusEcho } from './bus-echo.ts';
import { type NodeStatus, watchStatus } from './node-status.ts';
import { type Operations, Participant, payload, payloadText } from './participant.ts';
import { type LoadResult, type Operation, type Pace, runLoad } from './run-load.ts';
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
  /**
   * - `bare`: `createNode`, with entries of 16 bytes.
   * - `default`: the same entries with the default features of `startNode`. The node answers pings.
   * - `metered`: like `default`, with a meter instead of the pings.
   * - `plain`: like `default`, without the pings. `measured`: like `plain`, with metrics.
   * - `json`: `startNode` with all its defaults, and with a UUID as the id of each entry.
   */
  readonly kind: 'bare' | 'default' | 'metered' | 'plain' | 'measured' | 'json';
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
export interface MixResult extends Readonly<Record<'appends' | 'reads' | 'pings', LoadResult | undefined>> {
  readonly elected: number;
}

type CountingNode = PaxakosNode<BenchOperation, EntryCounter>;

/** One node of the benchmark, in this process. */
export class BenchNode extends Participant implements AsyncDisposable {
  protected readonly operations: Operations;
  readonly status: () => NodeStatus;
  readonly #node: CountingNode;
  readonly #meter: UsageMeter | undefined;
  readonly #echo: BusEcho | undefined;

  private constructor(node: CountingNode, append: Operation, meter?: UsageMeter, echo?: BusEcho) {
    super();
    this.operations = { append };
    this.#node = node;
    this.#meter = meter;
    this.#echo = echo;
    this.status = watchStatus(node);
  }

  static async start({ id, ids, bus, key, directory, kind }: BenchNodeSetup): Promise<BenchNode> {
    const transport = await connectTransport(bus);
    const common = {
      id,
      members: ids.map((each) => ({ id: each })),
      state: { create: () => new EntryCounter(), thaw: (count: number) => new EntryCounter(count) },
      transport: key === undefined ? transport : authenticated(transport, { key }),
      storage: directory === undefined ? volatileStorage() : fsStorage({ directory }),
    };
    if (kind === 'json') {
      const node = await startNode({ ...common, storage: directory ?? common.storage });
      return new BenchNode(node, jsonAppend(node));
    }
    const options = { ...common, codec: operationCodec };
    if (kind === 'bare') {
      const node = await createNode(options).start();
      return new BenchNode(node, binaryAppend(node));
    }
    if (kind === 'default') {
      const echo = new BusEcho(id, await connectTransport(bus));
      await echo.open();
      const node = await startNode(options);
      return new BenchNode(node, binaryAppend(node), undefined, echo);
    }
    if (kind === 'plain' || kind === 'measured') {
      const node = await startNode({ ...options, metrics: kind === 'measured' });
      return new BenchNode(node, binaryAppend(node));
    }
    const meter = new UsageMeter();
    const metered = { transport: meter.transport(options.transport), storage: meter.storage(options.storage) };
    const node = await startNode({ ...options, ...metered });
    return new BenchNode(node, binaryAppend(node), meter);
  }

  async applied(): Promise<readonly number[]> {
    return [await this.#node.read(({ count }) => count, { consistency: 'stale' })];
  }

  /** Returns the resources that the node has used since its start, or `undefined` if it has no meter. */
  usage(): NodeUsage | undefined {
    return this.#meter?.usage(this.#node.committed);
  }

  /** Reads the metrics of a `measured` node. */
  async scrape(): Promise<void> {
    await (this.#node as CountingNode & StartedNode<{ metrics: true }>).metrics.registry.metrics();
  }

  async mix({ ms, pinged, ...paces }: Mix): Promise<MixResult> {
    const options = { consistency: 'linearizable' } as const;
    const roundOf = (_: unknown, round: number): number => round;
    const read = { call: () => this.#node.read(roundOf, options) };
    const ping = { call: () => (this.#echo as BusEcho).ping(pinged as string) };
    const electedBefore = this.status().elected;
    const [appends, reads, pings] = await Promise.all([
      paces.appends && this.run('append', { ...paces.appends, ms }),
      paces.reads && runLoad(read, { ...paces.reads, ms }),
      pinged === undefined ? undefined : runLoad(ping, { inFlight: 1, ms }),
      // A node without a load must count its elections, too.
      sleep(ms),
    ]);
    return { elected: this.status().elected - electedBefore, appends, reads, pings };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#echo?.close();
    await this.#node.stop();
  }
}

function binaryAppend(node: CountingNode): Operation {
  const { id } = node;
  let appended = 0;
  return { call: () => node.append({ id: id + appended++, type: 'set', bytes: payload }) };
}

function jsonAppend(node: CountingNode): Operation {
  return { call: () => node.append({ id: crypto.randomUUID(), type: 'note', text: payloadText }) };
}
