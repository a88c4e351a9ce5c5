import type { InternalHost } from '@paxakos/core/internal';

/** Keeps track of whether this node is cut off, and informs the listeners. */
export class Connectivity {
  readonly #host: InternalHost;
  readonly #listeners = new Set<(isCutOff: boolean) => unknown>();
  isCutOff = false;
  lastAliveAt: number | undefined;

  constructor(host: InternalHost) {
    this.#host = host;
  }

  onChange(listener: (isCutOff: boolean) => void): () => void {
    // Wraps the listener, so that if it is added twice, each registration can be removed separately.
    const own = (isCutOff: boolean): unknown => listener(isCutOff);
    this.#listeners.add(own);
    return () => this.#listeners.delete(own);
  }

  /** Records that a majority was reachable at the given time. */
  alive(at: number): void {
    this.lastAliveAt = at;
    this.#set(false);
  }

  lost(): void {
    this.#set(true);
  }

  close(): void {
    this.#listeners.clear();
  }

  #set(isCutOff: boolean): void {
    if (isCutOff === this.isCutOff) return;
    this.isCutOff = isCutOff;
    this.#host.reportCutOff(isCutOff);
    for (const listener of Array.from(this.#listeners)) this.#call(listener, isCutOff);
  }

  #call(listener: (isCutOff: boolean) => unknown, isCutOff: boolean): void {
    const onError = (error: unknown): void => this.#host.reportError('onChange', error);
    try {
      const result = listener(isCutOff);
      // An asynchronous listener is not awaited, but its rejection must not crash the process.
      if (result instanceof Promise) result.then(undefined, onError);
    } catch (error) {
      onError(error);
    }
  }
}
