import { randomInt } from 'node:crypto';
import { writeSync } from 'node:fs';
import type { Socket } from 'node:net';
import type { FeedRegistry } from '@paxakos/coordination';
import type { InternalHost } from '@paxakos/core/internal';
import { whenAborted } from '@paxakos/core/plugin-kit';
import { type ClaimIdentity, localClaimOf } from '@paxakos/storage-fs/internal';
import { feedSocketName } from '../folder/replicas-folder.ts';
import { serveSocket } from '../folder/serve-socket.ts';
import { descriptorOf, type FeedGreeting, hasSyncSockets } from './feed-socket.ts';

/**
 * Runs in the process that hosts the member, and sends cache invalidations to the replicas (decision 52). If it fails,
 * the replicas only read more slowly.
 */
export class FeedServer {
  /** The member's `InternalHost`. It is set during the start of the member, and no feed is served before that. */
  host: InternalHost | undefined;
  readonly #directory: string;
  readonly #hasBus: boolean;
  #stopListening: (() => void) | undefined;
  #isUnsupported = !hasSyncSockets;

  constructor(directory: string, hasBus: boolean) {
    this.#hasBus = hasBus;
    this.#directory = directory;
  }

  /**
   * Opens the feed socket, unless it is already open and appears in `names`, the listing of the folder `replicas`. The socket closes
   * when the member stops. Never rejects.
   */
  async admit(names: readonly string[]): Promise<void> {
    const isInPlace = this.#stopListening !== undefined && names.includes(feedSocketName);
    if (this.host !== undefined && !this.#isUnsupported && !isInPlace) await this.#listen(this.host).catch(() => {});
  }

  async #listen(host: InternalHost): Promise<void> {
    // Import lazily: every program loads this file, but only programs with locks or maps should load `@paxakos/coordination`.
    const registry = (await import('@paxakos/coordination/internal')).feedRegistryOf(host);
    const claim = registry && (await localClaimOf(this.#directory, host.storageHolders?.current ?? ''));
    this.#isUnsupported = claim === undefined;
    if (registry === undefined || claim === undefined || host.signal.aborted) return;
    registry.isIsolated = !this.#hasBus;
    const close = await serveSocket(this.#directory, feedSocketName, (socket) =>
      serve(socket, registry, claim, host.signal),
    );
    const stop = (): void => void close().catch(() => {});
    if (host.signal.aborted) return stop();
    this.#stopListening?.();
    const unwatch = whenAborted(host.signal, stop);
    this.#stopListening = () => {
      unwatch();
      stop();
    };
  }
}

function serve(socket: Socket, registry: FeedRegistry, claim: ClaimIdentity, stopped: AbortSignal): void {
  const end = (): void => void socket.destroy();
  const send = (bytes: Uint8Array): boolean => {
    try {
      if (writeSync(descriptorOf(socket), bytes) === bytes.length) return true;
    } catch {
      // The write fails if the replica has exited, or has left so much unread that its socket buffer is full. The connection is then closed below.
    }
    end();
    return false;
  };
  const greeting: FeedGreeting = { id: randomInt(2 ** 48 - 1), claim };
  const remove = registry.add(greeting.id, send);
  const unwatch = whenAborted(stopped, end);
  socket.on('error', end).on('end', end).on('close', remove).on('close', unwatch).resume();
  if (stopped.aborted) end();
  else send(Buffer.from(JSON.stringify(greeting)));
}
