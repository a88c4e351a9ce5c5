import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { livenessMs } from '@paxakos/testing';
import type { ExecutionContext } from 'ava';
import type { ReplicaOptions } from '../../src/index.ts';
import type { Calls } from './hosting-process.ts';

const program = fileURLToPath(new URL('./hosting-process.js', import.meta.url));

/** A process that runs `hosting-process`. It takes one call at a time. */
export class SteeredReplica {
  readonly child: ChildProcess;

  /** `limit`: the arguments of `ulimit`. */
  constructor(t: ExecutionContext, flags: readonly string[] = [], limit?: string) {
    const script = `${limit === undefined ? '' : `ulimit ${limit} && `}exec "$@"`;
    const args = ['-c', script, 'sh', process.execPath, ...flags, program];
    this.child = spawn('sh', args, {
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
      env: { PATH: process.env['PATH'] },
    });
    t.teardown(() => this.end('SIGKILL'));
  }

  static async start(t: ExecutionContext, options: ReplicaOptions): Promise<SteeredReplica> {
    const replica = new SteeredReplica(t);
    await replica.call('start', options);
    return replica;
  }

  async call<Name extends keyof Calls>(
    name: Name,
    ...args: Parameters<Calls[Name]>
  ): Promise<Awaited<ReturnType<Calls[Name]>>> {
    this.child.send([name, ...args]);
    const [{ value, error }] = await once(this.child, 'message', { signal: AbortSignal.timeout(livenessMs) });
    if (error !== undefined) throw new Error(error);
    return value;
  }

  async end(signal: NodeJS.Signals): Promise<void> {
    if (this.child.kill(signal)) await once(this.child, 'exit');
  }
}
