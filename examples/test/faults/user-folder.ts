import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { freePort } from '@paxakos/servers';
import { dataFolder, execute, livenessMs, until } from '@paxakos/testing';
import type { ExecutionContext } from 'ava';

const modules = fileURLToPath(new URL('../../../node_modules', import.meta.url));

/** Gives the stores of a sample a time limit that no slow machine reaches. */
export const withPatientStores = (text: string): string =>
  text.replace(
    /(Store\(replica\.maps\.\w+)(?:, \{ (session|whenFull: '\w+') \})?\)/g,
    `$1, { timeoutMs: ${livenessMs}, $2 })`,
  );

/** A sample that runs in a terminal of its own. It is killed at the end of the test. */
export class Terminal {
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #closed: Promise<unknown[]>;
  #errors = '';
  /** The lines of its standard output. */
  readonly lines: string[] = [];

  constructor(t: ExecutionContext, cwd: string, args: readonly string[]) {
    this.#child = spawn(process.execPath, args, { cwd });
    this.#closed = once(this.#child, 'close');
    createInterface(this.#child.stdout).on('line', (line) => this.lines.push(line));
    this.#child.stderr.on('data', (text) => (this.#errors += text));
    t.teardown(async () => {
      await this.end('SIGKILL');
      if (!t.passed) t.log(`${args.join(' ')}:\n${this.lines.slice(-20).join('\n')}\n${this.#errors}`);
    });
  }

  /** Resolves to the match of the first line that matches, from the line `from` on. */
  async prints(pattern: RegExp, from = 0): Promise<readonly string[]> {
    const find = (): string | undefined => this.lines.slice(from).find((line) => pattern.test(line));
    await until(`a line that matches ${pattern}`, () => find() !== undefined);
    return pattern.exec(find() as string) as string[];
  }

  /** Its standard error. */
  get errors(): string {
    return this.#errors;
  }

  type(line: string): void {
    this.#child.stdin.write(`${line}\n`);
  }

  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }

  /** Resolves to the exit code. Without a signal, waits until the program ends by itself. */
  async end(signal?: NodeJS.Signals): Promise<unknown> {
    if (signal !== undefined) this.signal(signal);
    await until('the end of the program', () => this.#child.exitCode !== null || this.#child.signalCode !== null);
    return (await this.#closed)[0];
  }
}

/** The folder of a reader of the manual, with paxakos and the tools installed. A free port replaces each port of a sample or a command. */
export class UserFolder {
  readonly #t: ExecutionContext;
  readonly #ports = new Map<string, Promise<number>>();
  readonly path: string;

  constructor(t: ExecutionContext) {
    this.#t = t;
    this.path = dataFolder(t);
    symlinkSync(modules, join(this.path, 'node_modules'));
    this.write('package.json', '{ "type": "module" }');
  }

  /** The variables of a shell in which the installed commands are on the path. */
  get env(): NodeJS.ProcessEnv {
    return { PATH: [dirname(process.execPath), join(modules, '.bin'), process.env['PATH']].join(':') };
  }

  write(name: string, text: string): void {
    writeFileSync(join(this.path, name), text);
  }

  /** Changes the text of a saved file. */
  edit(name: string, change: (text: string) => string): this {
    this.write(name, change(readFileSync(join(this.path, name), 'utf8')));
    return this;
  }

  async withFreePorts(text: string): Promise<string> {
    let result = text;
    for (const port of new Set(text.match(/\b(3000|7[0-4]0\d)\b/g))) {
      if (!this.#ports.has(port)) this.#ports.set(port, freePort());
      result = result.replaceAll(new RegExp(`\\b${port}\\b`, 'g'), String(await this.#ports.get(port)));
    }
    return result;
  }

  /** Saves compiled samples, such as `programs/lock`, under their base names. */
  async save(...samples: readonly string[]): Promise<this> {
    for (const sample of samples) {
      const text = readFileSync(new URL(`../../src/${sample}.js`, import.meta.url), 'utf8');
      this.write(`${basename(sample)}.js`, await this.withFreePorts(text));
    }
    return this;
  }

  start(name: string, ...args: readonly string[]): Terminal {
    return new Terminal(this.#t, this.path, [`${name}.js`, ...args]);
  }

  /** Runs a program to its end, and resolves to its lines. */
  async run(name: string): Promise<readonly string[]> {
    const terminal = this.start(name);
    this.#t.is(await terminal.end(), 0);
    return terminal.lines;
  }

  /** Runs a command of the manual, and resolves to its output. `npx` would only find the command, which takes longer than most of them. */
  async shell(line: string, env: NodeJS.ProcessEnv = {}): Promise<string> {
    const options = { cwd: this.path, env: { ...this.env, ...env } };
    const patient = line.replace(/^npx paxakos (status|schedules|locks) .*/, `$& --timeout ${livenessMs}ms`);
    return (await execute('sh', ['-ec', patient.replace(/^npx /, '')], options, 2 * livenessMs)).stdout;
  }
}
