// Goal: a process never has more open tickets than the cluster can remember outcomes for, and loses none of the appends that wait.
import { SessionExpiredError, type SessionTicket } from '@paxakos/core';
import { TicketIssuer } from '@paxakos/core/internal';
import { TicketQueue } from '@paxakos/requests/internal';
import { flushMicrotasks, seeded, TestClock } from '@paxakos/testing';
import test from 'ava';

/** A queue whose appends end when the test says so. */
class Appends {
  readonly clock = new TestClock();
  readonly tickets: SessionTicket[] = [];
  readonly ends: ((error?: Error) => void)[] = [];
  readonly #random = seeded(1);
  readonly #queue = new TicketQueue(this.clock.view(), async () => new TicketIssuer(this.#random, 0, true));

  /** Begins appends. Resolves to a list that receives the codes and the effects of their errors. */
  async begin(count: number, signal?: AbortSignal): Promise<string[]> {
    const errors: string[] = [];
    const append = (ticket: SessionTicket): Promise<void> =>
      new Promise((resolve, reject) => {
        this.tickets.push(ticket);
        this.ends.push((error) => (error === undefined ? resolve() : reject(error)));
      });
    for (let left = count; left > 0; left -= 1)
      this.#queue.run(append, signal).catch(({ code, effect }) => errors.push(`${String(code)} ${String(effect)}`));
    await flushMicrotasks();
    return errors;
  }

  async end(index: number, error?: Error): Promise<void> {
    this.ends[index]?.(error);
    await flushMicrotasks();
  }
}

test('TicketQueue: opens up to 1,024 tickets, and admits the rest in order as the oldest open ones end', async (t) => {
  const appends = new Appends();
  await appends.begin(1_030);
  t.is(appends.tickets.length, 1_024);
  await appends.end(1);
  t.is(appends.tickets.length, 1_024);
  await appends.end(0);
  t.like(appends.tickets.slice(1_024), [
    { number: 1_025, settled: 2 },
    { number: 1_026, settled: 2 },
  ]);
  t.is(appends.tickets.length, 1_026);
});

test('TicketQueue: refuses an append if it has waited for 30 s, or if 65,536 others are waiting', async (t) => {
  const appends = new Appends();
  const refusal = 'PAXAKOS_OVERLOADED none';
  await appends.begin(1_024);
  const waiting = await appends.begin(65_536);
  t.deepEqual([waiting.length, await appends.begin(1)], [0, [refusal]]);
  await appends.clock.pass(30_000);
  await appends.end(0);
  await appends.begin(1);
  t.is(waiting.length, 65_536);
  t.is(waiting.at(-1), refusal);
  t.is(appends.tickets.at(-1)?.number, 1_025);
});

test('TicketQueue: an aborted append leaves the queue without a ticket', async (t) => {
  const appends = new Appends();
  const abort = new AbortController();
  const errors = await appends.begin(1_025, abort.signal);
  abort.abort();
  await appends.end(0);
  t.deepEqual(errors, ['PAXAKOS_ABORTED none']);
  t.is(appends.tickets.length, 1_024);
});

test('TicketQueue: begins a new session after an idle time, and after a session has expired', async (t) => {
  const appends = new Appends();
  for (const [index, idleMs] of [0, 9_000, 11_000, 0].entries()) {
    await appends.clock.pass(idleMs);
    await appends.begin(1);
    await appends.end(index, index === 2 ? new SessionExpiredError() : undefined);
  }
  t.deepEqual(
    appends.tickets.map(({ number }) => number),
    [1, 2, 1, 1],
  );
});
