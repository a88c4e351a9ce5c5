// Goal: any number of functions can wait for the same signal, with a single listener. Method: count the listeners, and abort the
// signal.
import { getEventListeners } from 'node:events';
import test from 'ava';
import { whenAborted } from '../../src/plugin-kit/index.ts';

const listenersOf = (signal: AbortSignal): number => getEventListeners(signal, 'abort').length;

test('whenAborted: calls each function once, in order, except those that were removed', (t) => {
  const controller = new AbortController();
  const called: number[] = [];
  const first = (): void => void called.push(1);
  const removals = [
    whenAborted(controller.signal, first),
    whenAborted(controller.signal, first),
    whenAborted(controller.signal, () => called.push(2)),
    whenAborted(controller.signal, () => removals[4]?.()),
    whenAborted(controller.signal, () => called.push(4)),
    whenAborted(controller.signal, () => called.push(5)),
  ];
  removals[0]?.();
  removals[0]?.();
  t.is(listenersOf(controller.signal), 1);
  controller.abort();
  t.deepEqual(called, [1, 2, 5]);
  t.is(listenersOf(controller.signal), 0);
});

test('whenAborted: removes its listener when no function is waiting, and adds it back for the next function', (t) => {
  const { signal } = new AbortController();
  for (let count = 0; count < 3; count += 1) {
    const remove = whenAborted(signal, () => t.fail());
    t.is(listenersOf(signal), 1);
    remove();
    t.is(listenersOf(signal), 0);
  }
});

test('whenAborted: does nothing without a signal, or if the signal is already aborted', (t) => {
  const signal = AbortSignal.abort();
  whenAborted(undefined, () => t.fail())();
  whenAborted(signal, () => t.fail())();
  t.is(listenersOf(signal), 0);
});

test('whenAborted: if a function throws, the other functions are still called', (t) => {
  // Use an imitation of a signal. A real signal reports the error of a listener as an uncaught exception, which would end the
  // test.
  let abort = (): void => {};
  const signal = {
    aborted: false,
    addEventListener: (_type: string, listener: () => void) => {
      abort = listener;
    },
  } as unknown as AbortSignal;
  const called: number[] = [];
  whenAborted(signal, () => {
    throw new Error('broken');
  });
  whenAborted(signal, () => called.push(1));
  t.throws(abort, { message: 'broken' });
  t.deepEqual(called, [1]);
});
