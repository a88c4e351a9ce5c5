// Goal: transactions that overlap share their entries, and each still behaves as if it were alone.
import { AsyncLocalStorage } from 'node:async_hooks';
import type { ClientRequest } from '@paxakos/link';
import test from 'ava';
import type { TransactionMap } from '../src/index.ts';
import { decodeOutcomes, encodeBatch } from '../src/state/entries/map-batch.ts';
import type { MapCall } from '../src/state/entries/map-entry.ts';
import { MapTable } from '../src/state/table/map-table.ts';
import { ClientCluster, entryTypesAt, mapUsers, startedCluster } from './client-cluster.ts';
import { ChangeReader } from './coordination-cluster.ts';

type View = { readonly stock: TransactionMap<number>; readonly config: TransactionMap };
type Body = (view: View) => unknown;

const upTo = (length: number): number[] => Array.from({ length }, (_, at) => at + 1);
const codeOf = (error: Error & { code?: string }): string => error.code ?? error.message;

function addOne({ stock }: View): number {
  const next = (stock.get('k') ?? 0) + 1;
  stock.set('k', next);
  return next;
}

function oversized(view: View): void {
  addOne(view);
  for (const at of upTo(1_024)) view.stock.set(`${at}`, 0);
}

async function setUp(who: string, given?: ClientCluster) {
  const cluster = given ?? (await startedCluster());
  const { clock } = cluster;
  const maps = await (mapUsers[who] as (typeof mapUsers)[string])(cluster);
  await clock.pass(1_000);
  await clock.run(maps.config.set('ready', true));
  const together = (...bodies: Body[]) =>
    clock.run(Promise.all(bodies.map((body) => maps.transaction(body).catch(codeOf))));
  const stored = async (key = 'k') => (await clock.run(cluster.node('a').maps.stock.get(key)))?.value;
  return { cluster, clock, maps, together, stored };
}

for (const who of Object.keys(mapUsers)) {
  test(`transaction: on a ${who}, those on one key share an entry, and a watch sees each change`, async (t) => {
    const { cluster, clock, maps, together } = await setUp(who);
    const reader = new ChangeReader(maps.stock.watch('k'));
    await clock.pass(100);
    const types = entryTypesAt(cluster, 'a');
    t.deepEqual(await together(...upTo(50).map(() => addOne)), upTo(50));
    await clock.pass(100);
    t.deepEqual(types, ['map/batch']);
    t.deepEqual(
      reader.changes,
      upTo(50).map((value) => ({ key: 'k', value, version: value + 1 })),
    );
    await together(...upTo(600).map(() => addOne));
    t.true(types.length <= 5, `${types.length} entries`);
  });

  test(`H110: on a ${who}, no transaction ends on a change that has not committed`, async (t) => {
    const { together, stored } = await setUp(who);
    const fail = (): never => {
      throw new Error('thrown');
    };
    const results = await together(
      oversized,
      ({ stock }) => stock.get('k') ?? 'absent',
      ({ stock }) => (stock.get('k') === 1 ? fail() : stock.set('a', 1)),
      (view) => (view.stock.get('k') === 1 ? oversized(view) : view.stock.set('b', 1)),
      (view) => addOne(view) + fail(),
      addOne,
    );
    t.deepEqual(results, ['PAXAKOS_INVALID', 'absent', undefined, undefined, 'thrown', 1]);
    t.deepEqual([await stored(), await stored('a'), await stored('b')], [1, 1, 1]);
  });

  test(`H110: on a ${who}, no transaction ends on a change that only the members refuse`, async (t) => {
    const { cluster, clock, together, stored } = await setUp(who);
    await clock.run(cluster.node('a').maps.setLimits({ map: 'config', keysMax: 1 }));
    const results = await together(
      (view) => view.config.set('more', addOne(view)),
      ({ stock }) => stock.get('k') ?? 'absent',
      ({ stock }) => {
        if (stock.get('k') === 1) throw new Error('thrown');
        stock.set('a', 1);
      },
    );
    t.deepEqual(results, ['PAXAKOS_MAP_FULL', 'absent', undefined]);
    t.deepEqual([await stored(), await stored('a')], [undefined, 1]);
  });

  test(`transaction: on a ${who}, the if option meets only versions that exist`, async (t) => {
    const { clock, maps, together, stored } = await setUp(who);
    const create: Body = ({ stock }) => stock.set('k', 1, { if: 'absent' });
    const guess: Body = ({ stock }) => stock.set('k', 9, { if: 1 });
    const conflict = 'PAXAKOS_MAP_CONFLICT';
    t.deepEqual(await together(create, create, guess), [undefined, conflict, conflict]);
    const { version } = await clock.run(maps.stock.set('k', 5));
    t.deepEqual(await together(addOne, ({ stock }) => stock.delete('k', { if: version })), [6, conflict]);
    t.deepEqual(await together(({ stock }) => stock.delete('k'), addOne), [undefined, 1]);
    t.is(await stored(), 1);
  });

  test(`transaction: on a ${who}, keepTtl keeps the deadline that a neighbour has set`, async (t) => {
    const { clock, together, stored } = await setUp(who);
    await together(
      ({ stock }) => stock.set('k', 1, { ttlMs: 1_000 }),
      ({ stock }) => stock.set('k', (stock.get('k') ?? 0) + 1, { keepTtl: true, ttlMs: 60_000 }),
    );
    t.is(await stored(), 2);
    await clock.pass(5_000);
    t.is(await stored(), undefined);
  });

  test(`H110: on a ${who}, an abort ends only its own transaction, and tells the true effect`, async (t) => {
    const { cluster, clock, maps, stored } = await setUp(who);
    cluster.network.setAll({ delayMs: 5 });
    const [early, late] = [new AbortController(), new AbortController()];
    cluster.node('a').on('apply', () => late.abort());
    const abortEarly: Body = (view) => {
      if (view.config.get('ready')) early.abort();
      return addOne(view);
    };
    const calls = [
      maps.transaction(addOne, { signal: early.signal }),
      maps.transaction(addOne, { signal: late.signal }),
      maps.transaction(abortEarly),
    ];
    const results = await clock.run(Promise.all(calls.map((call) => call.catch(({ effect }) => effect))));
    t.deepEqual([...results, await stored()], ['none', 'unknown', 2, 2]);
  });

  test(`transaction: on a ${who}, each function runs in the async context of its call`, async (t) => {
    const { clock, maps } = await setUp(who);
    const context = new AsyncLocalStorage<number>();
    t.teardown(() => context.disable());
    const calls = upTo(3).map((at) =>
      context.run(at, () => maps.transaction((view) => addOne(view) && context.getStore())),
    );
    t.deepEqual(await clock.run(Promise.all(calls)), upTo(3));
  });
}

