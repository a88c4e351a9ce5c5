import { TransportError } from '@paxakos/core/contracts';
import { realTimers, TimeLimit } from '@paxakos/core/plugin-kit';
import { Redis, type RedisOptions } from 'ioredis';
import type { Endpoint } from './address.ts';
import { AttemptSettings } from './attempt-settings.ts';
import { demandsLogin } from './check-server.ts';
import { type ConnectionTarget, textOf } from './connection-target.ts';
import type { Credentials, ReadCredentials } from './credentials.ts';
import { redactArguments } from './redact-arguments.ts';
import { SentinelFailures } from './sentinel-failures.ts';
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
  /** Called when a sentinel names the server that the attempt uses. */
  onAnnounced?(server: string): void;
  /** In a Redis Cluster, `server` is the server at which the error occurred. `used` holds the login and the certificates of the attempt. */
  onError(error: unknown, server?: Endpoint, used?: Credentials): void;
}

const probeMs = 1_000;
const silentProbesMax = 3;
const retryMsMin = 20;
const retryMsMax = 500;
const credentialsMsMax = 10_000;
/** With the default of `openMsMax`, `open` can pass two silent sentinels. */
const sentinelMsMax = 4_000;
const connectMsMin = 3_000;
const connectMsMax = 30_000;

/**
 * One connection to Redis, which reconnects with exponential backoff until `close` is called. The automatic reconnection of ioredis is off,
 * because each attempt must read the credentials again and may need another server.
 *
 * An attempt reads the credentials, connects, waits for the login, and calls `prepare`. Only then does `downReason` become undefined. From then
 * on, the connection calls `probe` every second, and reconnects if the server sends nothing for several probes in a row.
 */
export class RedisConnection {
  readonly redis: Redis;
  /** The reason why the connection cannot be used; undefined if it can be used. */
  downReason: string | undefined = 'not connected to the Redis server yet';
  /** The address of the server of the current connection or attempt, for error messages. */
  serverText: string;
  readonly sentinelFailures: SentinelFailures;
  readonly #credentials: ReadCredentials;
  readonly #settings: AttemptSettings;
  readonly #selector: ServerSelector | undefined;
  readonly #callbacks: ConnectionCallbacks;
  readonly #probeTimer: NodeJS.Timeout;
  /** The last error of the current connection or attempt. Each success clears it, so that it is not blamed for a later loss. */
  #failure: string | undefined;
  #server: Endpoint | undefined;
  #wasReady = false;
  /** The number of losses and failed attempts since the connection was last usable. */
  #losses = 0;
  /** Cancels the current timer: either the delay before the next attempt, or the time limit for reading the credentials. */
  #cancelTimer: (() => void) | undefined;
  #heardBytes = 0;
  #silentProbes = 0;

