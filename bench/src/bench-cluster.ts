import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { newKey } from '@paxakos/authenticated';
import { busNameOf, startBus } from './bench-bus.ts';
import {
  type BenchLoad,
  BenchNode,
  type BenchNodeSetup,
  type BenchResult,
  type Mix,
  type MixResult,
} from './bench-node.ts';
import type { BenchAnswer, BenchReply, BenchRequest } from './bench-process.ts';
import type { NodeUsage } from './usage-meter.ts';

const program = fileURLToPath(new URL('./bench-process.js', import.meta.url));
const ids = ['a', 'b', 'c'];
const warmUp: BenchLoad = { inFlight: 64, operations: 2_000 };

/** The cluster to measure. */
export interface BenchTarget {
  /** The name or the address of the bus. */
  readonly bus: string;
  readonly isAuthenticated: boolean;
  readonly isDurable: boolean;
}

/** A node, in this process or in its own. */
export interface Runner extends Pick<BenchNode, 'run' | 'mix' | 'stop'> {
  usage(): Promise<NodeUsage | undefined> | NodeUsage | undefined;
}

/** Measures several loads, one after another, at the leader of three nodes. */
export function measure(target: BenchTarget, loads: readonly BenchLoad[]): Promise<BenchResult[]> {
  return withNodes(target, 'bare', async (nodes) => {
    const [leader] = nodes as [Runner];
    await leader.run(warmUp);
    const results: BenchResult[] = [];
    for (const load of loads) results.push(await leader.run(load));
    return results;
  });
}

/** The number of turns that do not count, because the compiler is still optimising the code. */
const warmUpTurns = 3;

/**
 * Measures several clusters that run at the same time. The clusters take short turns, so that a busy period of the machine affects all of
 * them alike. Resolves to the results by target, turn and load.
 */
export function measureInTurns(
  targets: readonly BenchTarget[],
  loads: readonly BenchLoad[],
  turns: number,
  leaders: readonly Runner[] = [],
): Promise<BenchResult[][][]> {
  const next = targets[leaders.length];
  if (next === undefined) return takeTurns(leaders, loads, turns);
  return withNodes(next, 'bare', ([leader]) => measureInTurns(targets, loads, turns, [...leaders, leader as Runner]));
}

async function takeTurns(
  leaders: readonly Runner[],
  loads: readonly BenchLoad[],
  turns: number,
): Promise<BenchResult[][][]> {
  const results = leaders.map(() => Array.from({ length: warmUpTurns + turns }, (): BenchResult[] => []));
  for (let turn = 0; turn < warmUpTurns + turns; turn += 1)
    for (const load of loads)
      for (const place of leaders.keys()) {
        // The order rotates, because the first cluster of a load follows a different load.
        const index = (place + turn) % leaders.length;
        results[index]?.[turn]?.push(await (leaders[index] as Runner).run(load));
      }
  return results.map((ofLeader) => ofLeader.slice(warmUpTurns));
}

/** The time to wait before the measurement, so that the nodes can elect a leader, in milliseconds. */
const settleMs = 5_000;

/**
 * Measures the resources that three idle nodes use in `ms` milliseconds, with the default features of `startNode`. Resolves to the
 * usage of each node at the beginning and at the end of this time.
 */
export function measureIdle(target: BenchTarget, ms: number): Promise<(readonly [NodeUsage, NodeUsage])[]> {
  return withNodes(target, 'metered', async (nodes) => {
    const look = () => Promise.all(nodes.map(async (node) => (await node.usage()) as NodeUsage));
    await sleep(settleMs);
    const before = await look();
    await sleep(ms);
    const after = await look();
    return before.map((usage, index) => [usage, after[index] as NodeUsage] as const);
  });
}

/**
 * Starts three nodes, calls `use`, and stops them. If the bus is in memory, all nodes run in this process. Otherwise, each node
 * has its own process.
 */
export async function withNodes<Result>(
  { bus, isAuthenticated, isDurable }: BenchTarget,
  kind: BenchNodeSetup['kind'],
  use: (nodes: readonly Runner[]) => Promise<Result>,
): Promise<Result> {
  const root = await mkdtemp(join(tmpdir(), 'paxakos-bench-'));
  const nodes: Runner[] = [];
  try {
    await using server = await startBus(bus, root);
    const key = isAuthenticated ? newKey() : undefined;
    const setups = ids.map(
      (id): BenchNodeSetup => ({
        id,
        ids,
        bus: server.address,
        key,
        directory: isDurable ? join(root, id) : undefined,
        kind,
      }),
    );
    try {
      const runner = busNameOf(bus) === 'memory' ? BenchNode : NodeInProcess;
      // The nodes start one after another. If one of them fails to start, `nodes` contains the running ones, which are then stopped.
      for (const setup of setups) nodes.push(await runner.start(setup));
      return await use(nodes);
    } finally {
      await Promise.all(nodes.map((node) => node.stop()));
    }
  } finally {
    await rm(root, { recursive: true, force: true });
  }
}

class NodeInProcess implements Runner {
  readonly #child: ChildProcess = fork(program);

  static async start(setup: BenchNodeSetup): Promise<NodeInProcess> {
    const node = new NodeInProcess();
    await node.#ask({ type: 'start', setup });
    return node;
  }

  async run(load: BenchLoad): Promise<BenchResult> {
    return (await this.#ask({ type: 'run', load })) as BenchResult;
  }

  async mix(mix: Mix): Promise<MixResult> {
    return (await this.#ask({ type: 'mix', mix })) as MixResult;
  }

  async usage(): Promise<NodeUsage> {
    return (await this.#ask({ type: 'usage' })) as NodeUsage;
  }

  async stop(): Promise<void> {
    const exited = once(this.#child, 'exit');
    await this.#ask({ type: 'stop' });
    await exited;
  }

  async #ask(request: BenchRequest): Promise<BenchReply | undefined> {
    const ended = new AbortController();
    const exited = once(this.#child, 'exit', { signal: ended.signal }).then(([code]) => {
      throw new Error(`the process of a node ended with exit code ${String(code)}`);
    });
    try {
      this.#child.send(request);
      const [answer] = (await Promise.race([once(this.#child, 'message'), exited])) as [BenchAnswer];
      if (answer.type === 'done') return answer.result;
      this.#child.kill('SIGKILL');
      throw new Error(answer.reason);
    } finally {
      exited.catch(() => {});
      ended.abort();
    }
  }
}
