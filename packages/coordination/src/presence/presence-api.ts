/// <reference lib="esnext.disposable" preserve="true" />
import type { NodeId } from '@paxakos/core/contracts';
import type { SignalOptions } from '../recipe/index.ts';

/** An entry of a group. */
export interface PresenceEntry<Value = unknown> {
  /** Stands for one call of `join`. It stays the same after an update and after an outage. */
  readonly id: string;
  /** The id of the member or the client that has joined. */
  readonly node: NodeId;
  readonly value: Value;
}

/** An entry of this process. `await using` leaves the group at the end of the block. */
export interface OwnPresence<Value = unknown> extends AsyncDisposable {
  /** The `id` of the entry in each list. */
  readonly id: string;
  /**
   * Replaces the value in one step. Resolves once this value or a later one is listed, or the entry has ended. Waits during an outage.
   *
   * @throws The errors of `join`. The entry then keeps its value.
   */
  update(this: void, value: Value): Promise<void>;
  /** Removes the entry for good. Resolves once it is removed, or once the attempts have ended and it is left to expire. Never rejects. */
  leave(this: void): Promise<void>;
}

/** The API of this decoration: `node.presence`. The name of a group has 1 to 1,000 characters. */
export interface Presence {
  /**
   * Adds an entry to a group, and resolves once it is listed. The entry lasts until it leaves, or until this process stops or dies. If it
   * expires in an outage, it returns by itself. Without a majority, the call waits until `signal` is aborted.
   *
   * @param value - Plain data of at most 1,000 characters as JSON.
   * @throws `InvalidError` (`PAXAKOS_INVALID`) if an argument is invalid, and the errors of `node.locks.take`.
   * @example
   * ```ts
   * const entry = await replica.presence.join('api', { url: 'http://10.0.0.1' });
   * ```
   */
  join<Value = unknown>(group: string, value?: Value, options?: SignalOptions): Promise<OwnPresence<Value>>;
  /**
   * Resolves to the current entries of a group, in the order of their ids. Rejects with the errors of `node.read`.
   *
   * @example
   * ```ts
   * const servers = await replica.presence.list<{ url: string }>('api');
   * ```
   */
  list<Value = unknown>(group: string, options?: SignalOptions): Promise<readonly PresenceEntry<Value>[]>;
  /**
   * Yields the entries of a group, and yields them again after each change. If several changes happen at once, yields only the latest
   * result. Waits during an outage. Ends when `signal` is aborted or the process stops.
   *
   * @example
   * ```ts
   * for await (const servers of replica.presence.watch('api')) console.log(servers.length);
   * ```
   */
  watch<Value = unknown>(
    group: string,
    options?: SignalOptions,
  ): AsyncIterableIterator<readonly PresenceEntry<Value>[]>;
}
