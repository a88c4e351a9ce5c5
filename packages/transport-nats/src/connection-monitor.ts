import type { TroubleReporter } from '@paxakos/core/plugin-kit';
import type { BusConnection } from './bus-connection.ts';

interface Permission {
  readonly operation?: string;
  readonly subject?: string;
}

interface BusStatus {
  readonly type: string;
  /** Set by `@nats-io/transport-node`. */
  readonly error?: Error & Permission;
  /** Set only by the older client, `nats`. If `type` is `error`, this is the code of the error. */
  readonly data?: unknown;
  /** Set only by the older client, `nats`: the operation that the server refused. */
  readonly permissionContext?: Permission;
}

/** Keeps track of the connection, and reports when it is lost and when it is restored. */
export class ConnectionMonitor {
  readonly #bus: BusConnection;
  readonly #trouble: TroubleReporter;
  /**
   * This transport's subject prefix. Refusals of other subjects are ignored, because they concern only the application, which may share the
   * connection.
   */
  readonly #subjects: string;
  readonly #onStale: () => void;
  readonly #statuses: AsyncIterable<BusStatus> & { stop?(): void };
  #isDown = false;
  #isStopped = false;
  /** The last error that the server has reported, except for refused subjects. */
  #serverError: string | undefined;
  /** True once `open` has succeeded. Until then, nothing is reported as trouble: `open` rejects if a problem persists. */
  isOpen = false;
  /** Describes the last transport operation that the server refused. */
  refusal: string | undefined;

  /** `onStale` is called when the client abandons the connection, for example because the server no longer answers pings. */
  constructor(bus: BusConnection, trouble: TroubleReporter, base: string, onStale: () => void) {
    this.#bus = bus;
    this.#trouble = trouble;
    this.#subjects = `${base}.`;
    this.#onStale = onStale;
    this.#statuses = bus.status();
    void this.#follow();
    void bus
      .closed()
      .then(() => this.#isStopped || this.#down('the connection to the NATS server was closed permanently'));
  }

  /** The reason why nothing can be sent now; `undefined` if there is a connection. */
  get downReason(): string | undefined {
    if (this.#bus.isClosed()) return 'the connection to the NATS server is closed permanently';
    return this.#isDown ? 'there is no connection to a NATS server' : undefined;
  }

  close(): void {
    this.#isStopped = true;
    this.#statuses.stop?.();
  }

  async #follow(): Promise<void> {
    for await (const status of this.#statuses) if (!this.#isStopped) this.#onStatus(status);
  }

  #onStatus(status: BusStatus): void {
    if (status.type === 'disconnect') this.#down(this.#withServerError('the connection to the NATS server broke'));
    else if (status.type === 'reconnect') this.#up();
    else if (status.type === 'staleConnection') this.#onStale();
    else if (status.type === 'error') this.#onError(status);
  }

  #withServerError(reason: string): string {
    return this.#serverError === undefined ? reason : `${reason}: ${this.#serverError}`;
  }

  #down(reason: string): void {
    if (this.#isDown) return;
    this.#isDown = true;
    this.#report(reason);
  }

  #report(reason: string): void {
    if (this.isOpen) this.#trouble.report({ type: 'disconnected', reason });
  }

  #up(): void {
    this.#isDown = false;
    this.#serverError = undefined;
    if (this.isOpen) this.#trouble.report({ type: 'reconnected' });
  }

  #onError({ error, data, permissionContext }: BusStatus): void {
    const { operation, subject } = permissionContext ?? error ?? {};
    if (operation === undefined || subject === undefined) {
      this.#onServerError(error?.message ?? String(data));
    } else if (subject.startsWith(this.#subjects)) {
      const verb = operation === 'subscription' ? 'subscribe' : 'publish';
      this.refusal = `the NATS server does not let this user ${verb} to ${subject}`;
      if (this.isOpen) this.#trouble.dropped(undefined, 1, this.refusal);
    }
  }

  /** Reports a repeated error only once. The client receives the same error each time it tries to reconnect. */
  #onServerError(text: string): void {
    if (text === this.#serverError) return;
    this.#serverError = text;
    if (this.#isDown) this.#report(`there is no connection to a NATS server: ${text}`);
  }
}
