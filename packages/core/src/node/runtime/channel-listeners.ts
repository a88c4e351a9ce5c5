import { callHook } from './call-hook.ts';

/** The listeners of channels, by the full names of the channels. `From` describes the sender of a message. */
export class ChannelListeners<From> {
  readonly #listeners = new Map<string, ((sender: From, bytes: Uint8Array) => void)[]>();
  readonly #onError: (hook: string, error: unknown) => void;

  constructor(onError: (hook: string, error: unknown) => void) {
    this.#onError = onError;
  }

  has(channel: string): boolean {
    return this.#listeners.has(channel);
  }

  add(channel: string, listener: (sender: From, bytes: Uint8Array) => void): void {
    this.#listeners.set(channel, [...(this.#listeners.get(channel) ?? []), listener]);
  }

  deliver(sender: From, channel: string, bytes: Uint8Array): void {
    for (const listener of this.#listeners.get(channel) ?? []) {
      callHook(
        () => listener(sender, bytes),
        (error) => this.#onError(`channel ${channel}`, error),
      );
    }
  }
}
