// Goal: each usual use of a watched signal is noticed, and works as with any signal. Method: the calls of the platform.
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import test from 'ava';
import { isAborted, wasUsed, watchSignal } from '../src/runs/watch-signal.ts';

const abortOf = (signal: AbortSignal): Promise<unknown> => once(signal, 'abort');
const uses: Record<string, (signal: AbortSignal) => unknown> = {
  aborted: (signal) => signal.aborted,
  throwIfAborted: (signal) => signal.throwIfAborted(),
  listener: abortOf,
  onabort: (signal) => new Promise((onabort) => Object.assign(signal, { onabort })),
  any: (signal) => abortOf(AbortSignal.any([signal])),
  sleep: (signal) => sleep(3_600_000, null, { signal }).catch(String),
  Request: (signal) => new Request('http://127.0.0.1/', { signal }),
};

for (const [name, use] of Object.entries(uses))
  test(`watchSignal: notices the use by ${name}`, async (t) => {
    const controller = new AbortController();
    watchSignal(controller.signal);
    const result = use(controller.signal);
    controller.abort();
    await result;
    t.true(wasUsed(controller.signal));
  });

test('watchSignal: notices the use by any after the abort', (t) => {
  const controller = new AbortController();
  watchSignal(controller.signal);
  controller.abort();
  t.deepEqual([AbortSignal.any([controller.signal]).aborted, wasUsed(controller.signal)], [true, true]);
});

test('watchSignal: an abort is no use, and the signal passes the checks of libraries', (t) => {
  const controller = new AbortController();
  const { signal } = controller;
  watchSignal(signal);
  t.false(isAborted(signal));
  controller.abort(undefined);
  t.deepEqual([isAborted(signal), wasUsed(signal), signal.aborted], [true, false, true]);
  t.throws(() => signal.throwIfAborted(), { any: true, is: signal.reason });
  // node-fetch 2 compares this name.
  t.deepEqual([signal instanceof AbortSignal, Object.getPrototypeOf(signal).constructor.name], [true, 'AbortSignal']);
});

test('watchSignal: a signal whose reason starts as null, as in happy-dom 16, is not aborted', (t) => {
  const signal = Object.assign(new (class extends EventTarget {})(), { aborted: false, reason: null }) as AbortSignal;
  watchSignal(signal);
  t.false(isAborted(signal));
});

test('watchSignal: a signal that refuses another prototype works, and counts as unused', (t) => {
  const { signal } = new AbortController();
  watchSignal(Object.preventExtensions(signal));
  t.deepEqual([signal.aborted, wasUsed(signal)], [false, false]);
});

const mark = Symbol('a private field that the platform adds later');

for (const [change, timeout] of Object.entries({ 'no marks': undefined, 'another mark': () => ({ [mark]: true }) }))
  test.serial(`watchSignal: a signal works if those of timeouts have ${change}`, (t) => {
    const real: unknown = Reflect.get(AbortSignal, 'timeout');
    Object.assign(AbortSignal, { timeout });
    t.teardown(() => void Object.assign(AbortSignal, { timeout: real }));
    const controller = new AbortController();
    // The marks are discovered once for each prototype.
    const signal = Object.setPrototypeOf(controller.signal, Object.create(AbortSignal.prototype));
    watchSignal(signal);
    signal[mark] = 1;
    const derived = AbortSignal.any([signal]);
    controller.abort('why');
    t.deepEqual([signal[mark], derived.reason], [1, 'why']);
  });
