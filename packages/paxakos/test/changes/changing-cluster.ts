import { TestDisk } from '@paxakos/testing';
import { applyWith, defineMember, type LogEntry } from '../../src/index.ts';
import { MemberCluster, type MemberNode } from '../member-cluster.ts';

/** The state keeps the text of each entry, so its snapshot is as large as its log. */
function texts(byId: Record<string, string> = {}) {
  const put = ({ id, text }: LogEntry<'put', { text: string }>): void => {
    byId[id] = text;
  };
  return { apply: applyWith<LogEntry<'put', { text: string }>>({ put }), freeze: () => ({ ...byId }) };
}

const member = defineMember({
  state: { create: () => texts(), thaw: texts },
  queries: { ids: (state: ReturnType<typeof texts>) => Object.keys(state.freeze()) },
});

/** Old code, which has no handler for `put`. */
const olderTexts = () => ({ apply: applyWith<LogEntry<'clear'>>({ clear() {} }), freeze: () => ({}) });
const olderMember = defineMember({ state: { create: olderTexts, thaw: olderTexts } });

/** With these options, the members keep their whole log, so a new member fetches the entries instead of a snapshot. */
export const wholeLog = { snapshotEveryBytes: 100_000_000, tuning: {} };

/** Nodes of `startNode` with a trimmed log, a state that takes a new member 3 s to fetch, and an application that keeps writing. */
export class ChangingCluster extends MemberCluster {
  /** The ids of the acknowledged writes. */
  readonly acknowledged: string[] = [];
  failedWrites = 0;
  /** The longest time between two acknowledged writes. */
  stallMs = 0;
  /** The time at which the last acknowledged write began. */
  writtenAt = 0;
  /** Further options of each node. */
  options: object = {};
  /** The nodes that start with code which lacks the type of the writes. */
  readonly outdated = new Set<string>();
  readonly #founders: readonly string[];
  readonly #disks = new Map<string, TestDisk>();
  readonly #retiredIn = new Map<string, number>();
  readonly #kills = new Map<string, () => void>();

  constructor(founders: readonly string[]) {
    super(founders);
    this.#founders = founders;
    this.network.setAll({ delayMs: 1 });
  }

  get running(): readonly string[] {
    return [...this.#kills.keys()].sort();
  }

  /** The running node that has applied the most. */
  get foremost(): MemberNode | undefined {
    return this.running.map((id) => this.node(id)).sort((one, other) => other.round - one.round)[0];
  }

  /** Starts the founders, makes `a` their leader, and writes the state. */
  async found(stateBytes = 300_000): Promise<this> {
    for (const id of this.#founders) await this.boot(id);
    await this.writeState(stateBytes);
    await this.clock.until(() => this.node('a').leader !== undefined);
    const leader = this.node('a').leader as string;
    if (leader !== 'a') await this.clock.run(this.node(leader).leadership.transfer('a'));
    await this.clock.pass(500);
    return this;
  }

  /** Writes the state. If that is done again, a member that is down needs a snapshot. */
  async writeState(stateBytes = 300_000): Promise<void> {
    for (let at = 0; at < stateBytes; at += 100_000) await this.clock.run(this.put('a', `state ${at}`, 100_000));
  }

  /** Starts a node on its disk. */
  async boot(id: string, more: object = {}): Promise<MemberNode> {
    const disk = this.#disks.get(id) ?? new TestDisk();
    this.#disks.set(id, disk);
    const { clock, transport } = this.commonOptions(id);
    disk.isTrimming = true;
    const storage = disk.storage();
    const trimming = { snapshotEveryBytes: 200_000, tuning: { recentBytesMax: 50_000 } };
    const code = this.outdated.has(id) ? olderMember : member;
    const node = await this.start(id, code, { clock, transport, storage, ...trimming, ...this.options, ...more });
    this.#kills.set(id, () => {
      clock.kill();
      disk.crash();
      void transport.close();
    });
    return node;
  }

  /** Limits the links from all other nodes to this one. */
  narrow(id: string, bytesPerSecond = 100_000): void {
    for (const other of [...this.#founders, 'm', 'n']) this.network.link(other, id).set({ bytesPerSecond });
  }

  kill(id: string): void {
    this.#kills.get(id)?.();
    this.#kills.delete(id);
  }

  /** Kills a member that will be removed. If it returns with its disk, its old log still lists it as a voter. */
  retire(id: string): void {
    this.#retiredIn.set(id, this.node(id).round);
    this.kill(id);
  }

  /** Returns true if a new or returning member has applied anything that it got from the others. */
  hasFetched(id: string): boolean {
    return this.node(id).round > (this.#retiredIn.get(id) ?? 0);
  }

  /** Returns true if a node votes, and not only by an old log. */
  votes(id: string): boolean {
    return this.node(id).participation.type === 'active' && (!this.#retiredIn.has(id) || this.hasFetched(id));
  }

  loseDisk(id: string): void {
    this.#disks.delete(id);
  }

  put(at: string, id: string, bytes = 0, timeoutMs = 5_000): Promise<unknown> {
    const aborting = new AbortController();
    const cancel = this.clock.view().after(timeoutMs, () => aborting.abort());
    const entry = { id, type: 'put', text: 'x'.repeat(bytes) };
    return this.node(at)
      .append(entry as never, { signal: aborting.signal })
      .finally(cancel);
  }

  /** Writes from now on, each time at the voter that has applied the most. */
  keepWriting(everyMs = 250, bytes = 0): void {
    const timers = this.clock.view();
    let lastAt = this.clock.now;
    const write = (): void => {
      timers.after(everyMs, write);
      const beganAt = this.clock.now;
      const voters = this.running.map((id) => this.node(id)).filter((node) => node.participation.type === 'active');
      const [node] = voters.sort((one, other) => other.round - one.round);
      const acknowledge = (): void => {
        this.acknowledged.push(String(beganAt));
        this.stallMs = Math.max(this.stallMs, this.clock.now - lastAt);
        this.writtenAt = Math.max(this.writtenAt, beganAt);
        lastAt = this.clock.now;
      };
      if (node !== undefined)
        this.put(node.id, String(beganAt), bytes, 1_000).then(acknowledge, () => (this.failedWrites += 1));
    };
    write();
  }

  /** Resolves to true if the condition is met within `limitMs`. */
  async within(limitMs: number, isSo: () => boolean): Promise<boolean> {
    const end = this.clock.now + limitMs;
    const cancel = this.clock.view().after(limitMs, () => {});
    await this.clock.until(() => isSo() || this.clock.now >= end, 2 * limitMs);
    cancel();
    return isSo();
  }

  /** Resolves to true if a write that begins from now on is acknowledged within `limitMs`. */
  commits(limitMs = 5_000): Promise<boolean> {
    const { now } = this.clock;
    return this.within(limitMs, () => this.writtenAt > now);
  }

  /** Resolves to the acknowledged writes that the state lacks. */
  async lostWrites(): Promise<readonly string[]> {
    const acknowledged = [...this.acknowledged];
    const voter = this.running.find((id) => this.node(id).participation.type === 'active') as string;
    const kept = new Set((await this.clock.run(this.node(voter).query('ids'))) as readonly string[]);
    return acknowledged.filter((id) => !kept.has(id));
  }
}
