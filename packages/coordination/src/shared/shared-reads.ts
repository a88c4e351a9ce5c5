import { isError } from '@paxakos/core/internal';
import { realTime } from '@paxakos/core/plugin-kit';
import { requestFor, type SharedCall } from './shared-call.ts';

/** The limits and the send function of one kind of batched reads. */
export interface ReadKind<Call> {
  /** A request is sent at once if it has this many calls, or if their sizes add up to `sizeMax`. */
  readonly callsMax: number;
  readonly sizeMax: number;
  /** Sends the calls, usually with `readTogether`. */
  send(calls: readonly Call[]): void;
}

/**
 * Batches the reads of one turn of the event loop. No call joins a request that was already sent, because the answer might miss a change that the
 * caller has seen.
 */
export class SharedReads<Call> {
  readonly #kind: ReadKind<Call>;
  #calls: Call[] = [];
  #size = 0;

  constructor(kind: ReadKind<Call>) {
    this.#kind = kind;
  }

  add(call: Call, size: number): void {
    if (this.#calls.length === 0) realTime.queueMicrotask(() => this.#flush());
    this.#calls.push(call);
    this.#size += size;
    if (this.#calls.length >= this.#kind.callsMax || this.#size >= this.#kind.sizeMax) this.#flush();
  }

  #flush(): void {
    const calls = this.#calls;
    this.#calls = [];
    this.#size = 0;
    this.#kind.send(calls);
  }
}

/** Sends one request for several calls, and settles each call. */
export interface ReadRequest<Call, Result> {
  /** Sends the calls, and resolves to their results in order. A long answer may end early, but has at least one result. */
  ask(calls: readonly Call[], signal: AbortSignal | undefined): Promise<readonly Result[]>;
  settle(call: Call, result: Result): void;
  /** Returns true if it has sent the calls of a failed request in another way. */
  recover?(calls: readonly Call[], error: unknown): boolean;
}

type OpenCall = Pick<SharedCall<never>, 'signal' | 'isOver' | 'reject' | 'leaveSignal'>;

/**
 * Sends the calls in one request, and settles each with its result. If the answer ends early, sends the remaining calls in a further request. Never
 * rejects.
 */
export async function readTogether<Call extends OpenCall, Result>(
  all: readonly Call[],
  request: ReadRequest<Call, Result>,
): Promise<void> {
  const calls = all.filter(({ isOver }) => !isOver);
  if (calls.length === 0) return;
  if (calls.length === 1) calls[0]?.leaveSignal();
  try {
    const results = await requestFor(calls, (signal) => request.ask(calls, signal));
    for (const [at, call] of calls.slice(0, results.length).entries()) request.settle(call, results[at] as Result);
    if (results.length < calls.length) void readTogether(calls.slice(results.length), request);
  } catch (error) {
    if (request.recover?.(calls, error) === true) return;
    for (const [at, call] of calls.entries()) call.reject(at === 0 ? error : copyOf(error));
  }
}

/** Copies an error, so that each caller can modify its own. */
function copyOf(error: unknown): unknown {
  if (!isError(error)) return error;
  const copy = Object.setPrototypeOf(new Error(error.message), Object.getPrototypeOf(error)) as Error;
  return Object.assign(Object.defineProperties(copy, Object.getOwnPropertyDescriptors(error)), { stack: error.stack });
}
