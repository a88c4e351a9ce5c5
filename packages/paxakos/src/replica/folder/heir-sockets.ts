// The sockets through which heirs (hot standbys) show their status. Different releases share them, so the names and the protocol must not change.
import { createHash } from 'node:crypto';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { files, listenIn, type SocketServer, stateOf, watchSocket } from '@paxakos/storage-fs/internal';
import { folderOf, makeFolder } from './replicas-folder.ts';

/**
 * The status of an heir (a hot standby): it is `loading` the member, is `ready` to take over, or is `stuck` and cannot take over now. An heir sends
 * the first letter of its status on each new connection, after each change, and in reply to any byte.
 */
export type HeirStatus = 'loading' | 'ready' | 'stuck';

export type HeirEvent =
  | { readonly type: 'heard'; readonly heir: string; readonly status: HeirStatus }
  | { readonly type: 'gone'; readonly heir: string };

/** One process's view of the heirs in its group. A group consists of the processes with the same options and member module. */
export interface HeirGroup {
  /** Connects to each heir that is not connected yet. `onEvent` receives their events until this process becomes an heir, or leaves. */
  survey(onEvent: (event: HeirEvent) => void): Promise<void>;
  /** Makes this process an heir, with the next socket number after those that `survey` found. Resolves to false if another process was faster. */
  claim(): Promise<boolean>;
  ping(heir: string): void;
  announce(status: HeirStatus): void;
  leave(): void;
}

const statuses: readonly HeirStatus[] = ['loading', 'ready', 'stuck'];
const heirName = /^heir-([0-9a-f]{12})-(\d{1,15})\.sock$/;

/**
 * Names a group by its options and its module file. After a deployment, the new module needs its own heirs, because the old heirs may be
 * unable to read the log.
 */
export const groupNameOf = (options: string, moduleStamp: string): string =>
  createHash('sha256')
    .update(options + moduleStamp)
    .digest('hex')
    .slice(0, 12);

async function stampOf(moduleUrl: string | undefined): Promise<string> {
  if (!moduleUrl?.startsWith('file:')) return '';
  const stats = await files.stat(fileURLToPath(moduleUrl)).catch(() => undefined);
  return `${stats?.size} ${stats?.mtimeNs}`;
}

/**
 * Implements `HeirGroup` with Unix sockets named `heir-GROUP-N.sock`. Call `survey` to find the heirs, `claim` to become one, `announce`
 * after each change of status, and `leave` at the end.
 *
 * `claim` binds the number after the highest one in use, so only one of several racing reserves succeeds. A socket that is bound but not
 * yet listening looks dead. That can produce a third heir, which only costs a thread.
 */
export class HeirSockets implements HeirGroup {
  readonly #directory: string;
  readonly #folder: string;
  readonly #name: Promise<string>;
  readonly #heirs = new Map<string, Socket>();
  /** Aborts the connections to the other heirs. It is set from the first `survey` until this process becomes an heir itself, or calls `leave`. */
  #watching: AbortController | undefined;
  /** The highest socket number in the folder, including the sockets of dead heirs. */
  #last = 0;
  #server: SocketServer | undefined;
  #status: HeirStatus = 'loading';

  constructor(directory: string, options: string, moduleUrl?: string) {
    this.#directory = directory;
    this.#folder = folderOf(directory);
    this.#name = stampOf(moduleUrl).then((stamp) => groupNameOf(options, stamp));
  }

  async survey(onEvent: (event: HeirEvent) => void): Promise<void> {
    const isFirst = this.#watching === undefined;
    this.#watching ??= new AbortController();
    const { signal } = this.#watching;
    const own = await this.#name;
    if (isFirst) await makeFolder(this.#directory);
    this.#last = 0;
    for (const name of await files.readdir(this.#folder).catch(() => this.#madeAgain())) {
      const [, group, number] = heirName.exec(name) ?? [];
      if (group !== own) continue;
      this.#last = Math.max(this.#last, Number(number));
      if (!this.#heirs.has(name)) await this.#watch(name, onEvent, signal);
    }
  }

  async claim(): Promise<boolean> {
    const watching = this.#watching;
    const answer = (watcher: Socket): void => this.#sendStatus(watcher.on('data', () => this.#sendStatus(watcher)));
    this.#status = 'loading';
    try {
      this.#server = await listenIn(this.#folder, `heir-${await this.#name}-${this.#last + 1}.sock`, answer);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return false;
      throw error;
    }
    // If `leave` was called while the socket was being opened, close the socket again.
    if (watching?.signal.aborted) this.leave();
    else void this.#deleteDead().catch(() => {});
    this.#unwatch();
    return true;
  }

  ping(heir: string): void {
    this.#heirs.get(heir)?.write('?');
  }

  announce(status: HeirStatus): void {
    this.#status = status;
    for (const watcher of this.#server?.watchers ?? []) this.#sendStatus(watcher);
  }

  leave(): void {
    this.#unwatch();
    void this.#server?.close();
    this.#server = undefined;
  }

  #sendStatus(watcher: Socket): void {
    watcher.write(this.#status.charAt(0));
  }

  #unwatch(): void {
    this.#heirs.clear();
    this.#watching?.abort();
    this.#watching = undefined;
  }

  /** Recreates the folder, which a cleanup job may have deleted, and lists it. Rejects if the member's whole directory is gone. */
  async #madeAgain(): Promise<readonly string[]> {
    await files.lstat(this.#directory);
    await makeFolder(this.#directory);
    return await files.readdir(this.#folder);
  }

  /** Resolves once the connection is established, or has failed. */
  #watch(heir: string, onEvent: (event: HeirEvent) => void, watching: AbortSignal): Promise<void> {
    const hear = (letter: string): void =>
      onEvent({ type: 'heard', heir, status: statuses.find((status) => status.startsWith(letter)) ?? 'loading' });
    return new Promise((resolve) => {
      const onSocket = (socket: Socket): void => {
        socket.setEncoding('latin1').on('data', (text: string) => hear(text.slice(-1)));
        socket.on('connect', () => {
          this.#heirs.set(heir, socket);
          // Assume `loading` until the heir replies, because the kernel also accepts connections for a paused process.
          resolve(hear('l'));
        });
      };
      const onEnd = (): void => {
        resolve();
        if (!watching.aborted && this.#heirs.delete(heir)) onEvent({ type: 'gone', heir });
      };
      watchSocket(this.#folder, heir, watching, onSocket).then(onEnd, onEnd);
    });
  }

  async #deleteDead(): Promise<void> {
    for (const name of await files.readdir(this.#folder))
      if (heirName.test(name) && (await stateOf(this.#folder, name)) === 'refuses')
        await files.unlink(join(this.#folder, name));
  }
}
