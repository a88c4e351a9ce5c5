import type { Storage, Transport } from '@paxakos/core';
import { TestDisk } from '@paxakos/testing';
import { connect, type MemberDefinition } from '../../src/index.ts';
import { MemberCluster, type MemberNode } from '../member-cluster.ts';
import { slowStorage } from '../slow-storage.ts';

/** One gigabit per second, and a round trip of 1 ms. */
const nearLink = { bytesPerSecond: 125_000_000, delayMs: 0.5 } as const;

/** What a cluster has spent. The syncs are those of all members, and a frame counts once for each receiver. */
export interface Spent {
  readonly rounds: number;
  readonly syncs: number;
  readonly bytes: number;
}

/** Members that count their work. A sync takes 1 ms, and serves all records that have arrived before it. */
export class MeteredCluster extends MemberCluster {
  /** The bytes that were sent to each process. */
  readonly bytesTo = new Map<string, number>();
  readonly #disks = new Map<string, TestDisk>();
  readonly #hasOptionalMethods: boolean;
  readonly #retainedFrom = new Map<string, number>();
  #syncs = 0;
  #bytes = 0;

  /** `hasOptionalMethods` is false for a storage that has only the methods that the contract requires. */
  constructor(hasOptionalMethods: boolean, ids?: readonly string[]) {
    super(ids);
    this.#hasOptionalMethods = hasOptionalMethods;
    this.network.setAll(nearLink);
  }

  get spent(): Spent {
    return { rounds: Math.max(...this.ids.map((id) => this.node(id).round)), syncs: this.#syncs, bytes: this.#bytes };
  }

  /** The bytes of the records that the leader has stored. */
  get loggedBytes(): number {
    return (this.#disks.get(this.leader) as TestDisk).records.reduce((sum, { bytes }) => sum + bytes.length, 0);
  }

  get leader(): string {
    const leader = this.ids.find((id) => this.node(id).status === 'leading');
    if (leader === undefined) throw new Error(`no member leads at ${this.clock.now} ms`);
    return leader;
  }

  get followers(): readonly [string, string] {
    return this.ids.filter((id) => id !== this.leader) as [string, string];
  }

  /** Takes no simulated time, because `startNode` loads modules, which takes real time. */
  override async start(id: string, member: MemberDefinition | undefined, more: object = {}): Promise<MemberNode> {
    let syncMs = 0;
    const disk = this.#disks.get(id) ?? new TestDisk();
    this.#disks.set(id, disk);
    const onSync = (): number => (this.#syncs += 1);
    const whole = slowStorage(disk.storage(), this.clock.view(), () => syncMs, onSync);
    Object.assign(whole, { retainedFrom: this.#retainedFrom.get(id) ?? 1 });
    const storage = this.#hasOptionalMethods ? whole : requiredPartOf(whole);
    const node = await super.start(id, member, { storage, transport: this.#transport(id), ...more });
    syncMs = 1;
    return node;
  }

  /** Holds the clock until the client has loaded its modules, and opens its transport. */
  override async connect(member?: MemberDefinition, id = 'client'): ReturnType<MemberCluster['connect']> {
    const transport = this.#transport(id);
    const open = transport.open.bind(transport);
    const opened = new Promise<void>((resolve) => {
      transport.open = (...parameters) => open(...parameters).then(resolve);
    });
    const connecting = connect({ ...this.commonOptions(id), member, transport });
    await Promise.race([opened, connecting]);
    return await this.clock.run(connecting);
  }

  /** Sets the round trip and the bandwidth between a process and each member. */
  setDistance(id: string, roundTripMs: number, bytesPerSecond: number = nearLink.bytesPerSecond): void {
    for (const other of this.ids)
      for (const link of [this.network.link(id, other), this.network.link(other, id)])
        link.set({ delayMs: roundTripMs / 2, bytesPerSecond });
  }

  /** Discards the entries that the snapshot of a member covers. Restarts the member, because it also has them in memory. */
  async trimLog(id: string, member: MemberDefinition): Promise<void> {
    const snapshot = this.#disks.get(id)?.snapshot;
    if (snapshot === undefined) throw new Error(`${id} has stored no snapshot`);
    this.#retainedFrom.set(id, snapshot.round + 1);
    await this.restart(id, member);
  }

  /** Adds a running node to the members, and resolves once it votes. The caller must run the clock. */
  async add(id: string): Promise<void> {
    await this.node(this.leader).members.add(id);
    const timers = this.clock.view();
    while (this.node(id).participation.type !== 'active')
      await new Promise<void>((resolve) => timers.after(100, resolve));
  }

  /** Ends a member, and tells no other one. */
  kill(id: string): void {
    this.network.cut(id);
    void this.node(id).stop();
  }

  #transport(id: string): Transport {
    const transport = this.network.transport(id);
    const send = transport.send.bind(transport);
    transport.send = (receivers, frame) => {
      this.#bytes += frame.length * receivers.length;
      for (const { id: to } of receivers) this.bytesTo.set(to, (this.bytesTo.get(to) ?? 0) + frame.length);
      send(receivers, frame);
    };
    return transport;
  }
}

function requiredPartOf(storage: Storage): Storage {
  return {
    retainedFrom: storage.retainedFrom,
    open: () => storage.open(),
    append: (records) => storage.append(records),
    saveSnapshot: (snapshot) => storage.saveSnapshot(snapshot),
    openSnapshot: () => storage.openSnapshot(),
    read: (rounds) => storage.read(rounds),
    close: () => storage.close(),
  };
}