  constructor({ options, credentials, selector, server }: ConnectionTarget, callbacks: ConnectionCallbacks) {
    this.serverText = server;
    this.#credentials = credentials;
    this.#selector = selector;
    this.#callbacks = callbacks;
    const redis = new Redis({
      ...options,
      ...fixedOptions,
      // The ready check waits until the server has loaded its data, but channels work before that. With sentinels, the check is
      // needed, because it also verifies that the server has the expected role.
      enableReadyCheck: hasSentinels(options),
      // Without a limit, ioredis would wait for a silent sentinel for ever. It would neither ask the next one, nor let `close` end.
      sentinelCommandTimeout: options.sentinelCommandTimeout ?? sentinelMsMax,
    });
    this.redis = redis;
    this.#settings = new AttemptSettings(redis.options, (announced) => {
      this.serverText = textOf(announced);
      callbacks.onAnnounced?.(this.serverText);
    });
    const sentinels = new SentinelFailures(redis.options);
    this.sentinelFailures = sentinels;
    redis.on('sentinelError', (error: Error) => sentinels.add(error));
    redis.on('connect', () => {
      this.#failure = undefined;
      sentinels.noteConnected();
    });
    redis.on('ready', () => this.#awaitLogin());
    redis.on('error', (error: Error) => {
      if (sentinels.isPremature(error)) this.#failure = 'no sentinel has named the primary yet';
      else this.#onError(sentinels.explain(error));
    });
    redis.on('end', () => this.#onLost());
    this.#probeTimer = setInterval(() => this.#onProbeTimer(), probeMs).unref();
  }

  /** Reads the credentials, and then connects. */
  connect(): void {
    const { redis } = this;
    // The attempt is obsolete once `#cancelTimer` has been replaced or cleared.
    const isCurrent = () => this.#cancelTimer === cancel;
    const fail = (error: unknown): void => {
      if (!isCurrent()) return;
      this.#onError(error);
      this.#onLost();
    };
    const { cancel } = new TimeLimit(realTimers, credentialsMsMax, () => {
      fail(
        new TransportError(`password or tls gave no result within ${credentialsMsMax} ms: check its function or file`),
      );
    });
    this.#cancelTimer = cancel;
    this.#credentials().then((credentials) => {
      if (!isCurrent()) return;
      cancel();
      this.#server = this.#selector?.current;
      if (this.#server !== undefined) this.serverText = textOf(this.#server);
      Object.assign(redis.options, this.#server);
      this.#settings.apply(credentials);
      this.sentinelFailures.noteAttempt();
      redis.connect().catch(() => {}); // an 'error' event reports the failure
    }, fail);
  }

  /** Replaces a connection that is open but useless. The new connection may reach another server. */
  reconnect(reason: string): void {
    if (this.redis.status !== 'ready' && this.redis.status !== 'connect') return;
    this.#failure = reason;
    this.#down(`no connection to the Redis server: ${reason}`);
    this.redis.disconnect(true);
  }

  /** Closes the connection. Resolves when its socket is closed. */
  async close(): Promise<void> {
    clearInterval(this.#probeTimer);
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
    const { redis } = this;
    redis.removeAllListeners();
    redis.on('error', () => {});
    const isOpen = redis.status !== 'end';
    const ended = new Promise<void>((resolve) => {
      redis.once('end', resolve);
    });
    // If the socket is already closed, `disconnect` starts a timer that keeps the process alive. With sentinels, the call is still
    // needed, because it also closes the connections to them.
    if (isOpen || hasSentinels(redis.options)) redis.disconnect();
    if (isOpen) await ended;
  }

  /**
   * Calls `#onReady` once the server has answered the login. ioredis 5 does not negotiate a protocol, and emits `ready` before that answer. With that
   * version, this method therefore waits for the answer to one more command.
   */
  #awaitLogin(): void {
    const { redis } = this;
    const { stream, condition } = redis;
    if (!condition?.auth || condition.protocol !== undefined) return this.#onReady();
    const onAnswer = (): void => {
      if (stream === redis.stream && stream?.writable !== false) this.#onReady();
    };
    // Use HELLO, because the permissions that the README recommends do not include PING.
    redis.call('HELLO', 2).then(onAnswer, onAnswer);
  }

  #onReady(): void {
    this.#wasReady = true;
    this.redis.options.connectTimeout = connectMsMin;
    this.#prepare();
  }

  #prepare(): void {
    const { redis } = this;
    const { stream } = redis;
    const isCurrent = () => stream === redis.stream && redis.status === 'ready';
    this.#callbacks.prepare(redis).then(
      () => {
        // After `reconnect`, the status stays `ready` until the socket is closed. `prepare` may then resolve without reaching the server, so
        // check `writable` too.
        if (!isCurrent() || stream?.writable === false || this.downReason === undefined) return;
        this.downReason = undefined;
        this.#failure = undefined;
        this.#losses = 0;
        this.#callbacks.onChange();
      },
      (error: unknown) => {
        if (!isCurrent()) return;
        this.#onError(error);
        this.#renewLogin(error);
      },
    );
  }

  #onError(error: unknown): void {
    this.#failure = Error.isError(error) && error.message !== '' ? redactArguments(error.message) : undefined;
    if (Error.isError(error) && 'code' in error && error.code === 'ETIMEDOUT') this.#extendConnectTimeout();
    // Adjust the settings only after a failed attempt to connect. The error of an established connection says nothing about them.
    if (this.#wasReady || !this.#settings.learn(error))
      this.#callbacks.onError(error, this.#server, this.#settings.credentials);
    this.followRedirect(error);
  }

  /**
   * Doubles the timeout for connecting, up to `connectMsMax`. The timeout includes the DNS lookup, so with a fixed one, a slow resolver would make
   * every attempt fail.
   */
  #extendConnectTimeout(): void {
    const { options } = this.redis;
    options.connectTimeout = Math.min((options.connectTimeout ?? connectMsMin) * 2, connectMsMax);
  }

  /**
   * Reconnects if the server demands a login, because only a new connection reads the password again. `NOPERM` needs no new
   * connection: the user stays the same, and new permissions apply to open connections.
   */
  #renewLogin(error: unknown): void {
    if (demandsLogin(error)) this.reconnect(redactArguments(error.message));
  }

  /** If the error says that another server now serves the channels, reconnects to that server. */
  followRedirect(error: unknown): void {
    if (this.#selector?.followRedirect(error) === true) this.leaveForSlot();
  }

  /** Replaces a connection whose server no longer serves the channels. */
  leaveForSlot(): void {
    if (this.redis.status !== 'ready') return;
    this.#failure = 'the slot of the channels is on another server';
    this.#down(this.#failure);
    this.redis.disconnect(true);
  }

  #down(reason: string): void {
    const wasUp = this.downReason === undefined;
    this.downReason = reason;
    if (wasUp) this.#callbacks.onChange();
  }

  /** Called when a connection is lost or cannot be made. Schedules the next attempt. */
  #onLost(): void {
    if (this.#failure === undefined && !this.#wasReady) {
      const error = new Error('the server closed the connection immediately');
      this.#callbacks.onError(Object.assign(error, { code: 'CLOSED' }), this.#server, this.#settings.credentials);
    }
    const detail = this.#failure === undefined ? '' : `: ${this.#failure}`;
    this.#down(`no connection to the Redis server${detail}`);
    if (!this.#wasReady) this.#selector?.next();
    this.#failure = undefined;
    this.#wasReady = false;
    this.#heardBytes = 0;
    this.#silentProbes = 0;
    this.#losses += 1;
    const most = Math.min(retryMsMin * 2 ** this.#losses, retryMsMax);
    this.#cancelTimer?.();
    this.#cancelTimer = realTimers.after(most * (0.5 + Math.random() / 2), () => this.connect());
  }

  /**
   * Probes the server, and reconnects if it has been silent for too long. Counts unanswered probes instead of seconds. A process that was blocked for
   * a long time has not read the answers yet, so the elapsed time does not show that the server is silent.
   */
  #onProbeTimer(): void {
    const { redis } = this;
    if (redis.status !== 'ready' && redis.status !== 'connect') return;
    // ioredis does not document `stream`. Without it, only a complete answer to a probe ends the silence.
    const bytesRead = redis.stream?.bytesRead ?? 0;
    this.#silentProbes = bytesRead === this.#heardBytes ? this.#silentProbes + 1 : 0;
    this.#heardBytes = bytesRead;
    if (this.#silentProbes > silentProbesMax + (this.#callbacks.graceSeconds?.() ?? 0)) {
      this.reconnect('it does not answer');
    } else if (redis.status !== 'ready' || redis.stream?.writable === false) return;
    else if (this.downReason === undefined) void this.#probe();
    // Wait for the answer to the login. If that fails, a further command would get NOAUTH, which reads as if no password were set.
    else if (this.#wasReady) this.#prepare();
  }

  async #probe(): Promise<void> {
    await this.#callbacks.probe(this.redis).catch((error: unknown) => {
      this.followRedirect(error);
      this.#renewLogin(error);
    });
    this.#silentProbes = 0;
  }
}

function hasSentinels({ sentinels }: RedisOptions): boolean {
  return (sentinels ?? null) !== null;
}

/**
 * Settings that the application cannot change. With them, the client library does not queue, repeat or time out commands, and does
 * not reconnect or renew subscriptions by itself.
 */
const fixedOptions = {
  autoResendUnfulfilledCommands: false,
  autoResubscribe: false,
  commandTimeout: undefined,
  connectTimeout: connectMsMin,
  db: 0,
  disableClientInfo: true,
  disconnectTimeout: 200,
  enableAutoPipelining: false,
  enableOfflineQueue: false,
  // See `detectFailovers`.
  failoverDetector: false,
  keyPrefix: '',
  lazyConnect: true,
  // From 6.1 on, ioredis would move the publisher to a server that a notice names, and leave the subscriber behind.
  maintNotifications: 'disabled',
  monitor: false,
  readOnly: false,
  reconnectOnError: null,
  replyMapping: 'legacy',
  retryStrategy: null,
  socketTimeout: undefined,
  stringNumbers: false,
} as const satisfies RedisOptions;
