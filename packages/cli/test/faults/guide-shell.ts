import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '@paxakos/servers';
import { dataFolder, livenessMs } from '@paxakos/testing';
import type { ExecutionContext } from 'ava';
import { killHard, program } from '../demo-run.ts';

const guideOf = (name: string): string => `../../docs/guides/${name}.md`;

/** Returns the first block of code in this language, in a section of a page. */
function blockOf(page: string, heading: string, language: string): string {
  const sections = readFileSync(page, 'utf8').split(/^#{2,3} /m);
  const section = sections.find((text) => text.startsWith(`${heading}\n`)) ?? '';
  const [, block] = new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\``, 'ms').exec(section) ?? [];
  if (block === undefined) throw new Error(`${page} has no ${language} block under ${heading}`);
  return block;
}

/** One shell in an empty folder, which runs the text of the guides. A free port replaces each of their ports. The first failure ends it. */
export class GuideShell {
  readonly #shell: ChildProcessWithoutNullStreams;
  readonly #ports = new Map<string, number>();
  #out = '';
  #log = '';

  private constructor(t: ExecutionContext) {
    const cwd = dataFolder(t);
    mkdirSync(join(cwd, 'bin'));
    symlinkSync(program, join(cwd, 'bin', 'paxakos'));
    // The real npx would only find the same program, and would take longer than the command.
    writeFileSync(join(cwd, 'bin', 'npx'), '#!/bin/sh\nexec "$@"\n', { mode: 0o755 });
    symlinkSync(resolve('node_modules'), join(cwd, 'node_modules'));
    writeFileSync(join(cwd, 'package.json'), '{ "type": "module" }');
    writeFileSync(join(cwd, 'app.js'), blockOf(guideOf('members'), 'A cluster to practise on', 'js'));
    const env = { PATH: [join(cwd, 'bin'), dirname(process.execPath), process.env.PATH].join(':') };
    this.#shell = spawn('sh', ['-e'], { cwd, env, detached: true });
    this.#shell.stdin.on('error', () => {});
    this.#shell.stdout.setEncoding('utf8').on('data', (text: string) => {
      this.#out += text;
      this.#log += text;
    });
    this.#shell.stderr.setEncoding('utf8').on('data', (text: string) => {
      this.#log += text;
    });
    // The members are in the process group of the shell.
    t.teardown(() => killHard(-(this.#shell.pid as number)));
  }

  /** Opens a shell without a cluster. */
  static empty(t: ExecutionContext): GuideShell {
    return new GuideShell(t);
  }

  /** Starts three members of `paxakos serve`, as the README says. */
  static async start(t: ExecutionContext): Promise<GuideShell> {
    const shell = new GuideShell(t);
    await shell.run(blockOf('README.md', 'serve', 'sh'));
    return shell;
  }

  /** Starts the cluster of the guides, whose processes are replicas. */
  static async startReplicas(t: ExecutionContext): Promise<GuideShell> {
    const shell = new GuideShell(t);
    await shell.follow('members', 'A cluster to practise on');
    return shell;
  }

  /** Runs the commands in a section of a guide. */
  async follow(guide: string, heading: string): Promise<void> {
    await this.run(blockOf(guideOf(guide), heading, 'sh'));
  }

  /** Resolves to the standard output of some commands. */
  async run(commands: string): Promise<string> {
    this.#out = '';
    this.#shell.stdin.write(`{\n${await this.withPorts(commands)}\n} </dev/null\necho "[end]"\n`);
    // A section waits for up to three restarts.
    for (const end = performance.now() + 3 * livenessMs; !this.#out.includes('[end]\n'); await sleep(20))
      if (this.#shell.exitCode !== null || performance.now() > end)
        throw new Error(`${commands}\nhas failed:\n${this.#log}`);
    return this.#out.slice(0, this.#out.indexOf('[end]\n'));
  }

  /** Kills members with SIGKILL, all at once. */
  async kill(...ids: readonly string[]): Promise<void> {
    const pids = ids.map((id) => `$${id}`).join(' ');
    await this.run(`kill -9 ${pids}; wait ${pids} || true`);
  }

  /** Kills members, and deletes their directories. */
  async lose(...ids: readonly string[]): Promise<void> {
    await this.kill(...ids);
    await this.run(`rm -r ${ids.map((id) => `data/${id}`).join(' ')}`);
  }

  /** Waits until a member commits a change. Takes its admin port, or the directory of its replicas. */
  async commits(at: number | string): Promise<void> {
    const member = typeof at === 'number' ? `--url http://127.0.0.1:${at}` : `--data ${at}`;
    await this.run(`until paxakos map set probe key 1 ${member}; do sleep 1; done`);
  }

  async withPorts(text: string): Promise<string> {
    const pattern = /\b7[14]\d\d\b/g;
    for (const [port] of text.matchAll(pattern)) if (!this.#ports.has(port)) this.#ports.set(port, await freePort());
    return text.replace(pattern, (port) => `${this.#ports.get(port)}`);
  }
}
