import type { TroubleReporter } from '@paxakos/core/plugin-kit';
import { escapeText } from '@paxakos/settings';
import type { BrokerTopics } from '@paxakos/settings/internal';
import type { BusConnection } from './bus-connection.ts';

interface Permission {
  readonly operation?: string;
  readonly subject?: string;
}

interface BusStatus {
  readonly type: string;
  /** The error, if `type` is `error`. Only the client `@nats-io/transport-node` sets this field. */
  readonly error?: Error & Permission;
  /** The host and port of the server, if `type` is `disconnect`. */
  readonly server?: unknown;
  /** Set only by the older client, `nats`: the code of an error, or the host and port of the server if `type` is `disconnect`. */
  readonly data?: unknown;
  /** Set only by the older client, `nats`: the operation that the server refused. */
  readonly permissionContext?: Permission;
}

/** The callbacks of a monitor. */
export interface MonitorCallbacks {
  /** Called when the client abandons the connection, for example because the server no longer answers pings. */
  onStale(): void;
  /** Called if the server denies access to a subject that is needed only for sending to groups of receivers. */
  onGroupsRefused(): void;
}

/** Keeps track of the connection, and reports when it is lost and when it is restored. */
export class ConnectionMonitor {
  readonly #bus: BusConnection;
  readonly #trouble: TroubleReporter;
  /** The transport's subjects. Permission errors for other subjects are ignored: they belong to the application, which may share the connection. */
  readonly #subjects: BrokerTopics;
  readonly #callbacks: MonitorCallbacks;
  readonly #statuses: AsyncIterable<BusStatus> & { stop?(): void };
  #isDown = false;
  #isStopped = false;
  /** The last error that the server has reported, except for refused subjects. */
  #serverError: string | undefined;
  /** True once `open` has succeeded. Until then, nothing is reported as trouble: `open` rejects if a problem persists. */
  isOpen = false;
  /** Describes the last transport operation that the server refused. */
  refusal: string | undefined;

  constructor(bus: BusConnection, trouble: TroubleReporter, subjects: BrokerTopics, callbacks: MonitorCallbacks) {
    this.#bus = bus;
    this.#trouble = trouble;
    this.#subjects = subjects;
    this.#callbacks = callbacks;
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

  /** Reports that a setting keeps the client from reconnecting. */
  noteRefusal(reason: string): void {
    if (this.isOpen) this.#trouble.disconnected(undefined, reason, { isRefusal: true });
  }

  close(): void {
    this.#isStopped = true;
    this.#statuses.stop?.();
  }

  async #follow(): Promise<void> {
    for await (const status of this.#statuses) if (!this.#isStopped) this.#onStatus(status);
  }

  #onStatus(status: BusStatus): void {
    if (status.type === 'disconnect') this.#onDisconnect(status);
    else if (status.type === 'reconnect') this.#up();
    else if (status.type === 'staleConnection') this.#callbacks.onStale();
    else if (status.type === 'error') this.#onError(status);
  }

  #onDisconnect({ data, server = data }: BusStatus): void {
    const cause = this.#serverError === undefined ? '' : `: ${this.#serverError}`;
    const location = typeof server === 'string' ? ` (at ${escapeText(server, 200)})` : '';
    this.#down(`the connection to the NATS server broke${cause}${location}`);
  }

  #down(reason: string): void {
    if (this.#isDown) return;
    this.#isDown = true;
    this.#report(reason);
  }

  #report(reason: string): void {
    if (this.isOpen) this.#trouble.disconnected(undefined, reason);
  }

  #up(): void {
    this.#isDown = false;
    this.#serverError = undefined;
    this.#trouble.reconnected(undefined);
  }

  #onError({ error, data, permissionContext }: BusStatus): void {
    const { operation, subject } = permissionContext ?? error ?? {};
    if (operation === undefined || subject === undefined) {
      this.#onServerError(escapeText(error?.message ?? String(data), 200));
    } else if (subject.startsWith(this.#subjects.controlOf('')) || subject.startsWith(this.#subjects.ofGroup(''))) {
      // These subjects are needed only for sending to groups. The transport also works without them.
      this.#callbacks.onGroupsRefused();
    } else if (subject.startsWith(this.#subjects.start)) {
      const verb = operation === 'subscription' ? 'subscribe' : 'publish';
      const remedy = `allow this user to publish and to subscribe to ${this.#subjects.start}>`;
      this.refusal = `the NATS server does not let this user ${verb} to ${escapeText(subject)}: ${remedy}`;
      if (this.isOpen) this.#trouble.refused(undefined, this.refusal);
    }
  }

  /** Reports a repeated error only once. The client receives the same error each time it tries to reconnect. */
  #onServerError(text: string): void {
    if (text === this.#serverError) return;
    this.#serverError = text;
    if (!this.#isDown) return;
    const reason = `there is no connection to a NATS server: ${text}`;
    if (/authoriz|expired/i.test(text)) this.noteRefusal(`${reason}: check user and pass, token, or authenticator`);
    else this.#report(reason);
  }
}
