// Goal: a lock operation costs at most 1.5 times as much beside 10,000 unrelated locks, waiters or watches as beside 100. Method: count
// the steps of all members and of the client, including the queries that follow the operation.

import { casesOf, stepCounter } from '@paxakos/testing';
import test from 'ava';
import type { Lock } from '../../src/locks/locks-api.ts';
import { collect, entryTypesAt } from '../client-cluster.ts';
import { kinds, type LockUser, lockUser } from '../lock-user.ts';

const countSteps = stepCounter([
  '/packages/decorations/leaser/',
  '/packages/coordination/build/src/',
  '/packages/link/dist/',
]);
const many = <Item>(count: number, make: (at: number) => Item): Item[] =>
  Array.from({ length: count }, (_, at) => make(at));
const onPlace = (): void => {};

/** Each function creates the unrelated things, and returns the operation. */
const cases: Record<string, (user: LockUser, count: number) => Promise<() => Promise<unknown>>> = {
  'a free lock beside held locks': async ({ locks }, count) => {
    await Promise.all(many(count, (at) => locks.take(`other ${at}`)));
    return () => locks.using('x', () => {});
  },
  'a list with a prefix and a revocation beside held locks': async ({ locks }, count) => {
    await Promise.all(many(count, (at) => locks.take(`other ${at}`)));
    await locks.list({ limit: 1 });
    return async () => {
      await locks.take('x');
      await locks.list({ prefix: 'x' });
      await locks.revoke('x');
    };
  },
  'a free lock beside waiters with onPlace': async ({ locks }, count) => {
    await locks.take('other');
    void many(count, () => locks.take('other', { onPlace }));
    return () => locks.using('x', () => {});
  },
  'a wait with onPlace behind waiters with onPlace': async ({ locks }, count) => {
    await locks.take('x');
    void many(count, () => locks.take('x', { onPlace }));
    return () => {
      const ending = new AbortController();
      const onPlace = (place: number): void => void (place === count + 1 && ending.abort());
      return locks.take('x', { onPlace, signal: ending.signal }).catch(() => {});
    };
  },
  'a hand-over ahead of waiters, of which the last has onPlace': async ({ locks }, count) => {
    let held: Lock = await locks.take('x');
    const waiting = many(count, () => locks.take('x')).reverse();
    void locks.take('x', { onPlace });
    return async () => {
      await held.release();
      held = await (waiting.pop() as Promise<Lock>);
    };
  },
  'a free lock beside watches of elections': async ({ cluster, locks }, count) => {
    many(count, (at) => collect(cluster.node('a').elections.watch(`other ${at}`)));
    return () => locks.using('x', () => {});
  },
};

const ofCi = {
  member: ['a hand-over ahead of waiters, of which the last has onPlace'],
  client: ['a free lock beside held locks'],
};

for (const kind of kinds) {
  for (const [what, prepare] of casesOf(cases, ...ofCi[kind]))
    test.serial(`${kind}: the cost of ${what} does not grow with their number`, async (t) => {
      const stepsBeside = async (count: number): Promise<number> => {
        const user = await lockUser(kind);
        const { clock } = user.cluster;
        const operation = await clock.run(prepare(user, count));
        await clock.pass(1_000);
        return countSteps(async () => {
          for (let at = 0; at < 20; at += 1) {
            await clock.run(operation());
            await clock.pass(at % 2 === 0 ? 150 : 2_500);
          }
        });
      };
      const [few, lots] = [await stepsBeside(100), await stepsBeside(10_000)];
      t.log(`${few} steps beside 100, ${lots} beside 10,000`);
      t.true(lots <= few * 1.5);
    });

  test.serial(`${kind}: 10,000 aborted waiters leave with ten entries`, async (t) => {
    const { cluster, locks } = await lockUser(kind);
    const ending = new AbortController();
    await cluster.clock.run(locks.take('x'));
    const waiting = Promise.allSettled(many(10_000, () => locks.take('x', { signal: ending.signal })));
    await cluster.clock.pass(1_000);
    const types = entryTypesAt(cluster, 'a');
    ending.abort();
    await cluster.clock.run(waiting);
    await cluster.clock.pass(100);
    t.deepEqual(types, Array(10).fill('lease/batch'));
  });
}
