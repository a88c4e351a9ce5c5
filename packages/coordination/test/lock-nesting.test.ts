// Goal: on members and clients, a call that waits for its own caller is reported, and passes only if it asks to and may.
import test from 'ava';
import type { Lock } from '../src/locks/locks-api.ts';
import { kinds, lockUser } from './lock-user.ts';

const reentrant = { reentrant: true };
const shared = { shared: true };

for (const kind of kinds) {
  test(`${kind}: a call that waits for its own caller is a trouble that names the lock and its holder`, async (t) => {
    const { cluster, id, locks, troubles, sleep } = await lockUser(kind);
    const wait = { waitMs: 100 };
    for (const [names, options, inner] of [
      ['x', {}, () => locks.using('x', () => {}, wait)],
      ['x', {}, () => locks.take(['y', 'x'], wait)],
      [['y', 'x'], {}, () => locks.using('z', () => locks.take('x', { ...wait, ...shared }))],
      ['x', shared, () => new Promise((resolve) => setImmediate(() => resolve(locks.take('x', wait))))],
    ] as const) {
      const before = troubles.length;
      let token = 0;
      const outer = async (lock: Lock): Promise<unknown> => {
        token = lock.token;
        await sleep(10);
        return inner();
      };
      t.like(await cluster.clock.failure(locks.using(names, outer, options)), { reason: 'held' });
      t.like(troubles.slice(before), [{ type: 'deadlock' }]);
      t.regex(troubles.at(-1)?.reason ?? '', new RegExp(`lock "x".* on "${id}" with token ${token}\\..*reentrant`));
    }
    t.is(troubles.length, 4);
  });

  test(`${kind}: a nested shared call is a trouble only if a writer is ahead of it`, async (t) => {
    const { cluster, locks, troubles, sleep } = await lockUser(kind);
    const places: number[] = [];
    const outer = async (): Promise<unknown> => {
      await locks.using('x', () => {}, shared);
      t.deepEqual(troubles, []);
      void cluster.node('b').locks.take('x');
      await sleep(10);
      await locks.using('x', () => {}, { ...shared, ...reentrant });
      return locks.take('x', { ...shared, waitMs: 100, onPlace: (place) => places.push(place) });
    };
    t.like(await cluster.clock.failure(locks.using('x', outer, shared)), { reason: 'held' });
    t.like(troubles, [{ type: 'deadlock' }]);
    t.deepEqual(places, [2]);
  });

  test(`H26 ${kind}: only a call from a function that still holds the lock reenters it`, async (t) => {
    const { cluster, locks, troubles, sleep } = await lockUser(kind);
    const tokenOf = ({ token }: Lock): number => token;
    const calls: Promise<number>[] = [];
    const outer = locks.using('x', async ({ token }) => {
      calls.push(cluster.node('b').locks.using('x', tokenOf, reentrant));
      calls.push(sleep(200).then(() => locks.using('x', tokenOf, reentrant)));
      await sleep(100);
      return token;
    });
    const keeper = locks.using('other', () => sleep(500));
    await cluster.clock.pass(50);
    calls.push(locks.using('x', tokenOf, reentrant), locks.using('x', tokenOf));
    const tokens = await cluster.clock.run(Promise.all([outer, ...calls]));
    t.is(new Set(tokens).size, 5);
    await cluster.clock.run(keeper);
    t.deepEqual(troubles, []);
  });

  test(`H26 ${kind}: a reentrant call gets the same token, and does not release the lock`, async (t) => {
    const { cluster, locks, troubles } = await lockUser(kind);
    const holdersOf = async (name: string): Promise<number[]> =>
      (await locks.holdersOf(name)).map(({ token }) => token);
    const outer = async (lock: Lock): Promise<void> => {
      t.is(await locks.using('x', ({ token }) => token, reentrant), lock.token);
      const inner = await locks.take(['y', 'x'], { ...reentrant, ...shared });
      t.like(inner, { token: lock.token, names: ['y', 'x'], isHeld: true });
      await inner.release();
      t.false(inner.isHeld);
      await locks.using(['x', 'z'], async ({ token }) => t.deepEqual(await holdersOf('z'), [token]), reentrant);
      t.deepEqual([await holdersOf('x'), await holdersOf('z'), lock.isHeld], [[lock.token], [], true]);
    };
    await cluster.clock.run(locks.using(['x', 'y'], outer));
    t.deepEqual(troubles, []);
  });

  test(`H26 ${kind}: a reentrant call neither outlasts its lock nor makes a shared lock exclusive`, async (t) => {
    const { cluster, locks, sleep } = await lockUser(kind);
    const { clock } = cluster;
    const upgrade = locks.using('x', () => locks.using('x', () => t.fail(), reentrant), shared);
    t.like(await clock.failure(upgrade), { code: 'PAXAKOS_INVALID' });
    let inner: Promise<unknown> = Promise.resolve();
    let signal: AbortSignal | undefined;
    const outlast = (lock: Lock): Promise<void> => {
      signal = lock.signal;
      return sleep(100);
    };
    const outer = (): Promise<void> => {
      inner = locks.using('x', outlast, reentrant).catch((error: unknown) => error);
      return sleep(10);
    };
    await clock.run(locks.using('x', outer));
    t.true(signal?.aborted);
    t.like(await clock.run(inner), { code: 'PAXAKOS_LEASE_LOST' });
  });

  test(`${kind}: a job that runs its own election is a trouble, unless both calls are reentrant`, async (t) => {
    const { cluster, elections, troubles, sleep } = await lockUser(kind);
    const tokens: number[] = [];
    const note = ({ token }: { token: number }): number => tokens.push(token);
    const nested = elections.run(
      'cron',
      (term) => note(term) === 1 && elections.run('cron', note, reentrant),
      reentrant,
    );
    await cluster.clock.run(nested);
    t.deepEqual([tokens.length, new Set(tokens).size, troubles], [2, 1, []]);
    const ending = new AbortController();
    void sleep(100).then(() => ending.abort());
    await cluster.clock.run(elections.run('cron', () => elections.run('cron', note, { signal: ending.signal })));
    t.like(troubles, [{ type: 'deadlock' }]);
    t.regex(troubles[0]?.reason ?? '', /election "cron"/);
  });
}
