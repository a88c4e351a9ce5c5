import { readvSync, statSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import type { InvalidationFeed } from '@paxakos/coordination/internal';
import { endWithin, realTime, realTimers } from '@paxakos/core/plugin-kit';
import { replicaNames, withShortPath } from '@paxakos/storage-fs/internal';
import { feedSocketName } from '../folder/replicas-folder.ts';
import { descriptorOf, type FeedGreeting } from './feed-socket.ts';

/** The minimum time between two connection attempts, and the maximum time that `open` waits for one, in milliseconds. */
const attemptMs = 250;
/**
 * The size of the buffer for socket reads, in bytes. The read cache concludes from a single large read that the socket was full. So this size must
 * exceed the cache's threshold for a large read.
 */
const readBytes = 8_192;

/** Keeps a replica connected to the host's feed of cache invalidations (decision 52). After a failure, a later cache read reconnects. */
export class FeedClient {
  readonly #directory: string;
  #feed: SocketFeed | undefined;
  #isConnecting = false;
  #nextAttemptAt = 0;
  #isClosed = false;

  constructor(directory: string) {
    this.#directory = directory;
  }

  readonly current = (): InvalidationFeed | undefined => {
    if (this.#feed?.isOpen === true) return this.#feed;
    if (realTime.now() >= this.#nextAttemptAt) void this.#connect();
    return undefined;
  };

  /** Connects to the host's feed in advance, so that even the first reads of a replica are cached. Never rejects. */
  async open(): Promise<void> {
    await endWithin(realTimers, attemptMs, this.#connect());
  }

  close(): void {
    this.#isClosed = true;
    this.#feed?.close();
  }

  async #connect(): Promise<void> {
    if (this.#isClosed || this.#isConnecting || this.#feed?.isOpen === true) return;
    this.#isConnecting = true;
    const greeted = (path: string): Promise<void> =>
      new Promise((resolve) => {
        if (this.#isClosed) resolve();
        else this.#feed = new SocketFeed(this.#directory, path, resolve);
      });
    await withShortPath(this.#directory, join(replicaNames.folder, feedSocketName), greeted).catch(() => {});
    this.#isConnecting = false;
    this.#nextAttemptAt = realTime.now() + attemptMs;
  }
}

/**
 * One connection to the host's feed. Before each cache hit, `catchUp` reads the socket synchronously. The event loop reads the socket
 * too, but on the same thread. Invariant: each byte from the host is either still in the socket, or has been passed to `onBytes`.
 */
class SocketFeed implements InvalidationFeed {
  id = 0;
  onBytes: (bytes: Uint8Array) => void = () => {};
  readonly #buffer = Buffer.alloc(readBytes);
  readonly #socket: Socket;
  /** The host's lock file on the directory. It is set when the first message of the host (its greeting) arrives. */
  #claim: (FeedGreeting['claim'] & { readonly path: string; readonly ctimeMs: number }) | undefined;

  /** Calls `onSettled` once the host has greeted, or the socket has closed. */
  constructor(directory: string, path: string, onSettled: () => void) {
    const callback = (length: number): boolean => {
      if (this.#claim !== undefined) this.onBytes(this.#buffer.subarray(0, length));
      else this.#greet(directory, this.#buffer.toString('utf8', 0, length));
      onSettled();
      return true;
    };
    this.#socket = connect({ path, onread: { buffer: this.#buffer, callback } });
    const close = (): void => this.close();
    this.#socket.on('error', close).on('end', close).on('close', onSettled).unref();
  }

  get isOpen(): boolean {
    return this.#claim !== undefined && !this.#socket.destroyed;
  }

  catchUp(): boolean {
    // On each cache hit, `#drain` ends with an EAGAIN error. Capturing its stack trace would take longer than the read itself.
    const { stackTraceLimit } = Error;
    Reflect.set(Error, 'stackTraceLimit', undefined);
    const isCurrent = this.#drain() && this.#hasClaim();
    Reflect.set(Error, 'stackTraceLimit', stackTraceLimit);
    if (!isCurrent) this.close();
    return isCurrent;
  }

  close(): void {
    this.#socket.destroy();
  }

  /** Delivers all bytes that wait in the socket. Returns true if the socket is then empty, and the host's end is still open. */
  #drain(): boolean {
    try {
      for (;;) {
        // `readvSync` throws EAGAIN faster than `readSync` does.
        const length = readvSync(descriptorOf(this.#socket), [this.#buffer]);
        if (length === 0) return false;
        this.onBytes(this.#buffer.subarray(0, length));
      }
    } catch (error) {
      return (error as NodeJS.ErrnoException).code === 'EAGAIN';
    }
  }

  /**
   * Returns true if the host's lock file still exists, and no command has touched it. An open socket does not prove that the host still holds
   * the directory: the directory of a paused host may have been replaced, and the kernel closes the sockets of a dead host one after another.
   */
  #hasClaim(): boolean {
    try {
      const { dev, ino, ctimeMs } = statSync(this.#claim?.path ?? '');
      return ino === this.#claim?.ino && dev === this.#claim.dev && ctimeMs === this.#claim.ctimeMs;
    } catch {
      return false;
    }
  }

  #greet(directory: string, text: string): void {
    try {
      const { id, claim } = JSON.parse(text) as FeedGreeting;
      this.id = id;
      const path = join(directory, claim.name);
      this.#claim = { ...claim, path, ctimeMs: statSync(path).ctimeMs };
    } catch {
      this.close();
    }
  }
}
