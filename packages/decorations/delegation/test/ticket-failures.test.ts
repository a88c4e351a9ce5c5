// Goal: calls with one ticket count as one append, and the count takes bounded memory.
import { LostError, type RoutedAppend } from '@paxakos/core';
import test from 'ava';
import { TicketFailures } from '../src/ticket-failures.ts';

const callOf = (number: number, attempts = 0) =>
  ({ attempts, options: { session: { session: 's', number } } }) as RoutedAppend;
const lastError = new LostError('none', undefined);

test('TicketFailures: counts the failures of earlier calls with the same ticket, until one succeeds', (t) => {
  const failures = new TicketFailures();
  failures.note(callOf(1), lastError);
  failures.note(callOf(1), lastError);
  t.deepEqual(failures.of(callOf(1)), { attempts: 2, lastError });
  t.deepEqual([failures.of(callOf(2)), failures.of(callOf(1, 2))], [undefined, undefined]);
  failures.note(callOf(1), undefined);
  t.is(failures.of(callOf(1)), undefined);
});

test('TicketFailures: keeps the failures of the last 4,096 appends', (t) => {
  const failures = new TicketFailures();
  for (let number = 0; number <= 4_096; number += 1) failures.note(callOf(number), lastError);
  t.deepEqual([failures.of(callOf(0)), failures.of(callOf(1))?.attempts], [undefined, 1]);
});
