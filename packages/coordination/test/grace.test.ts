// Goal: during its grace, a job can use the whole API, others cannot begin new work, and the stop stays bounded. Method: three members and
// a client on a virtual clock.
import test from 'ava';
import type { Term } from '../src/index.ts';
import type { Lock } from '../src/locks/locks-api.ts';
import { durationMs } from './client-cluster.ts';
import { aborted, kinds, type LockUser, lockUser } from './lock-user.ts';

type Job = (term: Term) => unknown;
const codeOf = (call: Promise<unknown>): Promise<unknown> => call.catch((error) => error.code);

for (const kind of kinds)
  test(`onGraceEnd on a ${kind}: the holder has 2 s for a last write, and its lock then expires`, async (t) => {
    const { cluster, locks } = await lockUser(kind);
    const [ending, ended] = [new AbortController(), [] as number[]];
    const onGraceEnd = ({ token }: { readonly token: number }) => void ended.push(token);
    const { token } = await cluster.clock.run(
      locks.take('job', { graceMs: 500, endSignal: ending.signal, onGraceEnd }),
    );
    const holders = async () => (await cluster.clock.run(locks.holdersOf('job'))).length;
    ending.abort();
    await cluster.clock.pass(2_300 + durationMs);
    t.deepEqual([ended, await holders()], [[token], 1]);
    await cluster.clock.pass(400);
    t.is(await holders(), 0);
  });

function releasedOnAbort(lock: Lock): Lock {
  lock.signal.onabort = () => void lock.release();
  return lock;
}

const longCalls = {
  using: ({ locks }: LockUser, job: Job) => locks.using('job', job, { graceMs: 30_000 }),
  run: ({ elections }: LockUser, job: Job) => elections.run('job', job, { graceMs: 30_000 }),
};
const allCalls = {
  ...longCalls,
  'run with the default grace': ({ elections }: LockUser, job: Job) => elections.run('job', job),
  async take({ locks }: LockUser, job: Job) {
    await using lock = await locks.take('job', { graceMs: 30_000 });
    await job(lock);
  },
};

/** Stops the process, and resolves to the time that this has taken. */
async function timeOfStop({ cluster: { clock }, stop }: LockUser): Promise<number> {
  const from = clock.now;
  await clock.run(stop());
  return clock.now - from;
}

async function firstOf<Item>(items: AsyncIterable<Item>): Promise<Item | undefined> {
  for await (const item of items) return item;
  return undefined;
}

