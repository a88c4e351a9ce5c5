import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { NodeClient, type NodeReport, type NodeStatus } from '@paxakos/cli/internal';
import { livenessMs } from '@paxakos/testing';
import type { ExecutionContext } from 'ava';

const program = join(dirname(createRequire(import.meta.url).resolve('@paxakos/cli/package.json')), 'bin/paxakos.js');

/** The time for which a node tries to reach its broker before it gives up, in ms. It is the `openMsMax` of the transports. */
const openMsMax = 10_000;

/** Matches the error of a node that found no broker. */
export const noBroker: RegExp =
  /ended with 1: .*(no NATS server answered at|the Redis server at .* cannot be reached)/s;

/** `paxakos node` in its own process. If the process still runs when the test ends, it is killed. */
export class FaultNode {
  readonly id: string;
  readonly #data: string;
  #child: ChildProcess | undefined;
  #isExpected = true;
  client: NodeClient | undefined;
  /** The events that the node has reported. */
  readonly events: string[] = [];
  /** One text for each time that the process ended unexpectedly. */
  readonly deaths: string[] = [];

  constructor(t: ExecutionContext, id: string, data: string) {
    this.id = id;
    this.#data = data;
    t.teardown(() => this.kill());
  }

  get pid(): number {
    return this.#child?.pid ?? 0;
  }

  /**
   * Starts the node on its disk, with this bus. Resolves once the node accepts requests. Rejects with its output if it cannot
   * start.
   */
  async start(bus: string): Promise<void> {
    const args = ['node', '--id', this.id, '--data', this.#data, '--bus', bus];
    const child = fork(program, args, { stdio: ['ignore', 'ignore', 'pipe', 'ipc'], execArgv: [] });
    this.#child = child;
    let errors = '';
    child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      errors = (errors + text).slice(-2_000);
    });
    child.once('exit', (code, signal) => {
      this.client?.close();
      this.client = undefined;
      if (!this.#isExpected) this.deaths.push(`${this.id} ended: ${signal ?? code} ${errors}`);
    });
    await new Promise<void>((resolve, reject) => {
      const late = setTimeout(() => reject(new Error(`${this.id} is not ready after ${livenessMs} ms`)), livenessMs);
      child.once('exit', (code, signal) => {
        clearTimeout(late);
        reject(new Error(`${this.id} ended with ${signal ?? code}: ${errors}`));
      });
      child.on('message', (report: NodeReport) => {
        if (report.type === 'event') this.events.push(report.text);
        else if (report.type === 'refused') errors += report.reason;
        else {
          clearTimeout(late);
          this.client = new NodeClient(report.url);
          this.#isExpected = false;
          resolve();
        }
      });
    });
  }

  /**
   * Starts the node, and starts it again if it gives up, like a supervisor. The node may give up only because it has found no
   * broker for `openMsMax`.
   */
  async startSupervised(bus: string): Promise<void> {
    for (;;) {
      const from = performance.now();
      try {
        return await this.start(bus);
      } catch (error) {
        if (performance.now() < from + openMsMax || !noBroker.test(String(error))) throw error;
      }
    }
  }

  /** Stops the node with SIGTERM. Resolves to its exit code. */
  async stop(): Promise<number | null> {
    const child = this.#expectEnd();
    if (child === undefined) return null;
    const exited = once(child, 'exit');
    child.kill('SIGTERM');
    const [code] = (await exited) as [number | null];
    return code;
  }

  /** Kills the process, even if it is suspended. */
  async kill(): Promise<void> {
    const child = this.#expectEnd();
    if (child === undefined) return;
    const exited = once(child, 'exit');
    child.kill('SIGKILL');
    await exited;
  }

  /** Resolves to the status of the node, or to `undefined` if it does not answer. */
  async status(): Promise<NodeStatus | undefined> {
    return await this.client?.status().catch(() => undefined);
  }

  /** Resolves to the bytes of the node's whole state. */
  async state(): Promise<Buffer> {
    if (this.client === undefined) throw new Error(`${this.id} is down`);
    return await this.client.state();
  }

  pause(): void {
    this.#child?.kill('SIGSTOP');
  }

  resume(): void {
    this.#child?.kill('SIGCONT');
  }

  #expectEnd(): ChildProcess | undefined {
    this.#isExpected = true;
    const child = this.#child;
    return child === undefined || child.exitCode !== null || child.signalCode !== null ? undefined : child;
  }
}
