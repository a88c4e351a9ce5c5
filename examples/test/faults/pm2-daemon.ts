import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { livenessMs, until } from '@paxakos/testing';
import type { ExecutionContext } from 'ava';
import type { ReplicaSite } from './replica-site.ts';

const command = createRequire(import.meta.url).resolve('pm2/bin/pm2');

function signal(pid: number, name: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(pid, name);
  } catch {
    return false;
  }
}

/** Creates a home for pm2, and returns the variables that select it. */
export function pm2Home(home: string): NodeJS.ProcessEnv {
  // Without this file and these variables, pm2 asks the internet for its latest version.
  mkdirSync(home);
  writeFileSync(join(home, 'touch'), '');
  return { PM2_DISCRETE_MODE: 'true', PM2_DISABLE_VERSION_CHECK: 'true', PM2_HOME: home };
}

/** The real pm2, with a home of its own. Its programs note `starts` and `ready` in the events of the site. */
export class Pm2Daemon {
  readonly #site: ReplicaSite;
  readonly #env: NodeJS.ProcessEnv;
  readonly #ended = new Set<number>();

  constructor(t: ExecutionContext, site: ReplicaSite) {
    this.#site = site;
    const home = join(site.folder, 'pm2');
    this.#env = pm2Home(home);
    t.teardown(() => {
      const daemon = join(home, 'pm2.pid');
      this.kill([...(existsSync(daemon) ? [Number(readFileSync(daemon, 'utf8'))] : []), ...this.running()]);
    });
  }

  async run(
    args: readonly string[],
    env: NodeJS.ProcessEnv = this.#site.envOf({}),
    cwd = this.#site.folder,
  ): Promise<void> {
    await promisify(execFile)(process.execPath, [command, ...args], { cwd, env: { ...env, ...this.#env } });
  }

  /** Starts `count` processes in cluster mode. */
  start(program: string, name: string, count: number, env: NodeJS.ProcessEnv, cwd?: string): Promise<void> {
    const limits = ['--listen-timeout', `${livenessMs}`, '--kill-timeout', `${livenessMs}`];
    return this.run(['start', program, '--name', name, '-i', `${count}`, '--wait-ready', ...limits], env, cwd);
  }

  running(): number[] {
    const pids = this.#site.all('starts').map(({ pid }) => pid);
    for (const pid of pids) if (!signal(pid, 0)) this.#ended.add(pid);
    return pids.filter((pid) => !this.#ended.has(pid));
  }

  untilReady(count: number): Promise<void> {
    return until(`${count} processes`, () => {
      const ready = this.#site.all('ready').map(({ pid }) => pid);
      const pids = this.running();
      return pids.length === count && pids.every((pid) => ready.includes(pid));
    });
  }

  kill(pids: readonly number[]): void {
    for (const pid of pids) signal(pid, 'SIGKILL');
    for (const pid of pids) this.#ended.add(pid);
  }
}
