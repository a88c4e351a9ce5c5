// Goal: a ticket queue replaces a session only where that is safe, and a slow append holds up no other. Method: appends that only record
// their tickets.

import { SessionExpiredError, type SessionTicket } from '@paxakos/core';
import { TicketIssuer, withEffect } from '@paxakos/core/internal';
import { TestClock } from '@paxakos/testing';
import test from 'ava';
import { TicketQueue } from '../src/ticket-queue.ts';

function newQueue(): TicketQueue {
  let since = 0;
  return new TicketQueue(new TestClock().view(), async () => new TicketIssuer(Math.random, ++since, true));
}

test('H51 TicketQueue: an expired ticket is replaced once, and only if it was certainly unused', async (t) => {
  for (const [effect, expected] of [
    ['none', [1, 2]],
    ['unknown', [1]],
  ] as const) {
    const sessions: number[] = [];
    const append = async ({ since }: SessionTicket): Promise<never> => {
      sessions.push(since);
      throw withEffect(new SessionExpiredError(), effect);
    };
    await t.throwsAsync(newQueue().run(append), { code: 'PAXAKOS_SESSION_EXPIRED' });
    t.deepEqual(sessions, [...expected]);
  }
});

test('H124 TicketQueue: an append that never ends keeps its session, and the later ones get a new one', async (t) => {
  const queue = newQueue();
  void queue.run(() => new Promise(() => {}));
  const sessions = new Set<number>();
  for (let count = 0; count < 3_000; count += 1) sessions.add(await queue.run(async ({ since }) => since));
  t.deepEqual([...sessions], [1, 2]);
});
