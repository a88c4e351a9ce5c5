import {
  type ClusterId,
  type CommunicatorTrouble,
  type EventOfType,
  InvalidError,
  type NodeId,
} from '@paxakos/core/contracts';
import type { UnheardEvents } from '@paxakos/core/internal';
import type { ClientProblem } from './member-reports.ts';

/**
 * The status of a client.
 *
 * - `'disconnected'`: no member has answered for some seconds. `'noMajority'`: members answer, but complete no request.
 * - `'failed'`: an earlier client has the same id, or the member of a replica has failed. This is permanent.
 */
export type ClientStatus = 'connecting' | 'connected' | 'disconnected' | 'noMajority' | 'failed' | 'stopped';

/** An event of a client. `type` identifies its kind. */
export type ClientEvent =
  /** The status changed. `problem` explains `'disconnected'` and `'noMajority'`. */
  | {
      readonly type: 'statusChange';
      readonly from: ClientStatus;
      readonly to: ClientStatus;
      readonly problem: ClientProblem | undefined;
    }
  /** The client uses another member. */
  | { readonly type: 'memberChange'; readonly member: NodeId }
  /** The members form another cluster now, and the client has moved there. */
  | { readonly type: 'clusterChange'; readonly from: ClusterId; readonly to: ClusterId }
  /** The client has failed permanently. All calls reject with this error. */
  | { readonly type: 'failure'; readonly error: unknown }
  /** A problem that does not stop the client, like the event of a node. */
  | { readonly type: 'trouble'; readonly trouble: CommunicatorTrouble }
  /** A listener has thrown. */
  | { readonly type: 'hookError'; readonly hook: string; readonly error: unknown };

type Listener = (event: never) => unknown;

/** Passes the events of a client to its listeners. Prints a `hookError` event that has no listener. */
export class ClientEvents {
  readonly #listeners: Readonly<Record<ClientEvent['type'], Set<Listener>>> = {
    statusChange: new Set(),
    memberChange: new Set(),
    clusterChange: new Set(),
    failure: new Set(),
    trouble: new Set(),
    hookError: new Set(),
  };

  readonly #unheard: UnheardEvents;

  constructor(onEvent: ((event: ClientEvent) => unknown) | undefined, unheard: UnheardEvents) {
    this.#unheard = unheard;
    if (onEvent !== undefined) for (const listeners of Object.values(this.#listeners)) listeners.add(onEvent);
  }

  on<Type extends ClientEvent['type']>(
    type: Type,
    listener: (event: EventOfType<ClientEvent, Type>) => void,
  ): () => void {
    if (!Object.hasOwn(this.#listeners, type)) {
      const types = Object.keys(this.#listeners).join(', ');
      throw new InvalidError('type', type, `this event does not exist; the events are ${types}`);
    }
    if (typeof listener !== 'function') throw new InvalidError('listener', listener, 'pass a function');
    // Wraps the listener, so that if it is added twice, each registration can be removed separately.
    const own: Listener = (event) => listener(event);
    this.#listeners[type].add(own);
    return () => void this.#listeners[type].delete(own);
  }

  emit(event: ClientEvent): void {
    const call = async (listener: Listener): Promise<unknown> => listener(event as never);
    const listeners = Array.from(this.#listeners[event.type]);
    if (event.type === 'hookError' && listeners.length === 0) this.#unheard.hookError(event.hook, event.error);
    for (const listener of listeners)
      call(listener).catch((error: unknown) => {
        if (event.type !== 'hookError') return this.emit({ type: 'hookError', hook: `on('${event.type}')`, error });
        if (listeners.length > 1) return;
        this.#unheard.hookError(event.hook, event.error);
        this.#unheard.hookError("on('hookError')", error);
      });
  }
}
