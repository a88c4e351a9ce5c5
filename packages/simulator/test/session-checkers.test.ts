// Goal: the checkers accept a copy of an entry whose ticket was used, and detect each way of mishandling it. Method: scripted
// observations, and the model of sessions on its own.

import type { Entry, SessionTicket } from '@paxakos/core/contracts';
import { writeTicket } from '@paxakos/core/internal';
import { ByteWriter } from '@paxakos/core/plugin-kit';
import test from 'ava';
import { SessionModel, sessionLimits } from '../src/observe/session-model.ts';
import { entryOf, ledByA, numberOf, type ScriptedCluster } from './scripted-cluster.ts';

const n1 = numberOf(1, 'a');

function ticketOf(session: number, number: number, more: Partial<SessionTicket> = {}): SessionTicket {
  return { session: `${session}`.padStart(32, '0'), since: 0, number, settled: 0, keepsOutcome: true, ...more };
}

/** Commits the entry `x` with a ticket. */
function commitX(cluster: ScriptedCluster, round: number, ticket: SessionTicket): void {
  const writer = new ByteWriter();
  writeTicket(writer, ticket);
  const { id, bytes } = entryOf('x');
  const head = [1, 4, id.length, 0, ...id];
  const ticketed = Uint8Array.of(...head, writer.view().length, ...writer.view(), ...bytes.subarray(head.length));
  const entry: Entry = { kind: 'application', id, bytes: ticketed };
  cluster.propose(n1, round, entry);
  for (const voter of ['a', 'b']) cluster.accept(voter, n1, round, entry);
  cluster.commit('a', n1, round);
}

/** Returns a cluster whose log has `x` in rounds 1 and 2. The first copy is applied. */
function withCopy(second: SessionTicket = ticketOf(1, 1)) {
  const cluster = ledByA();
  const x = cluster.invoke('x');
  commitX(cluster, 1, ticketOf(1, 1));
  cluster.apply('a', 1, x, 1);
  commitX(cluster, 2, second);
  return { cluster, x };
}

test('checkers: accept a node that skips the copy of an entry', (t) => {
  const { cluster, x } = withCopy();
  cluster.settle(x, { kind: 'committed', round: 1 });
  cluster.settle(x, { kind: 'applied', round: 1, outcome: 1 });
  cluster.place(3, 'y', 2);
  cluster.end();
  t.deepEqual(cluster.violations, []);
});

test('order of application: detects a node that applies the copy of an entry (H51)', (t) => {
  const { cluster, x } = withCopy();
  cluster.apply('a', 2, x, 2);
  t.true(cluster.failedCheckers.includes('order of application'));
});

test('integrity: detects an entry that is committed under two tickets (H54)', (t) => {
  t.deepEqual(withCopy(ticketOf(1, 2)).cluster.failedCheckers, ['integrity']);
});

test('durability: detects an append that reports the round of a copy', (t) => {
  const { cluster, x } = withCopy();
  cluster.settle(x, { kind: 'committed', round: 2 });
  t.deepEqual(cluster.failedCheckers, ['durability']);
});

test('honesty: detects an expired session that the log does not confirm', (t) => {
  const { cluster, x } = withCopy();
  cluster.settle(x, { kind: 'failed', code: 'PAXAKOS_SESSION_EXPIRED', effect: 'unknown', isFinal: true });
  t.deepEqual(cluster.failedCheckers, ['honesty']);
});

test('honesty: accepts a failure without effect until every append with the ticket has failed in that way', (t) => {
  const { cluster, x } = withCopy();
  const failure = { kind: 'failed', code: 'PAXAKOS_LOST', effect: 'none', isFinal: true } as const;
  cluster.invoke('x');
  cluster.settle(x, failure);
  t.deepEqual(cluster.failedCheckers, []);
  cluster.settle(x, failure);
  t.deepEqual(cluster.failedCheckers, ['honesty']);
});

test('SessionModel: expires the session that appended longest ago, and refuses it from then on', (t) => {
  const model = new SessionModel();
  for (let session = 1; session <= sessionLimits.sessions; session += 1) model.take(ticketOf(session, 1), 1);
  t.is(model.take(ticketOf(1, 2), 2), undefined);
  t.is(model.take(ticketOf(0, 1, { since: 2 }), 3), undefined);
  t.is(model.take(ticketOf(2, 1), 4), 'an expired session');
  t.is(model.take(ticketOf(1, 1), 5), 'a repeated ticket');
});

test('SessionModel: refuses acknowledged tickets, and the oldest ticket of a full session', (t) => {
  const model = new SessionModel();
  for (let number = 1; number <= sessionLimits.ticketsOfSession + 1; number += 1) model.take(ticketOf(1, number), 1);
  t.is(model.take(ticketOf(1, 1), 2), 'a forgotten ticket');
  t.is(model.take(ticketOf(1, 2), 3), 'a repeated ticket');
  t.is(model.take(ticketOf(1, 20_000, { settled: 2 }), 4), undefined);
  t.is(model.take(ticketOf(1, 2), 5), 'an acknowledged ticket');
});
