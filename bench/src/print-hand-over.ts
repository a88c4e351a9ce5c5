import { type ChildProcess, fork } from 'node:child_process';
import { on, once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { busNameOf, startBus } from './bench-bus.ts';
import type { BenchOptions } from './bench-options.ts';

const program = fileURLToPath(new URL('./hand-over-process.js', import.meta.url));
/** The pause before each stop, in milliseconds. A restarted node uses it to reconnect. */
const settleMs = 1_000;

/** Prints the time from SIGTERM at the holder of a lock until the next waiter reports that it holds the lock. */
export async function printHandOver({ bus, scale }: BenchOptions): Promise<void> {
  if (busNameOf(bus) === 'memory')
    throw new Error('--hand-over needs a bus between processes: use tcp, zmq, nats or redis');
  const root = await mkdtemp(join(tmpdir(), 'paxakos-bench-'));
  await using server = await startBus(bus, root);
  const nodes = ['a', 'b', 'c'].map((id) => new LockingProcess([id, server.address, join(root, id)]));
  try {
    await Promise.all(nodes.map((node) => node.start()));
    for (const status of ['following', 'leading']) {
      const times: number[] = [];
      while (times.length < 20 * scale) times.push(await handOverMs(nodes, status));
      times.sort((one, other) => one - other);
      const [median, worst] = [times[times.length >> 1], times.at(-1)].map((ms) => ms?.toFixed(1));
      console.log(`the holder is ${status}: median ${median} ms, worst ${worst} ms of ${times.length} stops`);
    }
  } finally {
    await Promise.all(nodes.map((node) => node.end('SIGKILL')));
    await rm(root, { recursive: true, force: true });
  }
}

/** Stops a holder that has the given status, and starts it again. The waiter is a follower. */
async function handOverMs(nodes: readonly LockingProcess[], status: string): Promise<number> {
  await sleep(settleMs);
  const statuses = await Promise.all(nodes.map((node) => node.ask('status')));
  const holder = nodes[statuses.indexOf(status)];
  const waiter = nodes[statuses.lastIndexOf('following')];
  if (holder === undefined || waiter === undefined || holder === waiter) return handOverMs(nodes, status);
  await holder.ask('take', 'holds');
  await waiter.ask('take', 'waits');
  const granted = waiter.next('holds');
  const stoppedAt = performance.now();
  const ended = holder.end('SIGTERM');
  await granted;
  const tookMs = performance.now() - stoppedAt;
  waiter.send('release');
  await ended;
  await holder.start();
  return tookMs;
}

class LockingProcess {
  readonly #args: readonly string[];
  #child: ChildProcess | undefined;

  constructor(args: readonly string[]) {
    this.#args = args;
  }

  async start(): Promise<void> {
    this.#child = fork(program, this.#args);
    await this.next('runs');
  }

  send(request: string): void {
    this.#child?.send(request);
  }

  ask(request: string, expected?: string): Promise<unknown> {
    this.send(request);
    return this.next(expected);
  }

  /** Resolves to the next message, or waits for the expected one. */
  async next(expected?: string): Promise<unknown> {
    for await (const [message] of on(this.#child as ChildProcess, 'message', { signal: AbortSignal.timeout(60_000) }))
      if (expected === undefined || message === expected) return message;
    return undefined;
  }

  async end(signal: NodeJS.Signals): Promise<void> {
    if (this.#child?.kill(signal)) await once(this.#child, 'exit');
  }
}
