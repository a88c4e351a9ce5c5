// Goal: the gate holds a backlog back also in a slow start, and lets no ticket expire. Method: count the attempts that pass it.
import type { Route, RoutedAppend } from '@paxakos/core/contracts';
import { TestClock } from '@paxakos/testing';
import test from 'ava';
import { AttemptWindow } from '../src/attempt-window.ts';
import { BulkGate } from '../src/bulk-gate.ts';

function gated() {
  const window = new AttemptWindow(new TestClock().view(), () => 1_000);
  const passed: number[] = [];
  const route: Route = {
    begin({ order }) {
      passed.push(order);
      if (window.enter() === undefined) window.wait({ order, bytes: 0, onAdmit() {}, onStall() {}, fail() {} });
      return { cancel() {}, drop() {} };
    },
  };
  const limits = { delegatedBytesMax: 1, queuedBytesMax: 2 ** 26, openBytesMax: 2 ** 25 };
  const gate = new BulkGate(route, limits, { inFlight: 0, window });
  const append = (order: number, length: number, session?: string, type = 'add'): void => {
    const [payload, ticket] = [new Uint8Array(length), session && { session }];
    const fields = { order, attempts: 0, leadership: 'acquire', entry: { bytes: payload }, payload, ticket };
    gate.begin({ ...fields, value: { type } } as unknown as RoutedAppend, {} as never);
  };
  return { append, passed, window };
}

test('H113: a crowd waits at the gate also after a change of leader', (t) => {
  const { append, passed, window } = gated();
  window.leave(window.enter() as number, 'interrupted');
  for (let order = 0; order < 10_000; order += 1) append(order, 30);
  t.is(passed.length, 8_192);
});

test('H113: a large entry of locks overtakes a crowd', (t) => {
  const { append, passed } = gated();
  for (let order = 0; order < 10_000; order += 1) append(order, 30);
  append(10_000, 6_000, undefined, 'lease/batch');
  t.deepEqual(passed.slice(-2), [8_191, 10_000]);
});

test('H113: each small entry that waits counts with 1 KiB towards the limit of a leader', (t) => {
  const { append } = gated();
  const accepted = 8_192 + 2 ** 26 / 1_024;
  for (let order = 0; order < accepted; order += 1) append(order, 30);
  t.throws(() => append(accepted, 30), { code: 'PAXAKOS_OVERLOADED' });
});

test('H52: a waiting append goes on before its ticket could expire, and takes only the oldest other one along', (t) => {
  const { append, passed } = gated();
  for (let order = 0; order < 6; order += 1) append(order, 2 ** 21);
  append(6, 5_000, 'one');
  append(7, 5_000, 'other');
  append(5 + 8_192, 30, 'one');
  t.deepEqual(passed, [0, 1, 2, 3]);
  append(7 + 8_192, 30, 'one');
  t.deepEqual(passed, [0, 1, 2, 3, 4, 6]);
});

test('gate: a leader accepts as much as core would propose and queue', (t) => {
  const { append } = gated();
  for (let order = 0; order < 95; order += 1) append(order, 2 ** 20);
  t.throws(() => append(95, 2 ** 20), { code: 'PAXAKOS_OVERLOADED' });
});
