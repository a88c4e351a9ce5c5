import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { until } from '@paxakos/testing';
import type { ExecutionContext } from 'ava';

/** The options of one start of a node. */
export interface IdentityOptions {
  readonly id: string;
  readonly members: readonly string[];
  readonly concurrency?: number;
  readonly snapshotEveryBytes?: number;
  /** The node's own directory. */
  readonly data: string;
  readonly bus: string;
}

/** The status of a node, and the entries that it has applied. */
export interface Seen {
  readonly type: 'seen';
  readonly status: string;
  readonly participation: string;
  readonly round: number;
  readonly clusterId?: string | undefined;
  readonly members: readonly string[];
  readonly texts: readonly string[];
}

/** A message from a node's process. */
export type IdentityReport =
  | { readonly type: 'ready' }
  | { readonly type: 'unstarted'; readonly reason: string }
  | { readonly type: 'trouble'; readonly reason: string }
  | { readonly type: 'failed'; readonly code: string }
  | { readonly type: 'acknowledged'; readonly text: string; readonly round: number }
  | { readonly type: 'refused'; readonly text: string; readonly code: string }
  | Seen;

/** A message to a node's process. */
export type IdentityRequest = { readonly type: 'append'; readonly text: string } | { readonly type: 'look' };

/** One node in its own process. If the process still runs when the test ends, it is killed. */
export class IdentityProcess {
  readonly #child: ChildProcess;
  readonly #reports: IdentityReport[] = [];
  readonly troubles: string[] = [];
  /** The rounds of the entries that this process acknowledged. */
  readonly acknowledged: Map<string, number> = new Map();
  failure: string | undefined;

  private constructor(t: ExecutionContext, options: IdentityOptions) {
    const program = fileURLToPath(new URL('./identity-node.js', import.meta.url));
    this.#child = fork(program, [JSON.stringify(options)], { stdio: ['ignore', 'ignore', 'inherit', 'ipc'] });
    this.#child.on('message', (report: IdentityReport) => this.#on(report));
    t.teardown(() => this.kill());
  }

  /** Starts a node. Resolves when it has read its disk and is on the bus. */
  static async start(t: ExecutionContext, options: IdentityOptions): Promise<IdentityProcess> {
    const started = new IdentityProcess(t, options);
    const first = await started.#next(({ type }) => type === 'ready' || type === 'unstarted', `${options.id} starts`);
    if (first.type === 'unstarted') throw new Error(`${options.id} does not start: ${first.reason}`);
    return started;
  }

  #on(report: IdentityReport): void {
    this.#reports.push(report);
    if (report.type === 'trouble') this.troubles.push(report.reason);
    if (report.type === 'failed') this.failure = report.code;
    if (report.type === 'acknowledged') this.acknowledged.set(report.text, report.round);
  }

  async #next<T extends IdentityReport>(isIt: (report: IdentityReport) => boolean, what: string): Promise<T> {
    const from = this.#reports.length;
    const find = (): T | undefined => this.#reports.slice(from).find(isIt) as T | undefined;
    await until(what, () => find() !== undefined);
    return find() as T;
  }

  /** Asks the node to append an entry. Once the entry is committed, `acknowledged` contains it. */
  append(text: string): void {
    this.#child.send({ type: 'append', text } satisfies IdentityRequest);
  }

  /** Appends an entry, and tries again each time the node refuses it. Resolves once the entry is committed. */
  async commit(text: string): Promise<void> {
    for (let attempt = 1; ; attempt += 1) {
      const name = `${text}.${attempt}`;
      const isAnswer = (report: IdentityReport): boolean => 'text' in report && report.text === name;
      const answer = this.#next(isAnswer, `an answer to the append of ${name}`);
      this.append(name);
      if ((await answer).type === 'acknowledged') return;
    }
  }

  /** Returns true once the node has acknowledged or refused the entry. */
  hasAnswered(text: string): boolean {
    return this.#reports.some((report) => 'text' in report && report.text === text);
  }

  async look(): Promise<Seen> {
    const seen = this.#next<Seen>(({ type }) => type === 'seen', 'the node reports its status');
    this.#child.send({ type: 'look' } satisfies IdentityRequest);
    return seen;
  }

  /** Resolves when `isSo` accepts the node's status and log. */
  async shows(what: string, isSo: (seen: Seen) => boolean): Promise<Seen> {
    let seen = await this.look();
    let isLate = false;
    const late = until('', () => isSo(seen)).catch(() => {
      isLate = true;
    });
    while (!isSo(seen)) {
      if (isLate) throw new Error(`${what}: ${JSON.stringify(seen)}`);
      seen = await this.look();
    }
    await late;
    return seen;
  }

  pause(): void {
    this.#child.kill('SIGSTOP');
  }

  resume(): void {
    this.#child.kill('SIGCONT');
  }

  async kill(): Promise<void> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return;
    const exited = once(this.#child, 'exit');
    this.#child.kill('SIGKILL');
    await exited;
  }
}
