import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, closeSync, existsSync, openSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { dataFolder, until } from '@paxakos/testing';
import type { ExecutionContext } from 'ava';

export const programIds: readonly string[] = ['a', 'b', 'c'];

/** Returns one of the programs, changed to run as a member or as a client. Its arguments are those of `program-start.ts`. */
export const programOf = (name: string): string =>
  readFileSync(new URL(`../../src/programs/${name}.js`, import.meta.url), 'utf8').replace(
    "'paxakos'",
    JSON.stringify(new URL('./program-start.js', import.meta.url).href),
  );

/** Three members that run one of the programs, and any clients. They print into one file, so its lines are in the order of the events. */
export class ProgramCluster {
  readonly #program: string;
  readonly #folder: string;
  readonly #bus: string;
  readonly #lockMs: number;
  readonly #output: string;
  readonly #children = new Map<string, ChildProcess>();
  readonly #warnings: string[] = [];
  /** Everything that the processes have written to stderr, except the warnings that the faults are bound to cause. */
  errors = '';

  constructor(t: ExecutionContext, name: string, { bus, lockMs = 2_000 }: { bus?: string; lockMs?: number } = {}) {
    this.#lockMs = lockMs;
    this.#program = name;
    this.#folder = dataFolder(t);
    this.#bus = bus ?? `tcp+unix://${this.#folder}`;
    this.#output = join(this.#folder, 'output');
    t.teardown(() => Promise.all([...this.#children.keys()].map((id) => this.end(id, 'SIGKILL'))));
    for (const id of programIds) this.start(id);
  }

  /** The complete lines of all processes. Each start of a process adds the line `ID starts`. */
  get lines(): readonly string[] {
    return readFileSync(this.#output, 'utf8').split('\n').slice(0, -1);
  }

  /** Starts a member, or a client if the id is not a member's. */
  start(id: string, name: string = this.#program): void {
    const program = join(this.#folder, `${name}.mjs`);
    if (!existsSync(program)) writeFileSync(program, programOf(name));
    appendFileSync(this.#output, `${id} starts\n`);
    const output = openSync(this.#output, 'a');
    const args = [program, id, this.#bus, join(this.#folder, `data-${id}`), String(this.#lockMs)];
    const child = spawn(process.execPath, args, { stdio: ['pipe', output, 'pipe'] });
    closeSync(output);
    createInterface(child.stderr as Readable).on('line', (line) => {
      if (line.startsWith('paxakos warn ')) this.#warnings.push(line);
      else this.errors += `${line}\n`;
    });
    this.#children.set(id, child);
  }

  /** Starts clients, three at a time. Many starts at once would starve the members, and the programs of other tests. */
  async startClients(ids: readonly string[], name: string): Promise<void> {
    for (let at = 0; at < ids.length; at += 3) {
      const group = ids.slice(at, at + 3);
      for (const id of group) this.start(id, name);
      await this.untilPrinted(
        `${group.join()} are up`,
        (lines) => group.every((id) => lines.includes(`${id} is up`)),
        0,
      );
    }
  }

  type(id: string, line: string): void {
    this.#children.get(id)?.stdin?.write(`${line}\n`);
  }

  signal(id: string, signal: NodeJS.Signals): void {
    this.#children.get(id)?.kill(signal);
  }

  /** Sends a signal, and resolves to the exit code. */
  async end(id: string, signal: NodeJS.Signals): Promise<number | null> {
    const child = this.#children.get(id) as ChildProcess;
    if (child.kill(signal)) await once(child, 'close');
    return child.exitCode;
  }

  /** Waits until the lines meet a condition: by default, those that are printed from now on. */
  async untilPrinted(
    what: string,
    isSo: (lines: readonly string[]) => boolean,
    from: number = this.lines.length,
  ): Promise<void> {
    let seenBytes = -1;
    await until(what, () => {
      if (this.errors !== '') throw new Error(`${what}: ${this.errors}`);
      const { size } = statSync(this.#output);
      if (size === seenBytes) return false;
      seenBytes = size;
      return isSo(this.lines.slice(from));
    }).catch((cause: Error) => {
      const ends = Array.from(
        this.#children,
        ([id, child]) => `${id}: ${child.signalCode ?? child.exitCode ?? 'runs'}`,
      );
      throw new Error([cause.message, ...ends, ...this.lines.slice(-20), ...this.#warnings.slice(-20)].join('\n'), {
        cause,
      });
    });
  }
}
