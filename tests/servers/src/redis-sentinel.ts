import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from './free-port.ts';
import { ServerProcess } from './server-process.ts';

/** A real Redis Sentinel on the loopback interface. */
export class RedisSentinel extends ServerProcess {
  readonly port: number;
  readonly #folder: string;

  constructor(port: number, settings: readonly string[]) {
    const folder = mkdtempSync(join(tmpdir(), 'paxakos-sentinel-'));
    // A sentinel needs a file, because it stores its state there.
    const file = join(folder, 'sentinel.conf');
    writeFileSync(file, `${[`port ${port}`, 'bind 127.0.0.1', `dir ${folder}`, ...settings].join('\n')}\n`);
    super({ command: 'redis-server', args: [file, '--sentinel'], ready: /monitor master/ });
    this.port = port;
    this.#folder = folder;
  }

  override async [Symbol.asyncDispose](): Promise<void> {
    await super[Symbol.asyncDispose]();
    rmSync(this.#folder, { recursive: true, force: true });
  }
}

/** Starts a sentinel that watches the primary `main` at a port, with a quorum of 1. `settings` are further lines of its configuration. */
export async function redisSentinel(primaryPort: number, ...settings: readonly string[]): Promise<RedisSentinel> {
  const sentinel = new RedisSentinel(await freePort(), [
    `sentinel monitor main 127.0.0.1 ${primaryPort} 1`,
    ...settings,
  ]);
  await sentinel.start();
  return sentinel;
}
