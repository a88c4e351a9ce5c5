import { setTimeout as sleep } from 'node:timers/promises';
import { CommandError } from '../command-error.ts';
import { nodeIds } from './data-directory.ts';
import { NodeProcess, type NodeProcessListener, type NodeProcessParts } from './node-process.ts';

const refreshMs = 200;
const catchUpMsMax = 60_000;
/**
 * A node is far behind if it trails another node by more than this many applied rounds. The bound is not 0, because the nodes report their
 * rounds at slightly different times.
 */
const lagMax = 4_096;

/** The processes of the three nodes. */
export class ProcessGroup {
  readonly nodes: readonly NodeProcess[];
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(parts: NodeProcessParts, listener: NodeProcessListener) {
    this.nodes = nodeIds.map((id) => new NodeProcess(id, parts, listener));
  }

  /** Starts all nodes, and polls their status. Calls `onStatus` after each poll. */
  async start(onStatus: () => void): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.start()));
    this.#watch(onStatus);
  }

  /** `true` once `stop` or `kill` has been called. */
  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Returns a node that is ready, preferably the leader. Returns `except` only if no other node is ready. */
  target(except?: NodeProcess): NodeProcess | undefined {
    const ready = this.nodes.filter((node) => node.client !== undefined);
    const others = ready.filter((node) => node !== except);
    return others.find((node) => node.status?.status === 'leading') ?? others[0] ?? ready[0];
  }

  /**
   * Asks all nodes who leads, and resolves to the leader. If several nodes consider themselves the leader, resolves to the one that
   * most nodes regard as the leader.
   */
  async findLeader(): Promise<NodeProcess | undefined> {
    await Promise.all(this.nodes.map((node) => node.refresh()));
    return this.lastKnownLeader;
  }

  /** The leader at the time of the last poll. */
  get lastKnownLeader(): NodeProcess | undefined {
    const leading = this.nodes.filter((node) => node.status?.status === 'leading');
    const named = (node: NodeProcess) => this.nodes.filter(({ status }) => status?.leader === node.id).length;
    return leading.sort((a, b) => named(b) - named(a))[0];
  }

  /**
   * Returns `true` if the cluster can continue without this node: all nodes are running, none is far behind, and none of the others
   * considers itself the leader.
   */
  canSpare(node: NodeProcess): boolean {
    const rounds: number[] = [];
    for (const each of this.nodes) {
      const { client, status } = each;
      if (client === undefined || status?.participation !== 'active') return false;
      if (each !== node && status.status === 'leading') return false;
      rounds.push(status.round);
    }
    return Math.max(...rounds) - Math.min(...rounds) <= lagMax;
  }

  /**
   * Waits until all nodes are voting, have applied every entry they know to be committed, and report the same number of applied operations.
   * Resolves to that number. Rounds are not compared across nodes, because a feature may append an entry between one node's answer and the
   * next.
   */
  async waitUntilCaughtUp(): Promise<number> {
    const until = performance.now() + catchUpMsMax;
    let before: number | undefined;
    for (;;) {
      const all = await Promise.all(this.nodes.map((node) => node.refresh()));
      const isIdle = all.every((status) => status?.participation === 'active' && status.round === status.committed);
      const counts = new Set(all.map((status) => status?.applied));
      const applied = isIdle && counts.size === 1 ? all[0]?.applied : undefined;
      if (applied !== undefined && applied === before) return applied;
      before = applied;
      if (performance.now() > until)
        throw new CommandError(`the nodes did not catch up within a minute: ${this.describe()}`);
      await sleep(50);
    }
  }

  describe(): string {
    return this.nodes
      .map(({ id, status }) => `${id} ${status?.status ?? 'down'} at round ${status?.round ?? '?'}`)
      .join(', ');
  }

  /** Stops all nodes gracefully, at the same time. */
  async stop(): Promise<void> {
    this.#close();
    await Promise.all(this.nodes.map((node) => node.stop()));
  }

  /** Kills all nodes. */
  kill(): void {
    this.#close();
    for (const node of this.nodes) node.kill();
  }

  #close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    for (const node of this.nodes) node.retire();
  }

  #watch(onStatus: () => void): void {
    const counts = new Map<NodeProcess, { appended: number; at: number }>();
    const look = async (): Promise<void> => {
      await Promise.all(this.nodes.map((node) => node.refresh()));
      for (const node of this.nodes) {
        const [at, appended, last] = [performance.now(), node.status?.appended, counts.get(node)];
        if (appended === undefined) counts.delete(node);
        else counts.set(node, { appended, at });
        const isNew = last === undefined || appended === undefined || appended < last.appended;
        node.appendsPerSecond = isNew ? 0 : ((appended - last.appended) * 1_000) / (at - last.at);
      }
      if (this.#isClosed) return;
      onStatus();
      this.#timer = setTimeout(() => void look(), refreshMs);
    };
    void look();
  }
}
