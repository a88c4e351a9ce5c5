// Goal: stored values outlast a change of their schema. Method: a member and clients open one map with the schemas of two releases.
import test from 'ava';
import { z } from 'zod';
import type { ClusterMap, ClusterMaps, ValueSchema } from '../src/index.ts';
import { ClientCluster, clientMaps } from './client-cluster.ts';

// biome-ignore lint/suspicious/noExplicitAny: each test has its own values
type Maps = ClusterMaps<{ config: any }>;

const item = z.object({ sku: z.string(), count: z.number() });
const first = z.object({
  status: z.string(),
  items: z.array(item).optional(),
  buyer: z.object({ name: z.string() }).optional(),
});
const second = first.extend({
  address: z.string().default('pick-up'),
  items: z.array(item.extend({ gift: z.string().default('no') })).optional(),
  buyer: z.object({ name: z.string(), tags: z.array(z.string()).default([]) }).optional(),
});

const custom = (validate: ValueSchema['~standard']['validate']): ValueSchema => ({
  '~standard': { version: 1, validate },
});
const later = (schema: ValueSchema): ValueSchema => custom(async (value) => schema['~standard'].validate(value));

async function setUp(who: string, schema: ValueSchema | true, cluster = new ClientCluster()) {
  cluster.schemas = who === 'member' ? { c: { config: schema } } : {};
  await cluster.startLed();
  const { clock } = cluster;
  const warnings: string[] = [];
  const client = who === 'client' ? await cluster.connect('w', 'c', { maps: { config: schema } } as never) : undefined;
  const user = client ?? (cluster.node('c') as never as NonNullable<typeof client>);
  user.on('trouble', ({ trouble }) => void (trouble.type === 'warning' && warnings.push(trouble.reason as string)));
  const maps = (who === 'client of 0.5' ? await clientMaps(cluster, true, { config: schema }) : user.maps) as Maps;
  const plain: ClusterMap = cluster.node('a').maps.config;
  const store = (value: unknown, key = 'k') => clock.run(plain.set(key, value));
  const stored = async (key = 'k') => (await clock.run(plain.get(key)))?.value;
  const read = async (key = 'k') => (await clock.run(maps.config.get(key)))?.value;
  return { cluster, clock, maps, warnings, store, stored, read };
}

const writes: Record<string, (maps: Maps, value: unknown, key?: string) => Promise<unknown>> = {
  set: (maps, value, key = 'k') => maps.config.set(key, value),
  transaction: (maps, value, key = 'k') => maps.transaction(({ config }) => config.set(key, value)),
};

const order = {
  status: 'new',
  address: 'Main Street 1',
  items: [
    { sku: 'b', count: 1, gift: 'wrapped' },
    { sku: 'c', count: 1, gift: 'no' },
    { sku: 'a', count: 1, gift: 'with a card' },
  ],
  buyer: { name: 'ada', tags: ['new'] },
};

