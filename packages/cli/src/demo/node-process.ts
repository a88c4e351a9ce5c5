import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { programPath } from '../cli/program-path.ts';
import { CommandError } from '../command-error.ts';
import { type BusSetting, busVariable } from './bus-setting.ts';
import type { DataDirectory } from './data-directory.ts';
import type { NodeStatus } from './node/node-status.ts';
import type { NodeReport, NodeRequest } from './node/run-node.ts';
import { NodeClient } from './node-client.ts';

const stopMsMax = 10_000;
const readyMsMax = 60_000;
const lockedMsMax = 5_000;
const heldWaitMs = 100;
const busWaitMs = 1_000;

type Refusal = Extract<NodeReport, { readonly type: 'refused' }>;

/** Receives the events of a node's process. */
export interface NodeProcessListener {
  onEvent(id: string, text: string): void;
  /** Called when the process ended unexpectedly. */
  onLost(id: string, reason: string): void;
}

/** The options of a node's process. */
export interface NodeProcessParts {
  readonly directory: DataDirectory;
  readonly bus: BusSetting;
  /** If true, the nodes detect a dead leader sooner. */
  readonly isFast: boolean;
  /** If true, the nodes serve the status page. */
  readonly hasPage: boolean;
}

/** One node in a separate process that can be killed and restarted. */
export class NodeProcess {
  readonly id: string;
  readonly #parts: NodeProcessParts;
  readonly #listener: NodeProcessListener;
  #child: ChildProcess | undefined;
  #client: NodeClient | undefined;
  #isExpected = false;
  #isRetired = false;
  /** `true` if the node has been ready at least once. From then on, `start` waits out a bus outage instead of failing. */
  #hasServed = false;
  #errors = '';
  /** The last status of the node; `undefined` if it is not running. */
  status: NodeStatus | undefined;
  /** The address of the status page of the last process. */
  page: string | undefined;
  appendsPerSecond = 0;

  constructor(id: string, parts: NodeProcessParts, listener: NodeProcessListener) {
    this.id = id;
    this.#parts = parts;
    this.#listener = listener;
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** `true` if the process has ended unexpectedly and has not been restarted yet. */
  get isGone(): boolean {
    const child = this.#child;
    const hasEnded = child === undefined || child.exitCode !== null || child.signalCode !== null;
    return hasEnded && !this.#isExpected;
  }

  /** The client of the node; `undefined` while the node is not ready. */
  get client(): NodeClient | undefined {
    return this.#client;
  }

  /** Starts the node. Resolves when it is ready. Rejects with a `CommandError` if it cannot start, or if `retire` was called. */
  async start(): Promise<void> {
    const until = performance.now() + lockedMsMax;
    for (;;) {
      if (this.#isRetired) throw new CommandError(`${this.id} has been stopped permanently, and cannot start again`);
      const refusal = await this.#fork();
      if (refusal === undefined) return;
      const isOfBus = refusal.code === 'PAXAKOS_TRANSPORT';
      // If an earlier demonstration was killed, its nodes briefly keep holding the storage and the sockets.
      const isHeld = refusal.code === 'PAXAKOS_STORAGE_LOCKED' || (isOfBus && this.#parts.bus.isListenedAt);
      if (isOfBus && this.#hasServed) this.#listener.onEvent(this.id, `${refusal.reason}; retrying`);
      else if (!isHeld || performance.now() > until) throw this.#refused(refusal);
      await sleep(isHeld ? heldWaitMs : busWaitMs);
    }
  }

  #refused({ code, reason }: Refusal): CommandError {
    const isOfBus = code === 'PAXAKOS_TRANSPORT' || code === 'PAXAKOS_INVALID';
    return isOfBus ? this.#parts.bus.error(reason) : new CommandError(`${this.id} cannot start: ${reason}`);
  }

  async #fork(): Promise<Refusal | undefined> {
    const { bus, directory, hasPage, isFast } = this.#parts;
    const args = ['node', '--id', this.id, '--data', directory.path, `--fast=${isFast}`, `--page=${hasPage}`];
    const env = { ...process.env, [busVariable]: bus.addressIn(directory) };
    const child = fork(programPath, args, { stdio: ['ignore', 'ignore', 'pipe', 'ipc'], execArgv: [], env });
    this.#child = child;
    this.#isExpected = false;
    this.#errors = '';
    child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.#errors = (this.#errors + text).slice(-2_000);
    });
    child.once('exit', (code, signal) => this.#onExit(child, signal ?? `exit code ${code}`));
    return await this.#ready(child);
  }

  /** Kills the process with SIGKILL. Calls `onGone` when the process has ended. */
  kill(onGone: () => void = () => {}): void {
    this.#isExpected = true;
    this.#child?.once('exit', onGone);
    this.#child?.kill('SIGKILL');
  }

  /** Makes every further `start` reject. */
  retire(): void {
    this.#isRetired = true;
  }

  /** Stops the node gracefully. Kills it if that takes longer than `stopMsMax`. */
  async stop(): Promise<void> {
    const child = this.#child;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    this.#isExpected = true;
    const exited = once(child, 'exit');
    const timer = setTimeout(() => child.kill('SIGKILL'), stopMsMax);
    if (child.connected) child.send({ type: 'stop' } satisfies NodeRequest, () => {});
    else child.kill('SIGKILL');
    await exited;
    clearTimeout(timer);
  }

  /** Fetches the status of the node. */
  async refresh(): Promise<NodeStatus | undefined> {
    const client = this.#client;
    const status = await client?.status().catch(() => undefined);
    if (client === this.#client) this.status = status;
    return this.status;
  }

  #ready(child: ChildProcess): Promise<Refusal | undefined> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => reject(new CommandError(`${this.id} was not ready within a minute`)), readyMsMax);
      child.on('message', (report: NodeReport) => {
        if (report.type === 'event') return this.#listener.onEvent(this.id, report.text);
        clearTimeout(timer);
        if (report.type === 'refused') return resolve(report);
        this.#client = new NodeClient(report.url);
        this.page = report.page;
        this.#hasServed = true;
        return resolve(undefined);
      });
      child.once('exit', (code, signal) => {
        clearTimeout(timer);
        reject(
          new CommandError(`${this.id} ended before it was ready (${signal ?? `exit code ${code}`})${this.#tail}`),
        );
      });
    });
  }

  #onExit(child: ChildProcess, reason: string): void {
    if (child !== this.#child) return;
    const wasReady = this.#client !== undefined;
    this.#client?.close();
    this.#client = undefined;
    this.status = undefined;
    this.appendsPerSecond = 0;
    if (!this.#isExpected && wasReady) this.#listener.onLost(this.id, `${reason}${this.#tail}`);
  }

  get #tail(): string {
    return this.#errors === '' ? '' : `\n${this.#errors.trimEnd()}`;
  }
}
