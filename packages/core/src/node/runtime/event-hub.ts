import type { AnyLogEntry, EventsOptions, PaxakosEvent } from '../../contracts/index.ts';
import { InvalidError, SlowConsumerError } from '../../contracts/index.ts';
import { isThenable, type UnheardEvents } from '../../internal/index.ts';
import { checkNames, whenAborted } from '../../plugin-kit/index.ts';
import { copyForCaller } from '../../values/value-copy.ts';

type Type = PaxakosEvent['type'];
type HookError = Extract<PaxakosEvent, { readonly type: 'hookError' }>;
type Listener = (event: PaxakosEvent) => unknown;

const types: Readonly<Record<Type, true>> = {
  init: true,
  founding: true,
  statusChange: true,
  activate: true,
  install: true,
  commit: true,
  apply: true,
  gaps: true,
  directive: true,
  outdated: true,
  eject: true,
  replaced: true,
  stranded: true,
  hookError: true,
  trouble: true,
  failure: true,
};

/** Returns an event that shares nothing with the state. The state may keep the objects of an entry, an outcome or a change. */
export function eventForCaller<Event extends PaxakosEvent>(event: Event): Event {
  return event.type === 'apply' ? copyForCaller(event) : event;
}

/** The maximum number of errors that are kept from before the start. Later ones are dropped, because the first ones name the cause. */
const earlyErrorsMax = 16;

/**
 * Passes events to listeners and iterators. An event that nobody listens to costs almost nothing. A `hookError` that nobody
 * listens to is printed to the console.
 */
export class EventHub<E extends AnyLogEntry> {
  /** The listeners of each event type. A list is replaced instead of changed, so that `emit` can iterate over it without a copy. */
  readonly #listeners = new Map<Type, readonly { readonly listener: Listener }[]>();
  readonly #streams = new Set<EventStream<E>>();
  readonly #unheard: UnheardEvents;
  /** The hook errors from before the start that had no listener. They are emitted again at the start, when all decorations are installed. */
  #early: HookError[] | undefined = [];
  #closed = false;

  constructor(unheard: UnheardEvents) {
    this.#unheard = unheard;
  }

  start(): void {
    const early = this.#early ?? [];
    this.#early = undefined;
    for (const event of early) this.emit(event);
  }

  /**
   * Emits a warning about the options as a `trouble` event. Also prints it, unless a logger seems to listen (see `print`). A listener for `trouble`
   * alone does not count as a logger, because it may only count the events for metrics.
   */
  warn(reason: string): void {
    this.print(reason);
    this.emit({ type: 'trouble', trouble: { type: 'warning', reason } });
  }