for (const kind of kinds) {
  for (const [name, call] of Object.entries(allCalls))
    test(`grace on a ${kind}: the job of ${name} uses locks, maps, presence and watches`, async (t) => {
      const user = await lockUser(kind);
      const { cluster, elections, locks, maps, presence } = user;
      const entry = await cluster.clock.run(presence.join('api', 1));
      await cluster.clock.run(cluster.node('b').locks.take('stuck'));
      let results: unknown;
      const work = async (): Promise<unknown> => [
        await locks.using('a', () => locks.using(['a', 'b'], ({ isHeld }) => isHeld, { reentrant: true })),
        (await locks.take('c', { waitMs: 0 }).then(releasedOnAbort)).isHeld,
        (await locks.revoke('stuck')).length,
        (await firstOf(locks.watch('c')))?.holders.length,
        (await firstOf(elections.watch('none'))) ?? (await maps.config.set('k', 1).then(() => 'set')),
        (await firstOf(maps.config.watch('k')))?.value,
        await entry.update(2),
        await (await presence.join('late', 1)).update(2),
        (await firstOf(presence.watch('late')))?.[0]?.value,
      ];
      const job: Job = async ({ signal }) => {
        await aborted(signal);
        results = await codeOf(work());
      };
      const called = codeOf(call(user, job));
      await cluster.clock.pass(100);
      t.true((await timeOfStop(user)) < 2_000);
      await called;
      t.deepEqual(results, [true, true, 1, 1, 'set', 1, undefined, undefined, 2]);
      await cluster.clock.run(cluster.node('b').locks.take('c', { waitMs: 1_000 }));
      t.deepEqual(await cluster.clock.run(cluster.node('b').presence.list('late')), []);
      t.deepEqual(user.troubles, []);
    });

  for (const [name, call] of Object.entries(longCalls))
    test(`grace on a ${kind}: a lock, a term and a watch that the job of ${name} has begun outlast the stop`, async (t) => {
      const user = await lockUser(kind);
      const { cluster, elections, locks, maps, sleep } = user;
      const other = await cluster.clock.run(cluster.node('b').locks.take('awaited'));
      let results: unknown;
      const job: Job = async () => {
        let hasLed = false;
        results = await Promise.all([
          codeOf(locks.using('held', () => sleep(10_000).then(() => 'held'))),
          codeOf(locks.using('awaited', () => 'awaited')),
          firstOf(maps.config.watch('k')).then((change) => change?.value),
          sleep(1_000).then(() => elections.run('inner', () => (hasLed = true)).then(() => hasLed)),
        ]);
      };
      void codeOf(call(user, job));
      await cluster.clock.pass(100);
      const stopping = user.stop();
      await cluster.clock.pass(5_000);
      t.is(await codeOf(locks.take('outside')), 'PAXAKOS_STOPPED');
      await cluster.clock.run(Promise.all([other.release(), cluster.node('b').maps.config.set('k', 'seen'), stopping]));
      t.deepEqual(results, ['held', 'awaited', 'seen', true]);
    });

  test(`grace on a ${kind}: nothing that a job does prolongs the stop, and an inner lock gets its own grace`, async (t) => {
    const user = await lockUser(kind);
    const { cluster, locks } = user;
    await cluster.clock.run(cluster.node('b').locks.take('never'));
    const never = (): Promise<never> => new Promise(() => {});
    let [abortedAt, waiting] = [0, Promise.resolve<unknown>(undefined)];
    const job: Job = async ({ signal }) => {
      void locks.using('inner', (inner) =>
        aborted(inner.signal)
          .then(() => (abortedAt = cluster.clock.now))
          .then(never),
      );
      await aborted(signal);
      waiting = codeOf(locks.take('never'));
      await locks.using('late', never, { graceMs: 60_000 });
    };
    void locks.using('job', job, { graceMs: 5_000 });
    await cluster.clock.pass(100);
    const from = cluster.clock.now;
    const ms = await timeOfStop(user);
    t.true(ms >= 5_000 && ms < 5_300, `${ms} ms`);
    t.is(Math.round((abortedAt - from) / 100), 30);
    t.is(await waiting, 'PAXAKOS_STOPPED');
    await cluster.clock.run(cluster.node('b').locks.take(['job', 'inner', 'late'], { waitMs: durationMs + 2_000 }));
  });

  test(`H26 grace on a ${kind}: a function that a job has not awaited keeps its lock until it has ended`, async (t) => {
    const user = await lockUser(kind);
    const { cluster, locks, sleep } = user;
    const late: Job = ({ signal }) => aborted(signal).then(() => sleep(1_000));
    const job: Job = async ({ signal }) => {
      await aborted(signal);
      void codeOf(locks.using('late', late));
      await sleep(500);
    };
    void codeOf(longCalls.using(user, job));
    await cluster.clock.pass(100);
    const ms = await timeOfStop(user);
    t.true(ms >= 1_500 && ms < 1_800, `${ms} ms`);
  });
}

test('grace on a client: the job takes a lock although its member has died', async (t) => {
  const user = await lockUser('client');
  let token: unknown;
  const job: Job = async ({ signal }) => {
    await aborted(signal);
    user.cluster.kill('a');
    token = await codeOf(user.locks.using('inner', (lock) => lock.token));
  };
  void codeOf(longCalls.using(user, job));
  await user.cluster.clock.pass(100);
  await timeOfStop(user);
  t.is(typeof token, 'number');
});
