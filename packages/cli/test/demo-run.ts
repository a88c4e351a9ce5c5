import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { dataFolder, livenessMs } from '@paxakos/testing';
import type { ExecutionContext } from 'ava';
import type { DemoResult } from '../src/demo/demo.ts';

/** The path of the program. It is relative to the folder of the package, where the tests run. */
export const program: string = resolve('bin/paxakos.js');

/** The options of a `DemoRun`. */
export interface DemoRunOptions {
  /** The text for standard input. Standard input is closed after this text. */
  readonly input?: string | ((run: DemoRun) => AsyncIterable<string>);
  readonly env?: NodeJS.ProcessEnv;
  /** The command that starts the file of the program, instead of Node.js. */
  readonly through?: readonly string[];
}

/** Runs the program in a separate process, which is killed at the end of the test. */
export class DemoRun {
  readonly process: ChildProcess;
  readonly #closed: Promise<unknown[]>;
  #isClosed = false;
  out = '';
  err = '';

  constructor(
    t: ExecutionContext,
    args: readonly string[],
    { input = '', env = {}, through = [] }: DemoRunOptions = {},
  ) {
    const [starter = process.execPath, ...before] = through;
    this.process = spawn(starter, [...before, program, ...args], {
      stdio: ['pipe', 'pipe', 'pipe'],
      env: { ...process.env, PAXAKOS_BUS: '', ...env },
    });
    // 'close' comes after 'exit', when all output has arrived.
    this.#closed = once(this.process, 'close').finally(() => {
      this.#isClosed = true;
    });
    this.process.stdout?.setEncoding('utf8').on('data', (text: string) => {
      this.out += text;
    });
    this.process.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.err += text;
    });
    const stdin = this.process.stdin?.on('error', () => {});
    if (typeof input === 'string') stdin?.end(input);
    else if (stdin !== undefined) Readable.from(input(this)).pipe(stdin);
    t.teardown(() => this.process.kill('SIGKILL'));
  }

  /** Resolves to the exit code, or to the signal that ended the process. */
  async ended(): Promise<unknown> {
    const [code, signal] = await this.#closed;
    return code ?? signal;
  }

  /** The result in the last line of standard output. */
  get result(): DemoResult {
    return JSON.parse(this.out.trimEnd().split('\n').at(-1) ?? '') as DemoResult;
  }

  /** Waits until the result is printed, and resolves to it. The demonstration may continue to run. */
  async printed(): Promise<DemoResult> {
    const until = performance.now() + livenessMs;
    while (!this.out.endsWith('\n')) {
      if (this.#isClosed || performance.now() > until) throw new Error(`no result was printed:\n${this.err}`);
      await sleep(10);
    }
    return this.result;
  }

  /** The process ids of all nodes that the demonstration has started. */
  get pids(): number[] {
    return [...this.err.matchAll(/\(process (\d+)\)/g)].map(([, pid]) => Number(pid));
  }

  /** Returns the id of a node's current process. */
  pidOf(node: string): number {
    const starts = this.err.matchAll(new RegExp(`\\b${node} (?:serves \\S+|is up again) \\(process (\\d+)\\)`, 'g'));
    return Number([...starts].at(-1)?.[1]);
  }

  /** Resolves when standard error matches the pattern. Rejects with the whole text if the process ends without a match. */
  async says(pattern: RegExp): Promise<RegExpExecArray> {
    const until = performance.now() + livenessMs;
    for (;;) {
      const isOver = this.#isClosed || performance.now() > until;
      const found = pattern.exec(this.err);
      if (found !== null) return found;
      if (isOver) throw new Error(`standard error does not match ${pattern}:\n${this.err}`);
      await sleep(10);
    }
  }
}

/** Yields operations without end. */
export async function* endlessLines(): AsyncGenerator<string> {
  for (;;) yield 'add 1\n'.repeat(100);
}

/** Appends an operation on a node. Retries after an error, because an append can fail on a slow machine. */
export async function appended(t: ExecutionContext, url: string | undefined, body = 'add 1'): Promise<void> {
  const until = performance.now() + livenessMs;
  for (;;) {
    const response = await fetch(`${url}/append`, { method: 'POST', body });
    const text = await response.text();
    if (response.status !== 200 && performance.now() < until) continue;
    t.is(response.status, 200, text);
    return;
  }
}

/** Asserts that the demonstration exits with this code and prints a single line of standard error. Returns this line. */
export async function refusal(
  t: ExecutionContext,
  code: number,
  args: readonly string[],
  env: NodeJS.ProcessEnv = {},
): Promise<string> {
  const run = new DemoRun(t, ['demo', '--once', '--data', dataFolder(t), '--operations', '10', ...args], { env });
  t.is(await run.ended(), code, run.err);
  t.regex(run.err, /^paxakos demo: .+\n$/);
  t.notRegex(run.err, /secret/);
  t.is(run.out, '');
  return run.err;
}

/** Waits until the processes have ended. Resolves to those that are still running after `livenessMs`. */
export async function survivors(pids: readonly number[]): Promise<number[]> {
  const until = performance.now() + livenessMs;
  for (;;) {
    const alive = pids.filter(isAlive);
    if (alive.length === 0 || performance.now() > until) return alive;
    await sleep(20);
  }
}

/** Returns the ids of the processes whose command line contains the text. */
export function processesOf(text: string): number[] {
  const { stdout } = spawnSync('ps', ['-A', '-ww', '-o', 'pid=,args='], { encoding: 'utf8' });
  const lines = stdout.split('\n').filter((line) => line.includes(text));
  return lines.map((line) => Number.parseInt(line, 10));
}

/** Kills a process with SIGKILL, if it is still running. */
export function killHard(pid: number | undefined): void {
  try {
    if (pid !== undefined) process.kill(pid, 'SIGKILL');
  } catch {
    // The process has already ended.
  }
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
