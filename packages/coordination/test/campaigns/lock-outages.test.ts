// Goal: the locks and elections of members and clients tell the truth while no majority answers. Method: cut two of three members off.

import { NoQuorumError } from '@paxakos/core';
import test from 'ava';
import { LeaseTimeoutError } from '../../src/index.ts';
import { type ClientCluster, durationMs } from '../client-cluster.ts';
import { aborted, kinds, lockUser } from '../lock-user.ts';

function loseMajority({ network }: ClientCluster): void {
  for (const id of ['b', 'c']) network.cut(id);
}

const noQuorum = (): Error =>
  new NoQuorumError('unknown', { abstentions: [], rejections: [], discards: [], communicationErrors: [] });

for (const kind of kinds) {
  test(`${kind}: a job whose write fails in an outage is reported, and runs again afterwards`, async (t) => {
    const { cluster, elections, maps, troubles, sleep, stop } = await lockUser(kind);
    const tokens: number[] = [];
    const run = elections.run('cron', async ({ token }) => {
      tokens.push(token);
      for (;;) await maps.config.set('last', token).then(() => sleep(500));
    });
    await cluster.clock.pass(1_000);
    loseMajority(cluster);
    await cluster.clock.until(() => troubles.length === 2);
    t.like(troubles, [{ type: 'lost' }, { type: 'warning' }]);
    t.regex(troubles[1]?.reason ?? '', /election "cron".*NoQuorumError.*candidate/);
    cluster.network.heal();
    await cluster.clock.until(() => tokens.length === 2);
    await cluster.clock.run(Promise.all([stop(), run]));
    t.is(troubles.length, 2);
  });

  for (const [what, error, outageMs] of [
    ['just before its term expires', () => new Error('no route'), 2 * durationMs],
    ['for lack of a majority that returns within its term', noQuorum, 2_500],
  ] as const)
    test(`${kind}: a job that fails ${what} remains a candidate`, async (t) => {
      const { cluster, elections, troubles } = await lockUser(kind);
      let terms = 0;
      const run = elections.run('cron', () => {
        terms += 1;
        if (terms > 1) return;
        loseMajority(cluster);
        cluster.clock.view().after(outageMs, () => cluster.network.heal());
        throw error();
      });
      await cluster.clock.run(run);
      t.is(terms, 2);
      t.like(troubles.at(-1), { type: 'warning' });
    });

  test(`${kind}: run rejects with the error of a job whose term a slow majority confirms`, async (t) => {
    const { cluster, elections, troubles } = await lockUser(kind);
    cluster.network.setAll({ delayMs: 300 });
    for (const error of [new Error('a bug'), noQuorum()])
      t.is(await cluster.clock.failure(elections.run('cron', () => Promise.reject(error))), error);
    t.deepEqual(troubles, []);
  });

  test(`${kind}: a timeout tells a held lock from a missing majority`, async (t) => {
    const { cluster, locks } = await lockUser(kind);
    const { clock } = cluster;
    const failure = async (name: string, waitMs: number, tookMs: number): Promise<LeaseTimeoutError> => {
      const from = clock.now;
      const error = await clock.failure(locks.using(name, () => t.fail(), { waitMs }));
      t.true(error instanceof LeaseTimeoutError);
      t.is(clock.now - from, tookMs);
      return error as LeaseTimeoutError;
    };
    await clock.run(cluster.node('b').locks.take('taken'));
    for (const waitMs of [0, 500]) {
      const error = await failure('taken', waitMs, waitMs);
      t.like(error, { reason: 'held', cause: undefined });
      t.regex(error.message, /"taken".*held/);
    }
    // This call has its place in line before the outage begins.
    clock.view().after(100, () => loseMajority(cluster));
    const errors = [
      await failure('taken', 4_000, 4_000),
      await failure('free', 0, 1_800),
      await failure('free', 300, 300),
    ];
    for (const error of errors) {
      t.like(error, { code: 'PAXAKOS_LEASE_TIMEOUT', reason: 'noMajority', cause: { code: 'PAXAKOS_NO_QUORUM' } });
      t.regex(error.message, /no majority/);
      t.notRegex(error.message, /held/);
    }
  });

  test(`${kind}: waitMs 0 takes a free lock on a slow network`, async (t) => {
    const { cluster, locks } = await lockUser(kind);
    cluster.network.setAll({ delayMs: 300 });
    t.is(await cluster.clock.run(locks.using('free', () => 'done', { waitMs: 0 })), 'done');
  });

  test(`${kind}: waitMs 0 takes a free lock while the leader is replaced, however long that takes`, async (t) => {
    const { cluster, locks } = await lockUser(kind);
    const { clock, network } = cluster;
    await clock.pass(2_000);
    network.setAll({ delayMs: kind === 'member' ? 300 : 150 });
    cluster.kill('a');
    const from = clock.now;
    const other = kind === 'member' ? cluster.node('b').locks : locks;
    t.true((await clock.run(other.using('free', () => clock.now, { waitMs: 0 }))) > from + 1_800);
  });

  test(`${kind}: a signal ends each call that waits in an outage`, async (t) => {
    const { cluster, locks, elections } = await lockUser(kind);
    const { clock } = cluster;
    const lock = await clock.run(locks.take('held'));
    loseMajority(cluster);
    const ending = new AbortController();
    const options = { signal: ending.signal };
    const calls = [
      locks.take('x', options),
      locks.using('x', () => {}, options),
      locks.holdersOf('x', options),
      elections.leaderOf('x', options),
      elections.run('x', () => {}, options),
      lock.release(options),
    ].map((call) => call.catch((error) => error.code));
    await clock.pass(500);
    const from = clock.now;
    ending.abort();
    t.deepEqual(await clock.run(Promise.all(calls)), [...Array(4).fill('PAXAKOS_ABORTED'), undefined, undefined]);
    t.is(clock.now, from);
  });

  test(`${kind}: a lost lock or term is a trouble, but a release, a hand-over and a stop are not`, async (t) => {
    const { cluster, locks, elections, troubles, stop } = await lockUser(kind);
    const { clock } = cluster;
    const withdrawal = new AbortController();
    const runs = [{}, { signal: withdrawal.signal }].map((options, at) =>
      elections.run(`job ${at}`, ({ signal }) => aborted(signal).then(() => signal.throwIfAborted()), options),
    );
    await clock.run(locks.using('short', () => {}));
    await clock.run(locks.take('report\n'));
    withdrawal.abort();
    await clock.pass(100);
    t.deepEqual(troubles, []);
    loseMajority(cluster);
    await clock.pass(durationMs);
    t.like(troubles, [{ type: 'lost', count: 2 }]);
    t.regex(
      troubles[0]?.reason ?? '',
      /the lock "report\\n", the term in the election "job 0": it could not be extended in time.*majority/,
    );
    cluster.network.heal();
    await clock.pass(durationMs);
    await clock.run(locks.take('other'));
    await clock.run(Promise.all([stop(), ...runs]));
    t.is(troubles.length, 1);
  });
}