  /** Prints a warning, unless a logger seems to listen: there are listeners for both `trouble` and `hookError`. */
  print(text: string): void {
    if (!this.#closed && !(this.wants('trouble') && this.wants('hookError'))) this.#unheard.warning(text);
  }

  /** Returns true if a listener or an iterator would receive events of this type. */
  wants(type: Type): boolean {
    return this.#streams.size > 0 || this.#listeners.has(type);
  }

  on(type: Type, listener: Listener): () => void {
    if (!Object.hasOwn(types, type))
      throw new InvalidError(
        'type',
        type,
        `this event does not exist; the events are ${Object.keys(types).join(', ')}`,
      );
    // Wraps the listener in an object, so that if it is added twice, each registration can be removed separately.
    const own = { listener };
    this.#listeners.set(type, [...(this.#listeners.get(type) ?? []), own]);
    return () => {
      const others = this.#listeners.get(type)?.filter((other) => other !== own) ?? [];
      if (others.length === 0) this.#listeners.delete(type);
      else this.#listeners.set(type, others);
    };
  }

  stream(options: EventsOptions = {}): AsyncIterableIterator<PaxakosEvent<E>> {
    checkNames('events', options, ['signal', 'bufferedMax']);
    const { bufferedMax = 65_536 } = options;
    if (!Number.isInteger(bufferedMax) || bufferedMax < 1)
      throw new InvalidError('bufferedMax', bufferedMax, 'pass a positive integer');
    const { signal } = options;
    const unwatch = whenAborted(signal, () => stream.end());
    const stream = new EventStream<E>(bufferedMax, () => {
      this.#streams.delete(stream);
      unwatch();
    });
    if (this.#closed || signal?.aborted) stream.end();
    else this.#streams.add(stream);
    return stream;
  }

  emit(event: PaxakosEvent<E>): void {
    if (this.#streams.size > 0) for (const stream of this.#streams) stream.push(eventForCaller(event));
    const listeners = this.#listeners.get(event.type);
    if (listeners === undefined) {
      if (event.type === 'hookError' && this.#streams.size === 0) this.#print(event);
      return;
    }
    // Does not use the helper `callHook`: it needs two closures for each call, and some events occur for every entry.
    for (const { listener } of listeners) {
      try {
        const result = listener(event);
        if (isThenable(result)) this.#watch(result, event, listener);
      } catch (error) {
        this.#report(event, listener, error);
      }
    }
  }

  #watch(result: PromiseLike<unknown>, event: PaxakosEvent<E>, listener: Listener): void {
    result.then(undefined, (error: unknown) => this.#report(event, listener, error));
  }

  #report(event: PaxakosEvent<E>, thrower: Listener, error: unknown): void {
    const failure: HookError = { type: 'hookError', hook: `on('${event.type}')`, error };
    if (event.type !== 'hookError') return this.emit(failure);
    // A `hookError` listener has thrown. Emitting another `hookError` would call it again endlessly, so both errors are
    // printed if nobody else listens.
    const others = this.#listeners.get('hookError')?.filter(({ listener }) => listener !== thrower) ?? [];
    if (others.length === 0 && this.#streams.size === 0) for (const each of [event, failure]) this.#print(each);
  }

  #print(event: HookError): void {
    if (this.#closed) return;
    if (this.#early === undefined) this.#unheard.hookError(event.hook, event.error);
    else if (this.#early.length < earlyErrorsMax) this.#early.push(event);
  }

  /** Removes all listeners. Each iterator ends after its buffered events. */
  close(): void {
    this.#closed = true;
    for (const stream of this.#streams) stream.end();
    this.#listeners.clear();
  }
}

class EventStream<E extends AnyLogEntry> implements AsyncIterableIterator<PaxakosEvent<E>> {
  readonly #bufferedMax: number;
  readonly #onEnd: () => void;
  #buffer: PaxakosEvent<E>[] = [];
  #waiting: ((result: IteratorResult<PaxakosEvent<E>>) => void)[] = [];
  #ended = false;
  #error: unknown;

  constructor(bufferedMax: number, onEnd: () => void) {
    this.#bufferedMax = bufferedMax;
    this.#onEnd = onEnd;
  }

  push(event: PaxakosEvent<E>): void {
    const waiting = this.#waiting.shift();
    if (waiting !== undefined) waiting({ done: false, value: event });
    else if (this.#buffer.length < this.#bufferedMax) this.#buffer.push(event);
    else {
      this.#error = new SlowConsumerError(this.#bufferedMax);
      this.#buffer = [];
      this.end();
    }
  }

  end(): void {
    this.#ended = true;
    this.#onEnd();
    for (const waiting of this.#waiting.splice(0)) waiting({ done: true, value: undefined });
  }

  next(): Promise<IteratorResult<PaxakosEvent<E>>> {
    const event = this.#buffer.shift();
    if (event !== undefined) return Promise.resolve({ done: false, value: event });
    const error = this.#error;
    if (error !== undefined) {
      this.#error = undefined;
      return Promise.reject(error as Error);
    }
    if (this.#ended) return Promise.resolve({ done: true, value: undefined });
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  return(): Promise<IteratorResult<PaxakosEvent<E>>> {
    this.#buffer = [];
    this.#error = undefined;
    this.end();
    return Promise.resolve({ done: true, value: undefined });
  }

  [Symbol.asyncIterator](): this {
    return this;
  }
}
