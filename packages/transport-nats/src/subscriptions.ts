import type { BusConnection } from './bus-connection.ts';

/** The transport's subscriptions. A subscription that the server refuses is retried later. */
export class Subscriptions {
  readonly #bus: BusConnection;
  readonly #bySubject = new Map<string, { unsubscribe(): void }>();
  readonly #timers = new Set<NodeJS.Timeout>();
  #isClosed = false;

  constructor(bus: BusConnection) {
    this.#bus = bus;
  }

  /** Subscribes to a subject, unless a subscription to it already exists. */
  add(subject: string, onData: (data: Uint8Array) => unknown, retryMs = 1_000): void {
    if (!this.#bySubject.has(subject)) this.#subscribe(subject, onData, retryMs);
  }

  remove(subject: string): void {
    this.#bySubject.get(subject)?.unsubscribe();
    this.#bySubject.delete(subject);
  }

  #subscribe(subject: string, onData: (data: Uint8Array) => unknown, retryMs: number): void {
    const callback = (error: Error | null, message: { readonly data: Uint8Array }): void => {
      if (this.#isClosed) return;
      if (error === null) onData(message.data);
      else this.#retryLater(subject, onData, retryMs);
    };
    this.#bySubject.set(subject, this.#bus.subscribe(subject, { callback }));
  }

  close(): void {
    this.#isClosed = true;
    for (const timer of this.#timers) clearTimeout(timer);
    for (const subscription of this.#bySubject.values()) subscription.unsubscribe();
    this.#bySubject.clear();
  }

  /**
   * Subscribes again after a while, because the permissions may change. The client itself drops a subscription that the server
   * refuses.
   */
  #retryLater(subject: string, onData: (data: Uint8Array) => unknown, retryMs: number): void {
    const refused = this.#bySubject.get(subject);
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      // A connection that is closing or closed accepts no subscriptions.
      if (this.#bus.isClosed() || this.#bus.isDraining?.() === true) return;
      if (refused !== undefined && this.#bySubject.get(subject) === refused) this.#subscribe(subject, onData, retryMs);
    }, retryMs).unref();
    this.#timers.add(timer);
  }
}
