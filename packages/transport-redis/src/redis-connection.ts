import { Redis, type RedisOptions } from 'ioredis';
import { redactArguments } from './redact-arguments.ts';
import type { ServerSelector } from './server-selector.ts';

/** The callbacks of a connection. */
export interface ConnectionCallbacks {
  /** Prepares a connection for use; may be called more than once. Rejects with the error from the server. */
  prepare(redis: Redis): Promise<unknown>;
  /** Sends a command to find out whether the server still answers. */
  probe(redis: Redis): Promise<unknown>;
  /** Returns how many extra seconds an answer is currently allowed to take. */
  graceSeconds?(): number;
  /** Called when the connection becomes usable or unusable. */
  onChange(): void;
  onError(error: unknown): void;
}

const probeMs = 1_000;
const silentProbesMax = 3;
const retryMsMin = 20;
const retryMsMax = 500;

/** A connection that always reconnects. It sends probes to detect a server that no longer answers. */
export class RedisConnection {
  readonly redis: Redis;
  /** The reason why the connection cannot be used; undefined if it can be used. */
  downReason: string | undefined = 'not connected to the Redis server yet';
  readonly #selector: ServerSelector | undefined;
  readonly #callbacks: ConnectionCallbacks;
  readonly #probeTimer: NodeJS.Timeout;
  /** The last error of the current connection or attempt. */
  #failure: string | undefined;
  #wasReady = false;
  #heardBytes = 0;
  #silentProbes = 0;

  constructor(options: RedisOptions, selector: ServerSelector | undefined, callbacks: ConnectionCallbacks) {
    this.#selector = selector;
    this.#callbacks = callbacks;
    const redis = new Redis({
      ...options,
      ...selector?.current,
      ...fixedOptions,
      // The ready check waits until the server has loaded its data, but channels work before that. With sentinels, the check is
      // needed, because it also verifies that the server has the expected role.
      enableReadyCheck: (options.sentinels ?? null) !== null,
      retryStrategy: (times) => this.#onLost(times),
    });
    this.redis = redis;
    redis.on('ready', () => this.#onReady());
    redis.on('error', (error: Error) => this.#onError(error));
    this.#probeTimer = setInterval(() => this.#onProbeTimer(), probeMs).unref();
  }

  connect(): void {
    this.redis.connect().catch(() => {}); // an 'error' event reports the failure
  }

  /** Closes the connection. Resolves when its socket is closed. */
  async close(): Promise<void> {
    clearInterval(this.#probeTimer);
    const { redis } = this;
    redis.removeAllListeners();
    redis.on('error', () => {});
    const isOpen = redis.status !== 'reconnecting' && redis.status !== 'end';
    const ended = new Promise<void>((resolve) => {
      redis.once('end', resolve);
    });
    redis.disconnect();
    if (isOpen) await ended;
  }

  #onReady(): void {
    this.#wasReady = true;
    this.#prepare();
  }

  #prepare(): void {
    const { redis } = this;
    const { stream } = redis;
    const isCurrent = () => stream === redis.stream && redis.status === 'ready';
    this.#callbacks.prepare(redis).then(
      () => {
        if (!isCurrent() || this.downReason === undefined) return;
        this.downReason = undefined;
        this.#callbacks.onChange();
      },
      (error: unknown) => {
        if (isCurrent()) this.#onError(error);
      },
    );
  }

  #onError(error: unknown): void {
    this.#failure = error instanceof Error && error.message !== '' ? redactArguments(error.message) : undefined;
    this.#callbacks.onError(error);
    this.followRedirect(error);
  }

  /** If the error says that another server now serves the channels, reconnects to that server. */
  followRedirect(error: unknown): void {
    if (this.#selector?.followRedirect(error) !== true || this.redis.status !== 'ready') return;
    this.#down('the slot of the channels is on another server');
    this.redis.disconnect(true);
  }

  #down(reason: string): void {
    const wasUp = this.downReason === undefined;
    this.downReason = reason;
    if (wasUp) this.#callbacks.onChange();
  }

  /**
   * Called by the client library when a connection is lost or cannot be made. Returns the delay before the next attempt, in ms.
   */
  #onLost(times: number): number {
    if (this.#failure === undefined && !this.#wasReady) {
      const error = new Error('the server closed the connection immediately');
      this.#callbacks.onError(Object.assign(error, { code: 'CLOSED' }));
    }
    const detail = this.#failure === undefined ? '' : `: ${this.#failure}`;
    this.#down(`no connection to the Redis server${detail}`);
    const { redis } = this;
    if (this.#selector !== undefined) {
      if (!this.#wasReady) this.#selector.next();
      Object.assign(redis.options, this.#selector.current);
    }
    this.#failure = undefined;
    this.#wasReady = false;
    this.#heardBytes = 0;
    this.#silentProbes = 0;
    const most = Math.min(retryMsMin * 2 ** Math.min(times, 10), retryMsMax);
    return Math.round(most * (0.5 + Math.random() / 2));
  }

  /**
   * Counts unanswered probes instead of seconds. A process that was blocked for a long time has not read the answers yet, so the
   * elapsed time does not show that the server is silent.
   */
  #onProbeTimer(): void {
    const { redis } = this;
    if (redis.status !== 'ready' && redis.status !== 'connect') return;
    const { bytesRead } = redis.stream;
    this.#silentProbes = bytesRead === this.#heardBytes ? this.#silentProbes + 1 : 0;
    this.#heardBytes = bytesRead;
    if (this.#silentProbes > silentProbesMax + (this.#callbacks.graceSeconds?.() ?? 0)) {
      this.#failure = 'it does not answer';
      this.#down(`no connection to the Redis server: ${this.#failure}`);
      redis.disconnect(true);
    } else if (redis.status !== 'ready') return;
    else if (this.downReason === undefined)
      this.#callbacks.probe(redis).catch((error: unknown) => this.followRedirect(error));
    else this.#prepare();
  }
}

/**
 * Settings that the application cannot change. With them, the client library does not queue, repeat or time out commands, and does
 * not renew subscriptions by itself.
 */
const fixedOptions = {
  autoResendUnfulfilledCommands: false,
  autoResubscribe: false,
  commandTimeout: undefined,
  connectTimeout: 3_000,
  db: 0,
  disableClientInfo: true,
  disconnectTimeout: 200,
  enableAutoPipelining: false,
  enableOfflineQueue: false,
  keyPrefix: '',
  lazyConnect: true,
  // With any other value, commands that were pending when the connection was lost would never settle.
  maxRetriesPerRequest: 0,
  monitor: false,
  readOnly: false,
  reconnectOnError: null,
  replyMapping: 'legacy',
  socketTimeout: undefined,
  stringNumbers: false,
} as const satisfies RedisOptions;
