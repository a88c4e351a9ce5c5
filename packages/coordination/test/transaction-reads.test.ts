// Goal: a client fetches the keys of a transaction, and that does not show. Each case also runs on a member.
import type { ClientRequest } from '@paxakos/link';
import test from 'ava';
import type { ClusterMaps } from '../src/index.ts';
import { ClientCluster, mapUsers } from './client-cluster.ts';

type Maps = ClusterMaps<{ config: unknown; stock: number }>;
type Authorize = (request: ClientRequest) => boolean | Promise<boolean>;

const upTo = (length: number): number[] => Array.from({ length }, (_, at) => at);
const codeOf = (error: Error & { code?: string }): string => error.code ?? error.message;
const never = new Promise<boolean>(() => {});

async function setUp(who: string, authorize?: Authorize) {
  const cluster = new ClientCluster();
  if (authorize !== undefined) cluster.clientsOptions = { authorize };
  await cluster.startLed();
  const { clock } = cluster;
  const maps = await (mapUsers[who] as (cluster: ClientCluster) => Promise<Maps>)(cluster);
  const own = cluster.node('a').maps;
  const fill = (keys: readonly string[], value: unknown = 1) =>
    clock.run(Promise.all(keys.map((key) => own.config.set(key, value))));
  await clock.pass(1_000);
  return { cluster, clock, maps, own, fill };
}

for (const who of Object.keys(mapUsers)) {
  test(`H117: on a ${who}, a transaction with a new key in each run commits the key of its last run`, async (t) => {
    const { clock, maps, own } = await setUp(who);
    await clock.run(own.stock.set('next', 5));
    const made: string[] = [];
    await clock.run(
      maps.transaction(({ config, stock }) => {
        made.push(`order/${made.length}`);
        config.set(made.at(-1) as string, stock.get('next') ?? 'unread', { if: 'absent' });
      }),
    );
    t.true(made.length <= 2);
    t.like(await clock.run(own.config.entries()), { length: 1, 0: { key: made.at(-1), value: 5 } });
  });

  test(`H117: on a ${who}, a cart that throws for an absent product commits`, async (t) => {
    const { clock, maps, fill } = await setUp(who);
    const cart = upTo(300).map((at) => `product/${at}`);
    await fill(cart);
    let runs = 0;
    const sumOf = (keys: string[]) =>
      maps.transaction(({ config, stock }) => {
        runs += 1;
        let sum = 0;
        for (const key of keys) {
          if (config.get(key) === undefined) throw new Error(`no ${key}`);
          sum += 1;
        }
        stock.set('sum', sum);
        return sum;
      });
    t.is(await clock.run(sumOf(cart)), 300);
    t.true(runs <= { member: 1, client: 60 }[who as 'member'], `${runs} runs`);
    t.is(await clock.run(sumOf([...cart, 'other']).catch(codeOf)), 'no other');
  });

  test(`H117: on a ${who}, large values count only if real data leads to them`, async (t) => {
    const { clock, maps, fill } = await setUp(who);
    const large = upTo(10).map((at) => `large/${at}`);
    await fill(large, 'x'.repeat(1_000_000));
    await fill(['summary']);
    const read = (key: string) =>
      maps.transaction(({ config }) => config.get(key) ?? large.filter((each) => config.get(each)).length);
    t.is(await clock.run(read('summary')), 1);
    t.is(await clock.run(read('absent').catch(codeOf)), who === 'member' ? 10 : 'PAXAKOS_INVALID');
  });

  test(`H117: on a ${who}, a transaction without changes never returns a mix of two moments`, async (t) => {
    const { cluster, clock, maps, own, fill } = await setUp(who);
    const chain = upTo(40).map((at) => `link/${at}`);
    await fill(chain);
    const move = (to: number) =>
      own.transaction(({ stock }) => {
        stock.delete(`at/${to - 1}`);
        stock.set(`at/${to}`, 1);
        stock.set('pointer', to);
      });
    await clock.run(move(1));
    cluster.network.link('w', 'c').set({ delayMs: 5 });
    const reads = [[], chain].map((links) =>
      maps.transaction(({ config, stock }) => {
        const pointer = stock.get('pointer');
        return pointer && links.every((key) => config.get(key)) && stock.get(`at/${pointer}`);
      }),
    );
    for (let to = 2; to < 200; to += 1) await clock.run(move(to)).then(() => clock.pass(3));
    t.deepEqual(await clock.run(Promise.all(reads)), [1, 1]);
  });
}

