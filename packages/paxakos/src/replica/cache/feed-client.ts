import { readvSync, statSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import type { InvalidationFeed } from '@paxakos/coordination';
import { endWithin, realTime, realTimers } from '@paxakos/core/plugin-kit';
import { replicaNames, withShortPath } from '@paxakos/storage-fs/shared';
import { feedSocketName } from '../folder/replicas-folder.ts';
import { descriptorOf, type FeedGreeting } from './feed-socket.ts';

/** The least time between two attempts to connect, and the longest time for which a start waits for one, in milliseconds. */
const attemptMs = 250;
/** The read cache recognises a full socket by the size of one read, so this must exceed its limit. */
const readBytes = 8_192;

/** Keeps a replica connected to the invalidation feed of the current host (decision 52). After a failure, the next reads try again. */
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

  /** Connects, so that the first reads are cached too. Never rejects. */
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

/** One connection to a host. The event loop reads it too, but on the same thread, so each byte is either in the socket or delivered. */
class SocketFeed implements InvalidationFeed {
  id = 0;
  onBytes: (bytes: Uint8Array) => void = () => {};
  readonly #buffer = Buffer.alloc(readBytes);
  readonly #socket: Socket;
  /** Exists from the greeting on. */
  #claim: (FeedGreeting['claim'] & { readonly path: string }) | undefined;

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
    // Each hit ends with the error EAGAIN, whose stack would take longer than the read.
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

  /** Returns true if the socket is empty, and its other end is open. */
  #drain(): boolean {
    try {
      for (;;) {
        // This function fails sooner than `readSync`.
        const length = readvSync(descriptorOf(this.#socket), [this.#buffer]);
        if (length === 0) return false;
        this.onBytes(this.#buffer.subarray(0, length));
      }
    } catch (error) {
      return (error as NodeJS.ErrnoException).code === 'EAGAIN';
    }
  }

  /** The socket may stay open although another process has the directory, for example if the directory of a paused host was replaced. */
  #hasClaim(): boolean {
    try {
      const { dev, ino } = statSync(this.#claim?.path ?? '');
      return ino === this.#claim?.ino && dev === this.#claim.dev;
    } catch {
      return false;
    }
  }

  #greet(directory: string, text: string): void {
    try {
      const { id, claim } = JSON.parse(text) as FeedGreeting;
      this.id = id;
      this.#claim = { ...claim, path: join(directory, claim.name) };
    } catch {
      this.close();
    }
  }
}
