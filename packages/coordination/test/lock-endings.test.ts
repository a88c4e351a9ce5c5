// Goal: on members and clients, a lock or a term ends only after its job has.

import test from 'ava';
import type { Term } from '../src/index.ts';
import { aborted, kinds, lockUser } from './lock-user.ts';

for (const kind of kinds) {
  for (const how of ['signal', 'stop'] as const)
    for (const [graceMs, cleanupMs, expectedMs] of [
      [undefined, 1_000, 1_000],
      [500, 400, 400],
      [60_000, 59_000, 59_000],
    ] as const)
      test(`H26 ${kind}: after a ${how}, a job that needs ${cleanupMs} ms to end keeps its term for ${expectedMs} ms`, async (t) => {
        const { cluster, elections, troubles, sleep, stop } = await lockUser(kind);
        const { clock } = cluster;
        const ending = new AbortController();
        let term: Term | undefined;
        const job = async (given: Term): Promise<void> => {
          term = given;
          await aborted(given.signal);
          await sleep(cleanupMs);
        };
        const run = elections.run('cron', job, { signal: ending.signal, ...(graceMs && { graceMs }) });
        await clock.until(() => term !== undefined);
        const next = cluster.node('b').elections.run('cron', () => {});
        await clock.pass(100);
        const from = clock.now;
        const stopping = how === 'stop' ? stop() : ending.abort();
        await clock.pass(1);
        t.throws(() => term?.check(), { code: 'PAXAKOS_LEASE_LOST' });
        await clock.run(next);
        t.true(clock.now - from >= expectedMs && clock.now - from < expectedMs + 300, `${clock.now - from} ms`);
        await clock.run(Promise.all([run, stopping]));
        t.deepEqual(troubles, []);
      });

  test(`${kind}: a stop that waits for one job keeps no other lock from the next caller`, async (t) => {
    const { cluster, locks, elections, sleep, stop } = await lockUser(kind);
    const { clock } = cluster;
    const other = cluster.node('b').locks;
    const first = await clock.run(other.take('awaited'));
    await clock.run(other.take('election/cron'));
    const calls = [
      locks.using('slow', () => sleep(20_000), { graceMs: 30_000 }),
      locks.using('quick', ({ signal }) => aborted(signal), { graceMs: 100 }),
      locks.take('awaited'),
      elections.run('cron', () => {}),
    ].map((call) => call.catch((error) => error.code));
    await clock.pass(100);
    const stopping = stop();
    await clock.pass(200);
    await clock.run(first.release());
    await t.notThrowsAsync(clock.run(other.take(['awaited', 'quick'], { waitMs: 0 })));
    t.like(await clock.failure(other.take('slow', { waitMs: 15_000 })), { reason: 'held' });
    await clock.run(stopping);
    t.deepEqual(await Promise.all([calls[0], calls[2], calls[3]]), [
      'PAXAKOS_LEASE_LOST',
      'PAXAKOS_STOPPED',
      undefined,
    ]);
  });

  test(`${kind}: a function may release its lock early, and may destructure it`, async (t) => {
    const { cluster, locks, elections, sleep } = await lockUser(kind);
    const { clock } = cluster;
    // oxlint-disable-next-line typescript/unbound-method -- the test shows that these methods are bound
    const early = locks.using('x', async ({ check, release }) => {
      check();
      await release();
      t.throws(check, { code: 'PAXAKOS_LEASE_LOST' });
      return cluster.node('b').locks.using('x', () => 'done', { waitMs: 0 });
    });
    t.is(await clock.run(early), 'done');
    await clock.run(elections.run('cron', ({ check }) => check()));
    // oxlint-disable-next-line typescript/unbound-method -- the test shows that these methods are bound
    const late = locks.using('x', async ({ signal, release }) => {
      for (const id of ['b', 'c']) cluster.network.cut(id);
      await aborted(signal);
      await release();
      await sleep(1);
    });
    t.like(await clock.failure(late), { code: 'PAXAKOS_LEASE_LOST', reason: 'lost' });
  });

  test(`H26 ${kind}: an option of the wrong type is refused by name, and takes no lock`, async (t) => {
    const { cluster, locks, elections } = await lockUser(kind);
    const { round } = cluster.node('a');
    const refuses = async (call: () => unknown, text: string): Promise<void> => {
      const error = (await cluster.clock.failure((async () => call())())) as Error & { code: string };
      t.is(error.code, 'PAXAKOS_INVALID');
      t.true(error.message.includes(text), error.message);
    };
    const fn = (): void => t.fail();
    const ofTake = ['waitMs', 'signal', 'shared', 'limit', 'onPlace', 'graceMs', 'endSignal', 'reentrant'];
    for (const value of ['false', '1', null, {}, Number.NaN]) {
      for (const option of ofTake) {
        await refuses(() => locks.take('x', { [option]: value }), `.${option} is`);
        await refuses(() => locks.using('x', fn, { [option]: value }), `.${option} is`);
      }
      for (const option of ['signal', 'graceMs', 'reentrant'])
        await refuses(() => elections.run('x', fn, { [option]: value }), `.${option} is`);
      const options = { signal: value as never };
      await refuses(() => locks.holdersOf('x', options), 'holdersOf.signal is');
      await refuses(() => elections.leaderOf('x', options), 'leaderOf.signal is');
      await refuses(() => elections.watch('x', options), 'watch.signal is');
    }
    await refuses(() => locks.using('x', fn, 5_000 as never), 'using is 5000');
    await refuses(() => locks.holdersOf(['x'] as never), 'holdersOf: name');
    await refuses(() => elections.run('x', fn, { graceMs: 60_001 }), 'from 0 to 60,000');
    t.is(cluster.node('a').round, round);
  });
}
