// Goal: a stop hands a lock over as soon as its holder has finished, and never while that holder may still work (H26). Method: a member or
// a client stops on a virtual clock, while another member waits for its locks.
import test from 'ava';
import type { Lock } from '../src/locks/locks-api.ts';
import { durationMs } from './client-cluster.ts';
import { aborted, kinds, type LockUser, lockUser } from './lock-user.ts';

type Work = (lock: Pick<Lock, 'signal'>) => Promise<unknown>;

/** Each does some work under the lock `election/NAME`. */
const holders: Record<string, (user: LockUser, name: string, work: Work) => Promise<unknown>> = {
  using: ({ locks }, name, work) => locks.using(`election/${name}`, work).catch(() => {}),
  async take({ locks }, name, work) {
    const lock = await locks.take(`election/${name}`);
    await work(lock);
    await lock.release();
  },
  election: ({ elections }, name, work) => elections.run(name, work),
};

/** Stops the user. Resolves to the milliseconds from the stop until the member b gets each of these locks. */
async function handOverMs({ cluster, stop }: LockUser, names: readonly string[]): Promise<number[]> {
  const { clock } = cluster;
  await clock.pass(100);
  const times = names.map((name) => cluster.node('b').locks.using(`election/${name}`, () => clock.now));
  await clock.pass(100);
  const from = clock.now;
  const stopping = stop();
  const [taken] = await clock.run(Promise.all([Promise.all(times), stopping]));
  return taken.map((time) => time - from);
}

for (const kind of kinds) {
  for (const [call, hold] of Object.entries(holders)) {
    test(`H26 ${kind}: a stop lets the lock of ${call} expire if its holder goes on`, async (t) => {
      const user = await lockUser(kind);
      void hold(user, 'x', () => user.sleep(60_000));
      const [ms = 0] = await handOverMs(user, ['x']);
      t.true(ms >= durationMs && ms < 2_000 + durationMs + 2_000, `${ms} ms`);
    });

    test(`${kind}: a stop hands the lock of ${call} over at once if its holder follows the signal`, async (t) => {
      const user = await lockUser(kind);
      void hold(user, 'x', ({ signal }) => aborted(signal));
      const [ms = Number.NaN] = await handOverMs(user, ['x']);
      t.log(`${ms} ms`);
      t.true(ms < 50, `${ms} ms`);
    });

    test(`H26 ${kind}: a holder of ${call} that goes on delays neither a finished lock nor an awaited one`, async (t) => {
      const user = await lockUser(kind);
      const { clock } = user.cluster;
      user.cluster.network.setAll({ delayMs: 5 });
      const awaited = await clock.run(user.cluster.node('c').locks.take('election/awaited'));
      void hold(user, 'slow', () => user.sleep(60_000));
      void hold(user, 'done', ({ signal }) => aborted(signal).then(() => user.sleep(1_999)));
      void user.locks.take('election/awaited').catch(() => {});
      void user.sleep(2_500).then(() => awaited.release());
      const [slow = 0, done = 0, other = 0] = await handOverMs(user, ['slow', 'done', 'awaited']);
      t.true(slow >= durationMs && done >= 1_999 && done < 2_300 && other < 3_500, `${[slow, done, other].join()} ms`);
    });
  }

  test(`H26 ${kind}: after endSignal, a holder that goes on keeps its lock until it ends, or for durationMs more`, async (t) => {
    const { cluster, locks, sleep } = await lockUser(kind);
    const { clock } = cluster;
    const ending = new AbortController();
    const names = [4_000, 60_000].map((ms) => {
      void locks.using(`${ms}`, () => sleep(ms), { endSignal: ending.signal }).catch(() => {});
      return `${ms}`;
    });
    const from = clock.now;
    await clock.pass(100);
    ending.abort();
    const times = names.map((name) =>
      cluster.node('b').locks.using(name, () => Math.floor((clock.now - from) / 1_000)),
    );
    t.deepEqual(await clock.run(Promise.all(times)), [4, 2 + durationMs / 1_000]);
  });

  test(`H26 ${kind}: after a withdrawal, a term with graceMs 0 lasts until its function has ended`, async (t) => {
    const { cluster, elections, sleep } = await lockUser(kind);
    const { clock } = cluster;
    const withdrawal = new AbortController();
    const from = clock.now;
    void elections.run('x', () => sleep(4_000), { graceMs: 0, signal: withdrawal.signal });
    await clock.pass(100);
    withdrawal.abort();
    const next = cluster.node('b').locks.using('election/x', () => Math.floor((clock.now - from) / 1_000));
    t.is(await clock.run(next), 4);
  });
}
