import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { freePort } from '@paxakos/servers';
import { until } from '@paxakos/testing';
import type { ExecutionContext } from 'ava';

const root = new URL('../../../', import.meta.url);
const sample = fileURLToPath(new URL('../src/stock.js', import.meta.url));
const modules = fileURLToPath(new URL('../../node_modules', import.meta.url));

/** A command in a Markdown page. It is a line for a shell, or for the prompt of a node. */
export interface PageCommand {
  readonly kind: 'sh' | 'js';
  readonly line: string;
}

/** Reads the commands of one section of a page. */
export async function commandsOf(page: string, heading: string): Promise<readonly PageCommand[]> {
  const sections = (await readFile(new URL(page, root), 'utf8')).split(/^#+ /m);
  const section = sections.find((text) => text.startsWith(`${heading}\n`)) ?? '';
  return [...section.matchAll(/^```(sh|js)\n(.*?)^```/gms)].flatMap(([, kind, text = '']) =>
    text
      .trimEnd()
      .split('\n')
      .map((line) => ({ kind: kind as PageCommand['kind'], line })),
  );
}

/** Applies the diffs in one section of a page to the program `stock.ts`. Returns the program, compiled as the README says. */
export async function changedProgram(t: ExecutionContext, page: string, heading: string): Promise<string> {
  const sections = (await readFile(new URL(page, root), 'utf8')).split(/^#+ /m);
  const section = sections.find((text) => text.startsWith(`${heading}\n`)) ?? '';
  let program = await readFile(new URL('examples/src/stock.ts', root), 'utf8');
  for (const [, block = ''] of section.matchAll(/^```diff\n(.*?)^```/gms)) {
    const linesWithout = (sign: string): string =>
      block.replace(new RegExp(`^\\${sign}.*\n`, 'gm'), '').replace(/^./gm, '');
    const before = linesWithout('+');
    if (program.split(before).length !== 2) throw new Error(`${page}: the program does not contain\n${before}`);
    program = program.replace(before, () => linesWithout('-'));
  }
  const folder = await mkdtemp(join(tmpdir(), 'paxakos-changed-'));
  t.teardown(() => rm(folder, { recursive: true, force: true }));
  await symlink(modules, join(folder, 'node_modules'));
  await writeFile(join(folder, 'package.json'), '{ "type": "module" }');
  await writeFile(join(folder, 'stock.ts'), program);
  const options = ['--module', 'nodenext', '--target', 'esnext', '--types', 'node', 'stock.ts'];
  await promisify(execFile)(join(modules, '.bin/tsc'), options, { cwd: folder });
  return await readFile(join(folder, 'stock.js'), 'utf8');
}

/** A node that runs the program `stock.ts` in a separate process. The process is killed at the end of the test. */
export class StockNode {
  readonly #id: string;
  readonly #child: ChildProcess;
  readonly #exited: Promise<unknown[]>;
  #printed = '';

  private constructor(t: ExecutionContext, folder: string, id: string, port: string) {
    this.#id = id;
    this.#child = spawn(process.execPath, ['stock.js', id, port], { cwd: folder, stdio: 'pipe' });
    this.#exited = once(this.#child, 'exit');
    for (const stream of [this.#child.stdout, this.#child.stderr])
      stream?.setEncoding('utf8').on('data', (text: string) => {
        this.#printed += text;
      });
    t.teardown(() => this.kill());
  }

  /** Starts a node. Resolves when it shows its prompt. */
  static async start(t: ExecutionContext, folder: string, id: string, port: string): Promise<StockNode> {
    const node = new StockNode(t, folder, id, port);
    await node.#prompt(0);
    return node;
  }

  /** Waits for the next prompt. Resolves to the text between the position `from` and the prompt. */
  async #prompt(from: number): Promise<string> {
    const endOf = (): number => this.#printed.indexOf(`${this.#id}> `, from);
    const hasEnded = (): boolean => this.#child.exitCode !== null || this.#child.signalCode !== null;
    const problem = (): string => `node ${this.#id} has shown no prompt, only: ${this.#printed.slice(from)}`;
    await until(problem, () => endOf() >= 0 || hasEnded());
    if (endOf() < 0) throw new Error(problem());
    return this.#printed.slice(from, endOf());
  }

  /** Types a line at the prompt. Resolves to the printed text; rejects if the line throws. */
  async type(line: string): Promise<string> {
    const from = this.#printed.length;
    this.#child.stdin?.write(`${line}\n`);
    const text = await this.#prompt(from);
    if (text.includes('Uncaught')) throw new Error(`node ${this.#id} cannot run ${line}: ${text}`);
    return text;
  }

  /** Adds apples to the stock, as soon as the node has heard from all founders. Resolves to the new number of apples. */
  async putApples(count: number): Promise<number> {
    await this.reaches('String(node.waitingFor.length)', '0');
    const text = await this.type(`await put('apple', ${count})`);
    return Number(/^\d+$/m.exec(text)?.[0]);
  }

  /** Waits until an append at the node succeeds. */
  async appends(): Promise<void> {
    let last: unknown;
    const hasFailed = (error: unknown): boolean => {
      last = error;
      return false;
    };
    await until(
      () => `an append after ${String(last)}`,
      () => this.putApples(0).then(() => true, hasFailed),
    );
  }

  /** Waits until the node votes. */
  votes(): Promise<void> {
    return this.reaches('node.participation.type', 'active');
  }

  /** Waits until an expression has this value. */
  async reaches(expression: string, value: string): Promise<void> {
    let seen = '';
    await until(
      () => `${expression} of node ${this.#id} is ${value} instead of ${seen}`,
      async () => {
        seen = await this.type(expression);
        return seen.includes(`'${value}'`);
      },
    );
  }

  /** Waits until the node has applied this round. */
  async applies(round: number): Promise<void> {
    await until(
      `node ${this.#id} applies round ${round}`,
      async () => Number(/^\d+$/m.exec(await this.type('node.round'))?.[0]) >= round,
    );
  }

  /** Ends the process as Ctrl-D does. Resolves to its exit code. */
  async end(): Promise<unknown> {
    this.#child.stdin?.end();
    const [code] = await this.#exited;
    return code;
  }

  /** Sends SIGTERM. Resolves to the exit code. */
  async terminate(): Promise<unknown> {
    this.#child.kill('SIGTERM');
    const [code] = await this.#exited;
    return code;
  }

  async kill(): Promise<void> {
    this.#child.kill('SIGKILL');
    await this.#exited;
  }
}

/** A folder with the program `stock.ts`. A free port replaces each port from 7100 to 7199. */
export class StockFolder {
  readonly #t: ExecutionContext;
  readonly #path: string;
  readonly #ports = new Map<string, string>();
  #program: string;

  private constructor(t: ExecutionContext, path: string, program: string) {
    this.#t = t;
    this.#path = path;
    this.#program = program;
  }

  static async create(t: ExecutionContext): Promise<StockFolder> {
    const path = await mkdtemp(join(tmpdir(), 'paxakos-stock-'));
    t.teardown(() => rm(path, { recursive: true, force: true }));
    const folder = new StockFolder(t, path, await readFile(sample, 'utf8'));
    await symlink(modules, join(path, 'node_modules'));
    await writeFile(join(path, 'package.json'), '{ "type": "module" }');
    await folder.edit((program) => program);
    return folder;
  }

  /** Deletes the directory of a node. */
  async loseDisk(id: string): Promise<void> {
    // A running node may create a file meanwhile.
    await rm(join(this.#path, 'stock-data', id), { recursive: true, maxRetries: 10 });
  }

  /** Runs a line in a shell in this folder. Resolves to its output. */
  async shell(line: string): Promise<string> {
    return (await promisify(execFile)('sh', ['-c', line], { cwd: this.#path })).stdout;
  }

  /** Changes the program of all nodes that start from now on. */
  async edit(change: (program: string) => string): Promise<void> {
    this.#program = change(this.#program);
    await writeFile(join(this.#path, 'stock.js'), await this.#withFreePorts(this.#program));
  }

  async #withFreePorts(text: string): Promise<string> {
    for (const [port] of text.matchAll(/\b71\d\d\b/g))
      if (!this.#ports.has(port)) this.#ports.set(port, String(await freePort()));
    return text.replace(/\b71\d\d\b/g, (port) => this.#ports.get(port) ?? port);
  }

  /** Runs `node stock.ts ID PORT`. */
  async start(command: string): Promise<StockNode> {
    const [, id = '', port = ''] = /^node stock\.ts (\w+) (\d+)$/.exec(command) ?? [];
    return StockNode.start(this.#t, this.#path, id, await this.#withFreePorts(port));
  }

  /** Runs the commands of a page. Types JavaScript at the prompt of the node `at`. Resolves to the nodes that the commands have started. */
  async run(commands: readonly PageCommand[], at?: StockNode): Promise<readonly StockNode[]> {
    const started: StockNode[] = [];
    for (const { kind, line } of commands) {
      if (kind === 'sh') started.push(await this.start(line));
      else await at?.type(await this.#withFreePorts(line));
    }
    return started;
  }
}
