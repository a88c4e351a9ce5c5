// Routes the requests of a command that has `--data`. If `startReplica` runs a member on that directory, they go to its process (the host).
// Otherwise, they go to a temporary member that is loaded into this process. The commands work the same in both cases.
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Duplex } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ErrorAnswer } from '@paxakos/admin';
import { showPath } from '@paxakos/settings/internal';
import { commandErrorOf, UsageError } from '../command-error.ts';
import { type Purpose, purposeOf } from '../stopped/route-purposes.ts';
import type { StoppedMember } from '../stopped/stopped-member.ts';
import { exitSoon } from '../terminal/standard-streams.ts';
import { checkOfReplicas, connectToHost, NoHostError } from './directory-socket.ts';

interface Request {
  readonly method: string;
  readonly path: string;
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
}

const retryMs = 50;

/** The access to each `--data` directory, by path. It is cached, because a command may connect several times, but must open a directory only once. */
const accesses = new Map<string, DirectoryAccess>();

/** Returns the access to a directory, and creates it at the first call. `memberFile` is the option `--member`, and `acceptsStale` is `--stale`. */
export function accessTo(path: string, memberFile: string | undefined, acceptsStale: boolean): DirectoryAccess {
  return accesses.getOrInsertComputed(path, () => new DirectoryAccess(path, memberFile, acceptsStale));
}

/** Closes all directories that this command has opened, so that a service that waits for one can start. */
export async function closeDirectories(): Promise<void> {
  for (const access of accesses.values()) await access.close();
  if ([...accesses.values()].some(({ memberFile }) => memberFile !== undefined)) exitSoon();
  accesses.clear();
}

export class DirectoryAccess {
  readonly path: string;
  readonly memberFile: string | undefined;
  readonly #acceptsStale: boolean;
  #stopped: StoppedMember | undefined;
  /** The last call of `#choose`. Each request waits for it before its own call, so that concurrent requests open the directory only once. */
  #choosing: Promise<unknown> = Promise.resolve();

  constructor(path: string, memberFile: string | undefined, acceptsStale: boolean) {
    const stats = statSync(path, { throwIfNoEntry: false });
    const problem = stats === undefined ? 'does not exist' : 'is a file';
    if (stats?.isDirectory() !== true)
      throw new UsageError(`--data is ${showPath(resolve(path))}, which ${problem}: name the storage of your service`);
    this.path = path;
    this.memberFile = memberFile;
    this.#acceptsStale = acceptsStale;
  }

  /** True if the answers come from a stopped member of a cluster with several members, so they may be stale. */
  get isOld(): boolean {
    return this.#stopped?.isSole === false;
  }

  /** Rewords `PAXAKOS_UPGRADE` for a stopped service, which needs another remedy. Returns other errors unchanged. */
  reworded(answer: ErrorAnswer): ErrorAnswer {
    if (this.#stopped === undefined || answer.code !== 'PAXAKOS_UPGRADE') return answer;
    const message = `this change needs a format that the stopped service of ${this.path} may not read`;
    return { ...answer, message, remedy: 'start the service with this release, and repeat the command' };
  }

  /** Resolves to a connection for one request. */
  async connect(request: Request): Promise<Duplex> {
    const purpose = purposeOf(request.method, request.path);
    if (purpose !== undefined) {
      const chosen = this.#choosing.then(() => this.#choose(request, purpose));
      this.#choosing = chosen.catch(() => {});
      return await chosen;
    }
    checkOfReplicas(this.path);
    const socket = await connectToHost(this.path, request, true);
    if (socket === undefined) throw new NoHostError('no process hosts the member', 'start a replica');
    return socket;
  }

  /** Stops the member that this command has loaded, if any. Errors of that stop are ignored, because each acknowledged change is already durable. */
  async close(): Promise<void> {
    const stopped = this.#stopped;
    this.#stopped = undefined;
    await stopped?.close().catch(() => {});
  }

  async #choose(request: Request, purpose: Purpose): Promise<Duplex> {
    // Reopen the directory for a change. It was read without the lock, so the service may have written to it since.
    if (purpose === 'change' && this.#stopped?.purpose !== 'change') await this.close();
    const end = performance.now() + request.timeoutMs;
    while (this.#stopped === undefined) {
      const socket = await connectToHost(this.path, request, false);
      if (socket !== undefined) return socket;
      const { mtimeMs } = statSync(this.path);
      try {
        const { StoppedMember } = await import('../stopped/stopped-member.ts');
        this.#stopped = await StoppedMember.open(this.path, purpose, this.memberFile, this.#acceptsStale);
      } catch (error) {
        // Retry if a service has started meanwhile: it has taken the lock first, or has changed the files during our read.
        const isLocked = Object(error).code === 'PAXAKOS_STORAGE_LOCKED';
        const isOvertaken = isLocked || (purpose !== 'change' && statSync(this.path).mtimeMs !== mtimeMs);
        if (!isOvertaken || performance.now() >= end) throw commandErrorOf(error);
        await sleep(retryMs);
      }
    }
    return this.#stopped.connect(request.path);
  }
}