test('transaction: one that always loses costs its neighbours no attempt, and delays no unrelated one', async (t) => {
  const { clock, maps } = await setUp('member');
  const ends: unknown[] = [];
  const losing: Body = (view) => {
    view.stock.get('busy');
    void Promise.resolve().then(() => maps.stock.increment('busy'));
    addOne(view);
  };
  const unrelated: Body = ({ stock }) => stock.set('other', stock.get('other') ?? 0);
  const calls = [losing, addOne, unrelated].map(async (body) => ends.push(await maps.transaction(body).catch(codeOf)));
  await clock.run(Promise.all(calls));
  t.deepEqual(ends, [undefined, 'PAXAKOS_MAP_CONFLICT', 1]);
});

test('H110: authorize judges each transaction, also its reads of pending changes', async (t) => {
  const cluster = new ClientCluster();
  const authorize = (request: ClientRequest): boolean =>
    !('key' in request && request.key === `no ${request.operation}`);
  cluster.clientsOptions = { authorize };
  const { together, stored } = await setUp('client', await cluster.startLed());
  const forbidden = 'PAXAKOS_FORBIDDEN';
  t.deepEqual(await together(addOne, (view) => view.stock.set('no set', addOne(view)), addOne), [1, forbidden, 2]);
  const results = await together(
    ({ stock }) => stock.set('no read', 1),
    ({ stock }) => stock.set('no read', (stock.get('no read') ?? 0) + 1),
    addOne,
  );
  t.deepEqual([...results, await stored('no read')], [undefined, forbidden, 3, 1]);
});

test('H110: authorize refuses no transaction for what it would write after a refused change', async (t) => {
  const cluster = new ClientCluster();
  cluster.clientsOptions = { authorize: (request) => !('key' in request && request.key === 'denied') };
  const { together, stored } = await setUp('client', await cluster.startLed());
  const results = await together(
    (view) => view.stock.set('denied', addOne(view)),
    ({ stock }) => stock.set(stock.get('k') === 1 ? 'denied' : 'allowed', 1),
  );
  t.deepEqual([...results, await stored('allowed')], ['PAXAKOS_FORBIDDEN', undefined, 1]);
});

