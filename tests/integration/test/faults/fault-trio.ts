import { join } from 'node:path';
import { add, dataFolder, inTime, testStates, until } from '@paxakos/testing';
import type { ExecutionContext } from 'ava';
import { indefinitely, type Member, startNode, type Transport } from 'paxakos';

/** The ids of the nodes. */
export const ids = ['a', 'b', 'c'] as const;

/** The id of a node. */
export type TrioId = (typeof ids)[number];

/** Decides where the nodes are. The trio calls these functions at each start of a node. */
export interface TrioNetwork {
  transportOf(id: TrioId): string | Transport;
  /** Returns the address of a member, for the `members` option. */
  addressOf?(id: TrioId): string;
  /** For a test that restarts no node. It then does not depend on the speed of the disk. */
  readonly isDiskless?: boolean;
}

type TrioNode = Awaited<ReturnType<typeof startOne>>;

function startOne(id: TrioId, network: TrioNetwork, data: string) {
  const members = ids.map(
    (each): Member => ({ id: each, ...(network.addressOf && { address: network.addressOf(each) }) }),
  );
  const storage = network.isDiskless === true ? false : join(data, id);
  return startNode({ id, members, state: testStates(), transport: network.transportOf(id), storage });
}

/** Three nodes in this process. A test can therefore control their resolver, their wall clock and their credentials. */
export class FaultTrio {
  readonly #t: ExecutionContext;
  readonly #network: TrioNetwork;
  readonly #data: string;
  readonly #nodes = new Map<TrioId, TrioNode>();
  #acknowledged = 0;

  private constructor(t: ExecutionContext, network: TrioNetwork) {
    this.#t = t;
    this.#network = network;
    this.#data = dataFolder(t);
    t.teardown(() => this.stop(...this.#nodes.keys()));
  }

  /** Resolves once an append has succeeded on each node. */
  static async start(t: ExecutionContext, network: TrioNetwork): Promise<FaultTrio> {
    const trio = new FaultTrio(t, network);
    await trio.start(...ids);
    await until('the founders meet', () => ids.every((id) => trio.node(id).waitingFor.length === 0));
    await trio.appendOn(...ids);
    return trio;
  }

  node(id: TrioId): TrioNode {
    const node = this.#nodes.get(id);
    if (node === undefined) throw new Error(`node ${id} is not running`);
    return node;
  }

  async start(...started: TrioId[]): Promise<void> {
    await Promise.all(started.map(async (id) => this.#nodes.set(id, await startOne(id, this.#network, this.#data))));
  }

  async stop(...stopped: TrioId[]): Promise<void> {
    await Promise.all(stopped.map((id) => this.node(id).stop()));
    for (const id of stopped) this.#nodes.delete(id);
  }

  /** Appends three entries on each of these nodes. Rejects if an append does not succeed in time. */
  async appendOn(...appenders: TrioId[]): Promise<void> {
    for (const id of [...appenders, ...appenders, ...appenders]) {
      await inTime(`an append on ${id} succeeds`, this.node(id).append(add(), { retry: indefinitely() }));
      this.#acknowledged += 1;
    }
  }

  /** Appends on all nodes. Then their states must be equal, and must contain each acknowledged entry once. */
  async verify(): Promise<void> {
    await this.appendOn(...ids);
    const round = Math.max(...ids.map((id) => this.node(id).round));
    await until('all nodes catch up', () => ids.every((id) => this.node(id).round >= round));
    const states = await Promise.all(
      ids.map((id) => this.node(id).read((state) => state.freeze(), { consistency: 'linearizable' })),
    );
    for (const state of states) this.#t.deepEqual(state, states[0]);
    this.#t.is(states[0]?.sum, this.#acknowledged);
  }
}