for (const who of ['member', 'client']) {
  for (const [way, write] of Object.entries(writes)) {
    test(`H118: on a ${who}, ${way} keeps the stored fields that its schema lacks, and strips all others`, async (t) => {
      const { clock, maps, store, stored } = await setUp(who, first);
      await store(order);
      const changed = { ...order, status: 'paid', items: [{ ...order.items[2], count: 2 }, order.items[0]] };
      await clock.run(write(maps, { ...changed, isAdmin: true, buyer: { tags: ['new'], name: 'ada', role: 'root' } }));
      t.deepEqual(await stored(), changed);
      await clock.run(write(maps, { status: 'paid', address: 'elsewhere' }));
      t.deepEqual(await stored(), { status: 'paid' });
      await clock.run(write(maps, order, 'new'));
      t.deepEqual(await stored('new'), first.parse(order));
    });

    test(`on a ${who}, ${way} leaves out an undefined field, with and without a schema`, async (t) => {
      for (const schema of [true, z.object({ coupon: z.string().optional(), list: z.array(z.any()) })] as const) {
        const { clock, maps, stored } = await setUp(who, schema);
        await clock.run(write(maps, { coupon: undefined, list: [{ note: undefined }] }));
        t.deepEqual(await stored(), { list: [{}] });
        t.regex(
          ((await clock.failure(write(maps, { coupon: undefined, list: [undefined] }))) as Error).message,
          /^value\.list\[0\]/,
        );
      }
    });

    test(`H118: on a ${who}, ${way} warns once of a schema that changes its own output`, async (t) => {
      const cents = await setUp(who, z.object({ price: z.number().transform((euro) => euro * 100) }));
      await cents.clock.run(write(cents.maps, { price: 3 }));
      t.regex(cents.warnings.join(), /^the schema of map config changes its own output/);
      await cents.clock.run(write(cents.maps, { price: 4 }));
      t.is(cents.warnings.length, 1);
      const harmless = await setUp(
        who,
        z.object({ name: z.string().trim(), id: z.string().default(() => crypto.randomUUID()) }),
      );
      await harmless.clock.run(write(harmless.maps, { name: ' ada ' }));
      t.deepEqual(harmless.warnings, []);
    });
  }

  for (const [kind, schema] of Object.entries({ synchronous: second, asynchronous: later(second) }))
    test(`H118: on a ${who}, each read adds the defaults of a ${kind} schema, and stores nothing`, async (t) => {
      const { clock, maps, store, stored, read, warnings } = await setUp(who, schema);
      const old = { status: 'new', items: [{ sku: 'a', count: 1 }], buyer: { name: 'ada' }, ofRelease3: 1 };
      const whole = { ...second.parse(old), ofRelease3: 1 };
      await store(old);
      (await read()).buyer.tags.push('changed by the caller');
      t.deepEqual(await read(), whole);
      t.deepEqual((await clock.run(maps.config.entries()))[0]?.value, whole);
      t.deepEqual((await clock.run(maps.config.watch('k').next())).value.value, whole);
      t.deepEqual(
        await clock.run(
          new Promise((resolve) => void maps.config.watch('k', { onReset: ([each]) => resolve(each?.value) }).next()),
        ),
        whole,
      );
      t.deepEqual(warnings, []);
      t.deepEqual(await clock.run(maps.transaction(({ config }) => config.get('k'))), schema === second ? whole : old);
      t.is(warnings.length, schema === second ? 0 : 1);
      t.deepEqual(await stored(), old);
    });
}

test('H118: a read changes no stored field, and refuses no stored value', async (t) => {
  const inPlace = custom((value) => ({ value: Object.assign(value as object, { price: 0, unit: 'cent' }) }));
  const expected: [ValueSchema, object][] = [
    [
      z.object({ price: z.number().transform((euro) => euro * 100), unit: z.string().default('cent') }),
      { unit: 'cent' },
    ],
    [inPlace, { unit: 'cent' }],
    [z.object({ name: z.string() }), {}],
    [custom(() => JSON.parse('{')), {}],
    [custom(() => Promise.reject(new Error('down'))), {}],
    [custom(() => new Promise(() => {})), {}],
  ];
  for (const [schema, added] of expected) {
    const { store, read } = await setUp('client', schema);
    await store({ price: 300 });
    t.deepEqual(await read(), { price: 300, ...added });
  }
});

test('H118: a read leaves out a default that differs on each call, and says so', async (t) => {
  let now = 0;
  const schema = z
    .object({
      name: z.string(),
      title: z.string().optional(),
      id: z.string().default(() => crypto.randomUUID()),
      at: z.number().default(() => now),
    })
    .transform((value) => ({ ...value, title: value.title ?? value.name }));
  const { clock, maps, store, read, warnings } = await setUp('client', schema);
  await store({ name: 'ada' });
  await store({ name: 'bob' }, 'other');
  t.false('id' in (await read()));
  now += 1;
  t.deepEqual(
    [await read(), await read('other')],
    [
      { name: 'ada', title: 'ada' },
      { name: 'bob', title: 'bob' },
    ],
  );
  t.deepEqual(
    warnings.map((each) => /the field "(\w+)" another default on each call/.exec(each)?.[1]),
    ['id', 'at'],
  );
  await clock.run(maps.config.set('k', await read()));
  t.regex((await read()).id, /^[\w-]{36}$/);
  t.deepEqual(await read(), await read());
});

test('H118: an asynchronous schema may read its own map', async (t) => {
  let entries = async (): Promise<unknown> => [];
  const { maps, store, read, warnings } = await setUp(
    'client',
    custom((value) => entries().then(() => ({ value: { seen: true, ...(value as object) } }))),
  );
  entries = () => maps.config.entries();
  await store({});
  t.deepEqual([await read(), warnings], [{ seen: true }, []]);
});

test('H118: a kept field stays with its item if the schema sorts the array', async (t) => {
  const sorted = first.extend({
    items: z.array(item).transform((all) => all.toSorted((one, other) => one.sku.localeCompare(other.sku))),
  });
  const { clock, maps, store, stored } = await setUp('client', later(sorted));
  await store(order);
  await clock.run(maps.config.set('k', order));
  t.deepEqual(await stored(), { ...order, items: [order.items[2], order.items[0], order.items[1]] });
});

