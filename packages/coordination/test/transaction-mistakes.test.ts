// Goal: a function that misuses its transaction is loud, and commits no half of its work.
import test from 'ava';
import type { TransactionMap } from '../src/index.ts';
import { startedCluster, type TestClient } from './client-cluster.ts';

async function setUp(who: string) {
  const cluster = await startedCluster();
  const user = (who === 'member' ? cluster.node('c') : await cluster.connect('w', 'c')) as TestClient;
  const warnings: string[] = [];
  user.on('trouble', ({ trouble }) => void (trouble.type === 'warning' && warnings.push(trouble.reason as string)));
  const { clock } = cluster;
  await clock.run(user.maps.stock.set('apple', 5));
  const keys = async () => (await clock.run(user.maps.config.entries())).map(({ key }) => key);
  return { clock, user, maps: user.maps, warnings, keys };
}

for (const who of ['member', 'client']) {
  test(`H117: on a ${who}, a change in an async callback throws, and its transaction does not commit`, async (t) => {
    const { clock, maps, keys } = await setUp(who);
    const late: Promise<unknown>[] = [];
    const order = maps.transaction(({ config, stock }) => {
      config.set('order', 1);
      const take = async () => stock.set('apple', ((await Promise.resolve(stock.get('apple'))) as number) - 1);
      late.push(take().catch((error: Error) => error.message));
    });
    const cause = /^stock\.set\(\) was called after the function .* has returned: .*await/;
    t.regex(((await clock.failure(order)) as Error).message, cause);
    for (const message of await Promise.all(late)) t.regex(String(message), cause);
    t.deepEqual(await keys(), []);
  });

  test(`H117: on a ${who}, the maps of a finished transaction refuse changes, and warn of reads`, async (t) => {
    const { clock, maps, warnings } = await setUp(who);
    const kept: TransactionMap<number> = await clock.run(
      maps.transaction(({ stock }) => [stock.get('apple'), stock][1] as TransactionMap<number>),
    );
    t.throws(() => kept.set('apple', 0), { code: 'PAXAKOS_INVALID' });
    t.throws(() => kept.delete('apple'), { message: /^stock\.delete\(\) was called after/ });
    t.is(kept.get('apple'), 5);
    t.regex(warnings.join(), /^stock\.get\(\) was called after/);
    if (who === 'client') t.throws(() => kept.get('unfetched'), { message: /has returned/ });
  });

  test(`H117: on a ${who}, each call that bypasses its transaction throws, and has no effect`, async (t) => {
    const { clock, user, maps, keys } = await setUp(who);
    const calls: Record<string, () => Promise<unknown>> = {
      'maps.stock.increment': () => maps.stock.increment('sales'),
      'maps.config.set': () => maps.config.set('outside', 1),
      'maps.config.delete': () => maps.config.delete('other'),
      'maps.config.get': () => maps.config.get('other'),
      'maps.config.entries': () => maps.config.entries(),
      'maps.transaction': () => maps.transaction(() => {}),
      'locks.using': () => user.locks.using('x', () => {}),
      'locks.take': () => user.locks.take('y'),
      'locks.revoke': () => user.locks.revoke('z'),
      'maps.setLimits': () => maps.setLimits({ keysMax: 100_000 }),
      'presence.join': () => user.presence.join('x'),
      'elections.run': () => user.elections.run('x', () => {}),
    };
    for (const [option, call] of Object.entries(calls)) {
      const bypassing = maps.transaction(({ config }) => {
        config.set('inside', 1);
        void call();
      });
      t.like(await clock.failure(bypassing), { code: 'PAXAKOS_INVALID', option });
    }
    await clock.pass(100);
    t.deepEqual([await keys(), await clock.run(maps.stock.get('sales'))], [[], undefined]);
    await clock.run(Promise.all(Object.values(calls).map((call) => call())));
    t.deepEqual(await keys(), ['outside']);
  });

  test(`on a ${who}, each call with an aborted signal rejects without an effect`, async (t) => {
    const { clock, maps, keys } = await setUp(who);
    const signal = AbortSignal.abort();
    const calls = [
      maps.transaction(({ config }) => config.set('k', t.fail('the function has run')), { signal }),
      maps.config.set('k', 1, { signal }),
      maps.config.increment('k', 1, { signal }),
      maps.stock.delete('apple', { signal }),
      maps.stock.delete({ prefix: '' }, { signal }),
      maps.config.get('k', { signal }),
      maps.config.get('k', { signal, consistency: 'stale' }),
      maps.config.entries({ signal }),
      maps.config.entries({ signal, limit: 1 }),
      maps.getLimits({ signal }),
      maps.setLimits({ keysMax: 100_000 }, { signal }),
    ];
    const errors = await clock.run(
      Promise.all(
        calls.map((call) =>
          call.then(
            () => ({}),
            ({ code, effect }) => ({ code, effect }),
          ),
        ),
      ),
    );
    t.deepEqual(
      errors,
      calls.map(() => ({ code: 'PAXAKOS_ABORTED', effect: 'none' })),
    );
    t.deepEqual(await keys(), []);
    t.truthy(await clock.run(maps.stock.get('apple')));
  });

  test(`on a ${who}, a transaction is refused at its first change past a limit, even if it catches that`, async (t) => {
    const { clock, maps, keys } = await setUp(who);
    for (const [value, limit] of [
      [1, 1_024],
      ['x'.repeat(600_000), 3],
    ] as const) {
      let accepted = 0;
      const flood = maps.transaction(({ config }) => {
        for (let at = 0; at < 2_000; at += 1)
          try {
            config.set(`${at}`, value);
            accepted += 1;
          } catch {}
      });
      t.regex(((await clock.failure(flood)) as Error).message, /up to 1,024 keys and 2 MiB/);
      t.is(accepted, limit);
    }
    t.deepEqual(await keys(), []);
    await t.notThrowsAsync(
      clock.run(
        maps.transaction(({ config }) => {
          for (let at = 0; at < 9; at += 1) config.set('same', 'x'.repeat(600_000));
        }),
      ),
    );
  });
}
