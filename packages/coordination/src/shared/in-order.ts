import { AbortedError } from '@paxakos/core/contracts';
import { unlessAborted } from '@paxakos/core/plugin-kit';

export interface InOrder {
  /** Calls `pass` with a value as soon as that and the values of all earlier calls have settled: at once if none is a promise. */
  <Value, Result>(
    value: Value | Promise<Value>,
    signal: AbortSignal | undefined,
    pass: (value: Value) => Promise<Result>,
  ): Promise<Result>;
  /** Returns true if no call waits. */
  isIdle(): boolean;
}

/** Returns a queue that keeps appends in their order while some of them wait for a check. */
export function inOrder(): InOrder {
  let last: Promise<unknown> | undefined;
  const queue: InOrder = (value, signal, pass) => {
    if (last === undefined && !(value instanceof Promise)) return pass(value);
    const aborted = (reason: unknown): Error => new AbortedError('none', reason);
    const checked = unlessAborted(Promise.resolve(value), signal, aborted);
    const turn = Promise.allSettled([last, checked]).then(() => checked);
    const ready = unlessAborted(turn, signal, aborted);
    const result = ready.then(pass);
    const passed: Promise<void> = Promise.allSettled([turn, ready]).then(() => {
      if (last === passed) last = undefined;
    });
    last = passed;
    return result;
  };
  queue.isIdle = () => last === undefined;
  return queue;
}

/** `Promise.then` for a result that is usually at hand. */
export function andThen<Value, Result>(
  make: () => Value | Promise<Value>,
  use: (value: Value) => Result | Promise<Result>,
  recover?: (error: unknown) => Result | Promise<Result>,
): Result | Promise<Result> {
  let value: Value | Promise<Value>;
  try {
    value = make();
  } catch (error) {
    if (recover === undefined) throw error;
    return recover(error);
  }
  return value instanceof Promise ? value.then(use, recover) : use(value);
}