for (const who of Object.keys(mapUsers))
  test(`H117: on a ${who}, a transaction reads 4,000 keys of 300 characters`, async (t) => {
    const { clock, maps, fill } = await setUp(who);
    const keys = upTo(4_000).map((at) => String(at).padStart(300, 'ä'));
    await fill(keys);
    const count = maps.transaction(({ config, stock }) => {
      stock.set('count', keys.filter((key) => config.get(key) === 1).length);
      return stock.get('count');
    });
    t.is(await clock.run(count), 4_000);
  });

test('H117: a busy key does not starve the transactions that have a new key in each run', async (t) => {
  const { cluster, clock, maps, own } = await setUp('client');
  cluster.network.link('w', 'c').set({ delayMs: 5 });
  let runs = 0;
  let seen: unknown;
  void maps
    .transaction(({ config, stock }) => stock.get('busy') && (config.get(`${runs++}`) ?? 'free'))
    .then((result) => (seen = result));
  for (let count = 0; count < 50; count += 1) await clock.run(own.stock.increment('busy')).then(() => clock.pass(1));
  t.is(seen, 'free');
});

test('H117: a client refuses the 4,097th read, even if the function catches that', async (t) => {
  const { clock, maps } = await setUp('client');
  const read = (count: number) =>
    maps.transaction(({ config }) => {
      try {
        return upTo(count).map((at) => config.get(`${at}`)).length;
      } catch {
        return 0;
      }
    });
  t.is(await clock.run(read(4_096)), 4_096);
  t.regex(((await clock.failure(read(4_097))) as Error).message, /reads too many keys/);
});

test('H117: on a client, only a key to which real data leads is refused', async (t) => {
  const { clock, maps, own } = await setUp('client', ({ key }) => key?.startsWith('acme/') === true);
  const all = { 'acme/order': 'acme/ada', 'acme/ada': 7, unassigned: 'secret' };
  await clock.run(Promise.all(Object.entries(all).map(([key, value]) => own.config.set(key, value))));
  const seen: unknown[] = [];
  const bill = (order: string) =>
    maps.transaction(({ config }) => {
      try {
        seen.push(config.get((config.get(order) as string | undefined) ?? 'unassigned'));
      } catch {}
      config.set('acme/bill', 1);
      return seen.at(-1);
    });
  t.is(await clock.run(bill('acme/order')), 7);
  const refusal = await clock.failure(bill('acme/none'));
  t.like(refusal, { code: 'PAXAKOS_FORBIDDEN' });
  t.regex((refusal as Error).message, /"unassigned"/);
  t.deepEqual(await clock.run(Promise.all(['acme/none', 'acme/order'].map((key) => bill(key).catch(codeOf)))), [
    'PAXAKOS_FORBIDDEN',
    7,
  ]);
  t.false(seen.includes('secret'));
});

/** Collects the results by name, as they arrive. */
function resultsOf(calls: Record<string, Promise<unknown>>): Record<string, unknown> {
  const results: Record<string, unknown> = {};
  for (const [name, call] of Object.entries(calls)) void call.catch(codeOf).then((result) => (results[name] = result));
  return results;
}

const addOne = (maps: Maps, key: string) =>
  maps.transaction(({ stock }) => {
    stock.set(key, (stock.get(key) ?? 0) + 1);
    return stock.get(key);
  });

test('authorize: if it hangs for one key, only the reads of that key wait', async (t) => {
  let open: (verdict: boolean) => void = () => {};
  const verdict = new Promise<boolean>((resolve) => (open = resolve));
  const { clock, maps } = await setUp('client', ({ key }) => key !== 'slow' || verdict);
  const results = resultsOf({
    slowGet: maps.stock.get('slow', { consistency: 'stale' }),
    get: maps.stock.get('other', { consistency: 'stale' }),
    slowTransaction: addOne(maps, 'slow'),
    transaction: addOne(maps, 'k'),
  });
  await clock.pass(1_000);
  t.deepEqual(results, { get: undefined, transaction: 1 });
  open(true);
  await clock.pass(1_000);
  t.deepEqual(results, { get: undefined, transaction: 1, slowGet: undefined, slowTransaction: 1 });
});

