// Goal: on members and clients, each call can choose the duration of its lock, and the other locks of the process keep theirs.
import test from 'ava';
import type { Term } from '../src/index.ts';
import type { Lock } from '../src/locks/locks-api.ts';
import { durationMs } from './client-cluster.ts';
import { aborted, kinds, type LockUser, lockUser } from './lock-user.ts';

const long = { durationMs: 30_000 };

/** Resolves to what `take`, `using` and `run` hold for the long duration. */
async function longTerms({ cluster, locks, elections }: LockUser): Promise<readonly Term[]> {
  const terms: Term[] = [await cluster.clock.run(locks.take('taken', long))];
  const hold = (term: Term): Promise<void> => {
    terms.push(term);
    return aborted(term.signal);
  };
  locks.using('used', hold, long).catch(() => {});
  void elections.run('cron', hold, long);
  await cluster.clock.until(() => terms.length === 3);
  return terms;
}

for (const kind of kinds) {
  test(`${kind}: a lock with its own durationMs outlasts an absence that ends the other locks, and then expires`, async (t) => {
    const user = await lockUser(kind);
    const { clock, network } = user.cluster;
    const terms = await longTerms(user);
    const usual = await clock.run(user.locks.take('usual'));
    network.cut(user.id);
    const cutAt = clock.now;
    const other = user.cluster.node('b').locks;
    await clock.run(other.take('usual'));
    await clock.pass(2 * durationMs);
    t.false(usual.isHeld);
    for (const term of terms) t.notThrows(term.check);
    await clock.run(other.take(['taken', 'used', 'election/cron']));
    t.true(clock.now - cutAt >= long.durationMs - 100 && clock.now - cutAt < long.durationMs + 3_000);
    for (const term of terms) t.throws(term.check, { code: 'PAXAKOS_LEASE_LOST' });
  });

  test(`${kind}: a stop hands over the locks of all durations at once`, async (t) => {
    const user = await lockUser(kind);
    const { clock } = user.cluster;
    const [taken] = await longTerms(user);
    const short: Lock = await clock.run(user.locks.take('short', { durationMs: 4_000 }));
    for (const lock of [taken as Lock, short]) lock.signal.onabort = () => void lock.release();
    await clock.run(user.stop());
    t.false(short.isHeld);
    await clock.run(user.cluster.node('b').locks.take(['taken', 'used', 'election/cron', 'short'], { waitMs: 2_500 }));
  });

  test(`${kind}: an invalid durationMs is refused`, async (t) => {
    const { locks, elections } = await lockUser(kind);
    const expected = { code: 'PAXAKOS_INVALID', message: /durationMs/ };
    for (const given of [0, -1, '5', null, Number.NaN, Number.POSITIVE_INFINITY]) {
      const options = { durationMs: given as number };
      await t.throwsAsync(locks.take('x', options), expected);
      await t.throwsAsync(locks.using('x', String, options), expected);
      await t.throwsAsync(elections.run('x', String, options), expected);
    }
  });
}
