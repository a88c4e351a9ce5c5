// Decides which processes keep the member loaded. Safety does not depend on it: only the lock of the directory makes a host.
import { createHash } from 'node:crypto';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { realTime } from '@paxakos/core/plugin-kit';
import { files, listenIn, type SocketServer, stateOf, watchSocket } from '@paxakos/storage-fs/shared';
import type { HostState } from '../hosting/host-member.ts';
import { folderOf, makeFolder } from './meeting-place.ts';

/** pm2 reloads two processes at once, so the host and one heir can end together. */
const heirsMin = 2;
/** While no member answers, a reserve asks the heirs at this interval, in milliseconds. */
const askMs = 1_000;
/** An heir with more open questions than this may be paused, and no longer counts. */
const missesMax = 1;
/** A reserve starts after this many questions' time, even if no heir has confirmed their common options. */
const loadingAsksMax = 5;
/** An old process waits up to this many milliseconds before it takes a place. In a reload, it would be the next to end. */
const yieldMsMax = 100;

/** The byte that an heir sends to a new connection, after each change, and in answer to any byte. */
const words = { loading: 'l', ready: 'r', stuck: 's' } as const;
const heirName = /^heir-([0-9a-f]{12})-(\d{1,15})\.sock$/;

interface Heir {
  socket: Socket | undefined;
  word: string;
  misses: number;
}

/** What a line needs from its process. */
export interface Reserve {
  /** Ends the wait. */
  readonly signal: AbortSignal;
  /** Resolves to true if no process has the directory. */
  isVacant(): Promise<boolean>;
  /** Called when an heir has loaded the member with the same options, so that this process need not check them. May be called again. */
  onCovered(): void;
}

/**
 * The processes with equal options. Two of them are *heirs*: they have loaded the member, and wait for the directory. The others are
 * *reserves*, which need no thread until a place is free.
 *
 * An heir listens at a socket with a number. A reserve takes the number after the highest one, so only one of several reserves succeeds.
 */
export class HeirLine {
  readonly #directory: string;
  readonly #folder: string;
  readonly #kind: string;
  readonly #heirs = new Map<string, Heir>();
  #place: SocketServer | undefined;
  #word: string = words.loading;
  #hasChanged = false;
  #wake: () => void = () => {};

  constructor(directory: string, options: string) {
    this.#directory = directory;
    this.#folder = folderOf(directory);
    this.#kind = createHash('sha256').update(options).digest('hex').slice(0, 12);
  }

  /** Resolves once this process must load the member, or `signal` is aborted. If the folder cannot be used, every process loads it. */
  async enter(reserve: Reserve): Promise<void> {
    const watching = new AbortController();
    const wake = (): void => this.#wake();
    reserve.signal.addEventListener('abort', wake);
    try {
      this.#word = words.loading;
      await makeFolder(this.#directory);
      await this.#takePlace(reserve, watching.signal);
    } catch {
      // The storage reports a directory that cannot be used.
    } finally {
      reserve.signal.removeEventListener('abort', wake);
      watching.abort();
      this.#heirs.clear();
    }
  }

  /** Tells the reserves about a new state of this heir. A host has no place, and neither has a process that cannot host. */
  tell(state: HostState): void {
    const isStuck = state.type === 'retrying' || (state.type === 'waiting' && state.reason === 'mayBeInUse');
    if (isStuck) this.#word = words.stuck;
    else if (state.type === 'waiting') this.#word = words.ready;
    else if (state.type !== 'starting') this.leave();
    for (const watcher of this.#place?.watchers ?? []) watcher.write(this.#word);
  }

  leave(): void {
    void this.#place?.close();
    this.#place = undefined;
  }

  async #takePlace(reserve: Reserve, watching: AbortSignal): Promise<void> {
    let isVacant = false;
    for (let asks = 0; !reserve.signal.aborted; ) {
      this.#hasChanged = false;
      const last = await this.#watchAll(reserve, watching);
      const heirs = [...this.#heirs.values()];
      const able = heirs.filter(({ word, misses }) => !isVacant || (word !== words.stuck && misses <= missesMax));
      if (able.length < heirsMin) {
        if (await this.#listen(last + 1)) return;
        continue;
      }
      isVacant = false;
      while (!isVacant && !this.#hasChanged && !reserve.signal.aborted) {
        if (!(await this.#pause(askMs))) break;
        if (++asks === loadingAsksMax) reserve.onCovered();
        isVacant = await reserve.isVacant();
      }
      if (isVacant) this.#ask();
      else if (!reserve.signal.aborted) await this.#pause(Math.min(process.uptime(), yieldMsMax));
    }
  }

  /** Connects to each heir that is new. Resolves to the highest number in use, also by a dead heir. */
  async #watchAll(reserve: Reserve, watching: AbortSignal): Promise<number> {
    let last = 0;
    for (const name of await files.readdir(this.#folder).catch(() => this.#madeAgain())) {
      const [, kind, number] = heirName.exec(name) ?? [];
      if (kind !== this.#kind) continue;
      last = Math.max(last, Number(number));
      if (!this.#heirs.has(name)) await this.#watch(name, reserve, watching);
    }
    return last;
  }

  /** A cleaner may have deleted the folder, but not the directory. */
  async #madeAgain(): Promise<readonly string[]> {
    await files.lstat(this.#directory);
    await makeFolder(this.#directory);
    return await files.readdir(this.#folder);
  }

  /** Resolves once the connection stands, or has failed. */
  #watch(name: string, reserve: Reserve, watching: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const heir: Heir = { socket: undefined, word: words.loading, misses: 0 };
      const onSocket = (socket: Socket): void => {
        heir.socket = socket;
        socket.on('connect', () => resolve(void this.#heirs.set(name, heir)));
        socket.setEncoding('latin1').on('data', (text: string) => {
          heir.word = text.slice(-1);
          heir.misses = 0;
          if (heir.word === words.ready) reserve.onCovered();
        });
      };
      const onEnd = (): void => {
        resolve();
        if (this.#heirs.get(name) !== heir) return;
        this.#heirs.delete(name);
        this.#hasChanged = true;
        this.#wake();
      };
      watchSocket(this.#folder, name, watching, onSocket).then(onEnd, onEnd);
    });
  }

  #ask(): void {
    for (const heir of this.#heirs.values()) {
      heir.misses += 1;
      if (heir.misses <= missesMax) heir.socket?.write('?');
    }
  }

  /** Resolves to false if another process has taken this number first. */
  async #listen(number: number): Promise<boolean> {
    const answer = (watcher: Socket): void => {
      watcher.on('data', () => watcher.write(this.#word)).write(this.#word);
    };
    try {
      this.#place = await listenIn(this.#folder, `heir-${this.#kind}-${number}.sock`, answer);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return false;
      throw error;
    }
    void this.#deleteDead().catch(() => {});
    return true;
  }

  async #deleteDead(): Promise<void> {
    for (const name of await files.readdir(this.#folder))
      if (heirName.test(name) && (await stateOf(this.#folder, name)) === 'refuses')
        await files.unlink(join(this.#folder, name));
  }

  /** Resolves to true after `ms`, or to false as soon as an heir has left or the wait has ended. The timer keeps the process alive. */
  #pause(ms: number): Promise<boolean> {
    return new Promise((resolve) => {
      const timer = realTime.setTimeout(() => resolve(true), ms);
      this.#wake = () => {
        realTime.clearTimeout(timer);
        resolve(false);
      };
    });
  }
}
