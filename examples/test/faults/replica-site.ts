import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { dataFolder, type Failure, failureOf, until } from '@paxakos/testing';
import type { ExecutionContext } from 'ava';
import type { ReplicaHealth } from 'paxakos';

export const replicaProgram: string = fileURLToPath(new URL('./replica-program.js', import.meta.url));

interface ReplicaEvent {
  readonly type: string;
  readonly pid: number;
  readonly value: number | string;
  readonly at: number;
}

export interface ReplicaProcess {
  readonly pid: number;
  readonly port: number;
  readonly child: ChildProcess;
}

/** Sends a request over a new connection, and resolves to the answer. */
export function ask<Answer>(port: number, route: string, argument = ''): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const path = `/${route}/${encodeURIComponent(argument)}`;
    get({ host: '127.0.0.1', port, path, agent: false }, (response) => {
      text(response)
        .then((body) =>
          response.statusCode === 200
            ? resolve(JSON.parse(body))
            : reject(Object.assign(new Error(body), { code: response.headers.code })),
        )
        .catch(reject);
    }).on('error', reject);
  });
}

export const healthAt = (port: number): Promise<ReplicaHealth> => ask(port, 'health');

/** A folder in which copies of `replica-program` run. It reads their events, and writes through them. */
export class ReplicaSite {
  readonly folder: string;
  readonly acknowledged: string[] = [];
  readonly #t: ExecutionContext;
  readonly #events: string;
  #writes = 0;

  constructor(t: ExecutionContext) {
    this.#t = t;
    this.folder = dataFolder(t);
    this.#events = join(this.folder, 'events');
    writeFileSync(this.#events, '');
    t.teardown(() => {
      if (!t.passed) t.log(readFileSync(this.#events, 'utf8').replace(/^.*"tick".*\n/gm, ''));
    });
  }

  envOf(options: object): NodeJS.ProcessEnv {
    return { PATH: process.env['PATH'], EVENTS: this.#events, OPTIONS: JSON.stringify(options) };
  }

  all(type: string): readonly ReplicaEvent[] {
    const lines = readFileSync(this.#events, 'utf8').split('\n').slice(0, -1);
    return lines.map((line) => JSON.parse(line) as ReplicaEvent).filter((event) => event.type === type);
  }

  spawn(options: object): ChildProcess {
    const env = this.envOf(options);
    const child = spawn(process.execPath, [replicaProgram], { cwd: this.folder, env, stdio: 'inherit' });
    this.#t.teardown(() => this.end({ child }, 'SIGKILL'));
    return child;
  }

  async start(options: object): Promise<ReplicaProcess> {
    return await this.ready(this.spawn(options));
  }

  async ready(child: ChildProcess): Promise<ReplicaProcess> {
    const found = (): ReplicaEvent | undefined => this.all('ready').find(({ pid }) => pid === child.pid);
    await until('the start', () => found() !== undefined);
    return { child, pid: child.pid as number, port: Number(found()?.value) };
  }

  async end({ child }: { readonly child: ChildProcess }, signal: NodeJS.Signals): Promise<number | null> {
    if (child.kill(signal)) await once(child, 'exit');
    return child.exitCode;
  }

  async write(port: number): Promise<void> {
    const key = `key-${this.#writes++}`;
    await ask(port, 'set', key);
    this.acknowledged.push(key);
  }

  /** Writes in four loops, whose pauses leave the processors to the starting processes. The result ends them, and resolves to the errors. */
  load(port: () => number): () => Promise<readonly Failure[]> {
    const errors: Failure[] = [];
    let isOver = false;
    const loops = Array.from({ length: 4 }, async () => {
      for (; !isOver; await sleep(200))
        await this.write(port()).catch((error: unknown) => errors.push(failureOf(error)));
    });
    const end = async (): Promise<readonly Failure[]> => {
      isOver = true;
      await Promise.all(loops);
      return errors;
    };
    this.#t.teardown(() => {
      isOver = true;
    });
    return end;
  }

  async nextTick(): Promise<void> {
    const count = this.all('tick').length;
    await until('a tick', () => this.all('tick').length > count);
  }

  /** Checks that no acknowledged write is lost, and that no tick has run twice. */
  async checkSafety(port: number): Promise<void> {
    const acknowledged = [...this.acknowledged];
    const keys = new Set(await ask<string[]>(port, 'keys'));
    this.#t.true(acknowledged.length > 0);
    this.#t.deepEqual(
      acknowledged.filter((key) => !keys.has(key)),
      [],
    );
    const ticks = this.all('tick').map(({ value }) => value);
    this.#t.deepEqual(ticks, [...new Set(ticks)]);
  }

  /** Checks that each second has its tick. */
  checkEveryTick(): void {
    const ticks = this.all('tick').map(({ value }) => Number(value));
    this.#t.deepEqual(
      ticks,
      ticks.map((_, at) => (ticks[0] as number) + at * 1_000),
    );
  }

  /** Returns the losses of the locks that the processes hold for life: those of all processes, or of one. */
  lostLocks(of?: number): readonly Failure[] {
    return this.all('lost').flatMap(({ pid, value, at }) =>
      (of ?? pid) === pid ? [{ code: value, at, message: `process ${pid} has lost its lock` }] : [],
    );
  }
}
