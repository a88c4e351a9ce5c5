import { memoryNetwork } from '@paxakos/core/memory';
import { seeded, TestClock, TestDisk } from '@paxakos/testing';
import { connect, type MemberDefinition, type QueryCalls, type StartedNode, startNode } from '../src/index.ts';

export type MemberNode = StartedNode<{ locks: true }> & QueryCalls & { append(entry: object): Promise<unknown> };

// biome-ignore lint/suspicious/noExplicitAny: Tests of bad input make calls that the types forbid.
export type Untyped = any;

// A virtual clock would run on while a module loads.
import '@paxakos/client';
import '@paxakos/coordination';

/** Nodes of `startNode` with locks, and their clients, on a virtual clock. Each node can have another definition in each life. */
export class MemberCluster {
  readonly clock = new TestClock();
  readonly network = memoryNetwork({ clock: this.clock.view(), random: seeded(1) });
  readonly warnings: string[] = [];
  protected readonly ids: readonly string[];
  readonly #disks = new Map<string, TestDisk>();
  readonly #nodes = new Map<string, MemberNode>();
  #lives = 1;

  constructor(ids: readonly string[] = ['a', 'b', 'c']) {
    this.ids = ids;
  }

  node(id: string): MemberNode {
    return this.#nodes.get(id) as MemberNode;
  }

  protected commonOptions(id: string) {
    const warn = (_: object, line: string): void => void this.warnings.push(line);
    const [clock, random, transport] = [this.clock.view(), seeded(++this.#lives), this.network.transport(id)];
    // Otherwise, the ticks of a schedule would follow the real time.
    Object.assign(clock, { wallNow: () => 1_800_000_000_000 + clock.now() });
    return { id, members: this.ids, clock, random, transport, logger: { warn, error: warn } };
  }

  async start(id: string, member: MemberDefinition | undefined, more: object = {}): Promise<MemberNode> {
    const disk = this.#disks.get(id) ?? new TestDisk();
    this.#disks.set(id, disk);
    const options = { ...this.commonOptions(id), storage: disk.storage(), locks: true, member, ...more };
    const node = (await startNode(options as never)) as unknown as MemberNode;
    this.#nodes.set(id, node);
    return node;
  }

  async startAll(member: MemberDefinition | undefined, more: object = {}): Promise<this> {
    for (const id of this.ids) await this.start(id, member, more);
    await this.clock.until(() => this.ids.every((id) => this.node(id).participation.type === 'active'));
    return this;
  }

  async stop(id: string): Promise<void> {
    await this.clock.run(this.node(id).stop());
  }

  async restart(id: string, member: MemberDefinition | undefined, more: object = {}): Promise<void> {
    await this.stop(id);
    await this.start(id, member, more);
    await this.clock.pass(2_000);
  }

  async connect(member?: MemberDefinition, id = `client${this.#lives}`, more: object = {}) {
    let isSettled = false;
    const connecting = connect({ ...this.commonOptions(id), member, ...more }).finally(() => {
      isSettled = true;
    });
    while (!isSettled) await Promise.all([this.clock.pass(10), new Promise(setImmediate)]);
    return await connecting;
  }
}

/** Collects items until their iterator ends or throws. */
export function collect<Item>(source: AsyncIterable<Item>): { readonly items: Item[]; readonly end: Promise<unknown> } {
  const items: Item[] = [];
  const read = async (): Promise<void> => {
    for await (const item of source) items.push(item);
  };
  return { items, end: read().catch((error: unknown) => error) };
}