test('H118: a write that reads the stored value keeps its place among the changes, and the errors of an outage', async (t) => {
  const { cluster, clock, maps, stored } = await setUp('client', first);
  await clock.run(Promise.all([maps.config.set('k', order), maps.config.set('k', { status: 'last' })]));
  t.deepEqual(await stored(), { status: 'last' });
  cluster.network.partition(['c', 'w']);
  const calls = [maps.config.set('k', order), maps.config.set('k', { status: 'lost' })];
  for (const error of await clock.run(Promise.all(calls.map((call) => call.catch((error) => error)))))
    t.like(error, { code: 'PAXAKOS_NO_QUORUM' });
});

for (const who of ['client', 'client of 0.5'])
  test(`H118: a ${who} that may only write still passes unknown fields`, async (t) => {
    const cluster = new ClientCluster();
    cluster.clientsOptions = { authorize: ({ operation, key }) => operation === 'set' || key === 'open' };
    const { clock, maps, store, stored } = await setUp(who, first, cluster);
    for (const key of ['k', 'open']) await store(order, key);
    await clock.run(maps.config.set('k', order));
    t.deepEqual(await stored(), first.parse(order));
    await clock.run(
      maps.transaction(({ config }) => {
        for (const key of [crypto.randomUUID(), 'open', crypto.randomUUID()]) config.set(key, order);
      }),
    );
    t.deepEqual(await stored('open'), order);
    const peekAndRead = maps.transaction(({ config }) => [config.set('k', order), config.delete('k'), config.get('j')]);
    t.like(await clock.failure(peekAndRead), { code: 'PAXAKOS_FORBIDDEN' });
  });

test('H118: fields stay with their items if the schema both changes and sorts them', async (t) => {
  const line = item.transform(({ sku, count }) => ({ sku: sku.toUpperCase(), count, total: count * 10 }));
  const items = z.array(line).transform((all) => all.toSorted((one, other) => one.sku.localeCompare(other.sku)));
  const { clock, maps, read, store, stored } = await setUp('client', z.object({ items }));
  const [b, a] = [
    { sku: 'b', count: 2, gift: 'Bob' },
    { sku: 'a', count: 1, gift: 'Ann' },
  ];
  await store({ items: [b, a] });
  t.like(await read(), { items: [{ total: 20 }, { total: 10 }] });
  await clock.run(maps.config.set('k', await read()));
  t.like(await stored(), {
    items: [
      { sku: 'A', gift: 'Ann' },
      { sku: 'B', gift: 'Bob' },
    ],
  });
});

test('H118: a schema that has thrown once still gives its defaults to a transaction', async (t) => {
  const schema = z.object({
    site: z.string().transform((text) => new URL(text).href),
    tags: z.array(z.string()).default([]),
  });
  const { clock, maps, store, warnings } = await setUp('client', schema);
  await store({ site: 'http://a/' });
  await store({ site: 'nonsense' }, 'bad');
  await clock.failure(maps.config.set('k', { site: 'nonsense' }));
  const both = await clock.run(maps.transaction(({ config }) => [config.get('bad'), config.get('k')]));
  t.deepEqual([both, warnings], [[{ site: 'nonsense' }, { site: 'http://a/', tags: [] }], []]);
});

test('H118: a default that follows the clock is left out, however seldom it changes', async (t) => {
  const clocks = { ms: () => Date.now(), day: () => new Date().toISOString().slice(0, 10) };
  const { read, store, warnings } = await setUp(
    'client',
    z.object({ ms: z.number().default(clocks.ms), day: z.string().default(clocks.day) }),
  );
  await store({});
  t.deepEqual([await read(), warnings.length], [{}, 2]);
});

test('H118: a read runs an asynchronous check of Zod once, and outlasts its failure', async (t) => {
  let [checks, isDown] = [0, false];
  const check = async (): Promise<boolean> => {
    checks += 1;
    if (isDown) throw new Error('the database is down');
    return true;
  };
  const { clock, maps, read } = await setUp('client', z.object({ name: z.string().refine(check) }));
  await clock.run(maps.config.set('k', { name: 'ada' }));
  [checks, isDown] = [0, true];
  t.deepEqual([await read(), checks], [{ name: 'ada' }, 1]);
});

test('H118: the first write warns of a schema that refuses its own output', async (t) => {
  const { clock, maps, warnings } = await setUp(
    'client',
    z.object({ tags: z.string().transform((text) => text.split(',')) }),
  );
  await clock.run(maps.config.set('k', { tags: 'a,b' }));
  t.regex(warnings.join(), /refuses its own output/);
});