test('increment: those with a schema share an entry, and renew the time to live that a neighbour has kept', async (t) => {
  const { cluster, clock, stored } = await setUp('member');
  const schema = { '~standard': { version: 1, validate: (value: unknown) => ({ value }) } };
  const { stock } = (await cluster.connect('w', 'c', { maps: { stock: schema } as never })).maps;
  await clock.run(stock.set('k', 0, { ttlMs: 1_000 }));
  const types = entryTypesAt(cluster, 'a');
  t.deepEqual(await clock.run(Promise.all(upTo(5).map(() => stock.increment('k')))), upTo(5));
  t.deepEqual(types, ['map/batch']);
  const calls = [stock.increment('k', 1, { keepTtl: true, ttlMs: 60_000 }), stock.increment('k')];
  t.deepEqual(await clock.run(Promise.all(calls)), [6, 7]);
  await clock.pass(5_000);
  t.is(await stored(), undefined);
});

test('transaction: each one of a client has its own limits on reads', async (t) => {
  const { together } = await setUp('client');
  const reading =
    (prefix: string, count: number): Body =>
    ({ stock }) =>
      upTo(count).map((at) => stock.get(prefix + at)).length;
  const results = await together(reading('a', 2_100), reading('b', 2_100), reading('c', 4_097), addOne);
  t.deepEqual(results, [2_100, 2_100, 'PAXAKOS_INVALID', 1]);
});

test('transaction: one that reads nothing runs once, and no later change overtakes it', async (t) => {
  const { cluster, clock, maps, stored } = await setUp('client');
  cluster.network.setAll({ delayMs: 5 });
  let runs = 0;
  const calls = [maps.transaction(addOne), maps.transaction(({ stock }) => stock.set('last', ++runs))];
  await clock.pass(1);
  await clock.run(Promise.all([...calls, maps.stock.set('last', 9)]));
  t.deepEqual([runs, await stored('last'), await stored()], [1, 9, 1]);
});

test('transaction: the abort of a lone one says what it has waited for', async (t) => {
  const { cluster, clock, maps } = await setUp('client');
  cluster.network.setAll({ delayMs: 60_000 });
  const abort = new AbortController();
  clock.view().after(100, () => abort.abort());
  await t.throwsAsync(clock.run(maps.transaction(addOne, { signal: abort.signal })), {
    code: 'PAXAKOS_ABORTED',
    message: /while it waited for an answer from a member/,
  });
});

test('transaction: near and distant processes take turns, and all waiting calls share a turn', async (t) => {
  const { cluster, clock, maps, stored } = await setUp('client');
  cluster.network.setAll({ delayMs: 1 });
  cluster.network.link('w', 'c').set({ delayMs: 10 });
  const order: number[] = [];
  const since = clock.now;
  const loops = [cluster.node('a').maps, cluster.node('b').maps, maps].flatMap((each, at) =>
    upTo(10).map(async () => {
      for (; order.length < 600; order.push(at)) await each.transaction(addOne);
    }),
  );
  await clock.run(Promise.all(loops));
  const counts = [0, 1, 2].map((at) => order.filter((each) => each === at).length);
  t.true(Math.min(...counts) >= 100 && clock.now - since < 2_000, `${counts.join()} in ${clock.now - since} ms`);
  t.is(await stored(), order.length);
});

test('H110: a call that follows another commits only on the key as that call has left it', (t) => {
  const address = { map: 'm', key: 'k' };
  const value = Uint8Array.of(1);
  const set = { conditions: [], operations: [{ ...address, value }] };
  const remove = { conditions: [], operations: [address] };
  const after = (follows: number, version = 1) => ({ ...set, conditions: [{ ...address, version, follows }] });
  const lastOf = (...calls: (MapCall | 'refused')[]) => {
    const table = new MapTable();
    table.room.add('application', 1_048_575, 0);
    const entry = { id: 'x', type: 'map/batch', bytes: encodeBatch(calls) } as const;
    return decodeOutcomes(table.handlers['map/batch'](entry, {} as never)).at(-1)?.type;
  };
  const tooMany = { conditions: [], operations: [...set.operations, { map: 'm', key: 'l', value }] };
  t.deepEqual([lastOf(set, 'refused', after(2)), lastOf(set, remove, after(1, 0))], ['committed', 'committed']);
  t.is(lastOf(set, tooMany), 'full');
  const lost = [
    lastOf(set, tooMany, after(1)),
    lastOf(set, 'refused', after(1)),
    lastOf(set, { ...set, conditions: [{ ...address, version: 9 }] }, after(1)),
    lastOf(set, set, after(2)),
    lastOf(set, remove, after(2)),
    lastOf(remove, set, after(2, 0)),
    lastOf(set, after(0)),
    lastOf(set, after(2)),
  ];
  t.deepEqual(lost, Array(8).fill('conflict'));
});