test('authorize: if it hangs for a transaction that waits for its turn, the others take theirs', async (t) => {
  // The first read and the commit pass, and the read after the conflict hangs.
  let verdicts = 0;
  const { cluster, clock, maps, own } = await setUp('client', ({ key }) => key !== 'slow' || ++verdicts <= 2 || never);
  cluster.network.link('w', 'c').set({ delayMs: 5 });
  const losing = (key: string) => {
    let hasLost = false;
    return maps.transaction(({ stock }) => {
      const value = stock.get(key);
      if (value !== undefined && !hasLost) queueMicrotask(() => void own.stock.increment(key));
      hasLost ||= value !== undefined;
      stock.set('result', 1);
      return value;
    });
  };
  await clock.run(Promise.all([own.stock.set('slow', 1), own.stock.set('k', 1)]));
  const slow = resultsOf({ slow: losing('slow') });
  await clock.pass(500);
  const other = resultsOf({ other: losing('k') });
  await clock.pass(3_000);
  t.deepEqual([slow, other], [{}, { other: 2 }]);
});

test('authorize: if it hangs for one change, the others of its turn keep their order, and none of them fails', async (t) => {
  const { clock, maps } = await setUp('client', ({ key }) => key !== 'slow' || never);
  const results = resultsOf(
    Object.fromEntries(['early', 'slow', 'late'].map((key) => [key, maps.stock.increment(key)])),
  );
  await clock.pass(3_000);
  t.deepEqual(results, { early: 1 });
  await clock.pass(32_000);
  t.deepEqual(results, { early: 1, slow: 'PAXAKOS_NO_QUORUM', late: 1 });
});

test('authorize: if it is only slow for many keys, it judges each change once', async (t) => {
  let verdicts = 0;
  const { clock, maps } = await setUp('client', ({ key }) => {
    verdicts += 1;
    return !key?.startsWith('slow') || new Promise((resolve) => clock.view().after(900, () => resolve(true)));
  });
  await clock.run(Promise.all(upTo(100).map((at) => maps.stock.set(`${at % 2 ? 'slow' : 'fast'} ${at}`, 1))));
  t.is(verdicts, 100);
});

test('authorize: a hang for a key to which the real data does not lead holds no transaction up', async (t) => {
  const { clock, maps, own } = await setUp('client', ({ key }) => key !== 'k0' || never);
  await clock.run(Promise.all([own.stock.set('pointer', 1), own.stock.set('k1', 7)]));
  const following = maps.transaction(({ stock }) => stock.get(`k${stock.get('pointer') ?? 0}`));
  t.is(await clock.run(following, 1_000), 7);
});

test('authorize: a transaction commits if it is slow for a key that depends on another one', async (t) => {
  const { clock, maps } = await setUp(
    'client',
    ({ key }) => key !== 'k0' || new Promise((resolve) => clock.view().after(2_000, () => resolve(true))),
  );
  const following = maps.transaction(({ stock }) => stock.get(`k${stock.get('pointer') ?? 0}`) ?? 'absent');
  t.is(await clock.run(following, 5_000), 'absent');
});

test('H117: a late change in a run that does not count leaves the transaction alone', async (t) => {
  const { clock, maps, own } = await setUp('client');
  await clock.run(own.stock.set('k', 1));
  const reading = maps.transaction(({ stock }) => {
    if (stock.get('k') === undefined) queueMicrotask(() => void t.throws(() => stock.set('k', 2)));
    return stock.get('k');
  });
  t.is(await clock.run(reading), 1);
});

test('H117: a client with restricted rights gets no neighbour of its keys', async (t) => {
  const { clock, maps, fill } = await setUp('client', ({ key }) => key !== 'link/39 secret');
  const chain = upTo(40).map((at) => `link/${at}`);
  await fill([...chain, 'link/39 secret']);
  const seen: unknown[] = [];
  const walk = maps.transaction(
    ({ config }) => chain.every((key) => config.get(key)) && seen.push(config.get('link/39 secret')),
  );
  t.like(await clock.failure(walk), { code: 'PAXAKOS_FORBIDDEN' });
  t.deepEqual(seen, [undefined]);
});

test('H117: a long transaction sees both halves of a transfer that commits between its fetches', async (t) => {
  const { cluster, clock, maps, own, fill } = await setUp('client');
  const chain = upTo(40).map((at) => `link/${at}`);
  const setBoth = (from: number, to: number) =>
    own.transaction(({ stock }) => [stock.set('to', to), stock.set('a from', from)]);
  await fill(chain);
  await clock.run(setBoth(9, 1));
  cluster.network.link('w', 'c').set({ delayMs: 5 });
  const sum = maps.transaction(({ config, stock }) => {
    const from = stock.get('a from');
    return from && chain.every((key) => config.get(key)) && from + (stock.get('to') ?? 0);
  });
  // Each fetch takes 5 ms, and the last ones ask only for the new key.
  await clock.pass(5 * 33 + 1);
  await clock.run(setBoth(4, 6));
  t.is(await clock.run(sum), 10);
});
