// Goal: stored values outlast a change of their schema. Method: a member and clients open one map with the schemas of two releases.
import test from 'ava';
import { z } from 'zod';
import * as mini from 'zod/mini';
import { z as z3 } from 'zod/v3';
import { z as oldest3 } from 'zod-3.24';
import { z as oldest4 } from 'zod-4.0';
import type { ClusterMap, ClusterMaps, ValueSchema } from '../src/index.ts';
import { ClientCluster } from './client-cluster.ts';
import { zodVersions } from './zod-versions.ts';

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
  const maps = user.maps as Maps;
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

test('H118: a client that may only write still passes unknown fields', async (t) => {
  const cluster = new ClientCluster();
  cluster.clientsOptions = { authorize: ({ operation, key }) => operation === 'set' || key === 'open' };
  const { clock, maps, store, stored } = await setUp('client', first, cluster);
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
  t.deepEqual(both, [{ site: 'nonsense' }, { site: 'http://a/', tags: [] }]);
  t.regex(warnings.join('\n'), /^the schema of map config has thrown or rejected for a stored value.*$/);
});

test('H118: a default that follows the clock is left out, although two quick calls give the same one', async (t) => {
  const { read, store, warnings } = await setUp(
    'client',
    z.object({
      ms: z.number().default(() => Date.now()),
      seconds: z.number().default(() => Math.floor(Date.now() / 1_000)),
      text: z.string().default(() => new Date().toUTCString()),
      tomorrow: z.number().default(() => Date.now() + 86_400_000),
      since: z.string().default('2020-01-01T00:00:00Z'),
    }),
  );
  await store({});
  t.deepEqual([await read(), warnings.length], [{ since: '2020-01-01T00:00:00Z' }, 4]);
});

test('H118: a read skips an asynchronous check of Zod once it knows of it', async (t) => {
  let [checks, isDown] = [0, false];
  const check = async (): Promise<boolean> => {
    checks += 1;
    if (isDown) throw new Error('the database is down');
    return true;
  };
  const { clock, maps, read } = await setUp('client', z.object({ name: z.string().refine(check) }));
  await clock.run(maps.config.set('k', { name: 'ada' }));
  [checks, isDown] = [0, true];
  t.deepEqual([await read(), checks], [{ name: 'ada' }, 0]);
});

test('H118: the first write warns of a schema that refuses its own output', async (t) => {
  const { clock, maps, warnings } = await setUp(
    'client',
    z.object({ tags: z.string().transform((text) => text.split(',')) }),
  );
  await clock.run(maps.config.set('k', { tags: 'a,b' }));
  t.regex(warnings.join(), /refuses its own output/);
});

const zods = { 'Zod 4': z, 'Zod 3': z3 as unknown as typeof z };

for (const [library, zod] of Object.entries(zods))
  for (const [way, write] of Object.entries(writes)) {
    const open = zod.object({ state: zod.literal('open'), card: zod.string(), due: zod.number().min(0) });
    const closed = zod.object({ state: zod.literal('closed') });
    const account = zod.discriminatedUnion('state', [open, closed]);
    const before = { state: 'open', card: '4242', due: 1, ofRelease2: 1 };
    const after = { state: 'closed', ofRelease2: 1 };

    test(`H118: with ${library}, ${way} removes the fields of the former variant of a union, at any depth`, async (t) => {
      const schema = zod.object({
        one: account,
        list: zod.array(zod.union([open, closed])),
        byId: zod.record(zod.string(), account),
      });
      const { clock, maps, store, stored } = await setUp('client', schema);
      const each = (value: object) => ({ one: value, list: [value], byId: { ada: value } });
      await store(each(before));
      await clock.run(write(maps, each({ ...before, state: 'closed' })));
      t.deepEqual(await stored(), each(after));
      // The schema refuses this stored value, so it has no output to compare with.
      await store({ ...each(after), one: { ...before, due: -1 } });
      await clock.run(write(maps, { ...each(after), one: { ...before, due: -1, state: 'closed' } }));
      t.deepEqual(await stored(), each(after));
    });

    test(`H118: with ${library}, ${way} removes a stored field that a transform removes`, async (t) => {
      const schema = zod
        .object({ isDone: zod.boolean(), draft: zod.any(), password: zod.string().optional() })
        .transform(({ isDone, draft }) => (isDone ? { isDone } : { isDone, draft }));
      const { clock, maps, store, stored } = await setUp('member', schema);
      const former = { isDone: false, draft: 'text', password: 'secret', ofRelease2: 1 };
      await store(former);
      await clock.run(write(maps, { ...former, isDone: true }));
      t.deepEqual(await stored(), { isDone: true, ofRelease2: 1 });
    });
  }

for (const [way, write] of Object.entries(writes))
  test(`H118: ${way} keeps a field only in the item that has it, wherever that moves`, async (t) => {
    const user = z.object({ name: z.string(), role: z.string().optional() });
    const { clock, maps, store, stored } = await setUp('client', z.object({ teams: z.array(z.array(user)) }));
    const [ada, bob, eve] = [{ name: 'ada', canPay: true }, { name: 'bob' }, { name: 'eve' }];
    const forged = (each: object) => ({ ...each, canPay: true });
    const boss = { ...ada, role: 'boss' };
    const expected: [written: object[][], kept: object[][]][] = [
      [[[ada, bob, forged(eve)]], [[ada, bob, eve]]],
      [[[forged(eve), boss, forged(bob)]], [[eve, boss, bob]]],
      [[[{ name: 'ada' }, forged(eve)]], [[{ name: 'ada' }, eve]]],
      [[[forged(bob)]], [[bob]]],
      [[[ada, ada]], [[ada, { name: 'ada' }]]],
      [
        [[bob], [boss]],
        [[bob], [boss]],
      ],
      [[[{ ...ada, name: 'Lady' }, bob]], [[{ ...ada, name: 'Lady' }, bob]]],
    ];
    for (const [written, kept] of expected) {
      await store({ teams: [[ada, bob]] });
      await clock.run(write(maps, { teams: written }));
      t.deepEqual(await stored(), { teams: kept });
    }
  });

test('H118: a write keeps an unknown field if the service of its schema fails meanwhile', async (t) => {
  for (const failing of [2, 3, 4]) {
    let calls = 0;
    const flaky = custom(async (value) => {
      if (++calls === failing) throw new Error('the service is down');
      return first['~standard'].validate(value);
    });
    const { clock, maps, store, stored } = await setUp('client', flaky);
    await store(order);
    await clock.run(maps.config.set('k', order));
    t.deepEqual([await stored(), calls], [order, 4]);
  }
});

type Check = () => Promise<boolean>;

/** Each schema gives `tags` a default, and has the most calls that it may make for 100 values which lack that field. */
const checked: Record<string, [(check: Check) => ValueSchema, number]> = {
  'a transform of Zod 4': [
    (check) =>
      z.object({
        name: z
          .string()
          .refine(check)
          .transform((name) => check().then(() => name)),
        tags: z.array(z.string()).default([]),
      }),
    240,
  ],
  'a transform of Zod 3': [
    (check) =>
      z3.object({
        name: z3.string().transform((name) => check().then(() => name)),
        tags: z3.array(z3.string()).default([]),
      }),
    120,
  ],
  'Zod Mini': [
    (check) =>
      mini.object({
        name: mini.pipe(
          mini.string(),
          mini.transform((name) => check().then(() => name)),
        ),
        tags: mini._default(mini.array(mini.string()), []),
      }),
    120,
  ],
  'another library': [
    (check) => custom((value) => check().then(() => ({ value: { tags: [], ...(value as object) } }))),
    120,
  ],
};

for (const [library, [schemaOf, callsMax]] of Object.entries(checked)) {
  const setUpService = async (more: object) => {
    const service = { calls: 0, isDown: false };
    const check = async (): Promise<boolean> => {
      service.calls += 1;
      if (service.isDown) throw new Error('the service is down');
      return true;
    };
    const user = await setUp('client', schemaOf(check));
    const values = Array.from({ length: 100 }, (_, at) => ({ name: `user${at + 100}`, ...more }));
    const plain: ClusterMap = user.cluster.node('a').maps.config;
    await user.clock.run(Promise.all(values.map((value) => plain.set(value.name, value))));
    const readAll = async () => (await user.clock.run(user.maps.config.entries())).map(({ value }) => value);
    return { ...user, service, values, readAll };
  };

  // AVA fails a file that leaves a rejection unhandled.
  test(`H118: with ${library}, the first call outlasts a check that rejects, and reads let the service rest`, async (t) => {
    for (const first of ['get', 'transaction', 'set']) {
      const { clock, maps, read, readAll, service, values, warnings } = await setUpService({});
      service.isDown = true;
      if (first === 'get') t.deepEqual(await read('user100'), values[0]);
      if (first === 'set')
        t.like(await clock.failure(maps.config.set('k', values[0])), { message: 'the service is down' });
      if (first === 'transaction')
        t.is((await clock.run(maps.transaction(({ config }) => config.entries()))).length, 100);
      for (const _ of [1, 2]) t.deepEqual(await readAll(), values);
      t.true(service.calls <= callsMax / 5, `${service.calls} calls`);
      t.regex(warnings.join(), /has thrown or rejected for a stored value, so a read has returned it without defaults/);
      service.isDown = false;
      await clock.pass(5_000);
      t.deepEqual(
        await readAll(),
        values.map((value) => ({ ...value, tags: [] })),
      );
    }
  });

  test(`H118: with ${library}, reads do not call an asynchronous check again and again`, async (t) => {
    for (const [more, most] of [
      [{ tags: [] }, callsMax / 10],
      [{}, callsMax],
    ] as const) {
      const { readAll, service, values } = await setUpService(more);
      for (const _ of [1, 2, 3]) {
        const all = await readAll();
        t.deepEqual(
          all,
          values.map((value) => ({ ...value, tags: [] })),
        );
        all[0].tags.push('changed by the caller');
      }
      t.true(service.calls <= most, `${service.calls} calls`);
    }
  });
}

for (const [library, zod] of Object.entries(zods))
  test(`H118: reads and transactions get the defaults of ${library} without its refinements, which may all reject`, async (t) => {
    let calls = 0;
    const down = async (): Promise<boolean> => {
      calls += 1;
      throw new Error('the service is down');
    };
    const name = zod.string().refine(down);
    const variant = zod.object({ kind: zod.literal('a'), name, tags: zod.array(zod.string()).default([]) });
    const list = zod.array(zod.lazy(() => zod.discriminatedUnion('kind', [variant])));
    const { clock, maps, read, store, warnings } = await setUp('client', zod.object({ name: name.refine(down), list }));
    for (const key of ['j', 'k']) await store({ name: key, list: [{ kind: 'a', name: key }] }, key);
    const whole = ['j', 'k'].map((key) => ({ value: { name: key, list: [{ kind: 'a', name: key, tags: [] }] } }));
    t.deepEqual(await read(), whole[1]?.value);
    calls = 0;
    t.like(await clock.run(maps.config.entries()), whole);
    t.like(await clock.run(maps.transaction(({ config }) => config.entries())), whole);
    t.deepEqual([calls, warnings], [0, []]);
  });

test('a refused value names its fields, and has the issues', async (t) => {
  const { clock, maps } = await setUp('client', z.object({ a: z.string(), b: z.array(z.number()) }));
  const error = await clock.failure(maps.config.set('k', { b: [1, 'x'] }));
  t.regex(String(error), /is refused: a: .*; b\.1: /);
  t.like(error, { code: 'PAXAKOS_INVALID', issues: [{ path: ['a'] }, { path: ['b', 1] }] });
});

test('H118: a write removes a field that a transform takes from a loose object', async (t) => {
  const { clock, maps, store, stored } = await setUp(
    'client',
    z.looseObject({}).transform(({ legacy: _legacy, ...rest }) => rest),
  );
  await store({ legacy: 1, other: 2 });
  await clock.run(maps.config.set('k', { legacy: 1, other: 2 }));
  t.deepEqual(await stored(), { other: 2 });
});

test('H118: an asynchronous schema gives each value the default of its own variant and fields', async (t) => {
  const id = z.number().refine(async () => true);
  const schema = z.union([
    z.object({ kind: z.string().regex(/^a/), id }),
    z.object({ kind: z.string(), id }).transform((value) => ({ ...value, isLarge: value.id > 30 })),
  ]);
  const values = Array.from({ length: 40 }, (_, id) => ({ kind: id < 20 ? 'a' : 'b', id }));
  for (const each of [schema, later(schema)]) {
    const { clock, maps, store } = await setUp('client', each);
    for (const value of values) await store(value, `k${value.id + 10}`);
    const all = await clock.run(maps.config.entries());
    t.deepEqual(
      all.map(({ value }) => value),
      await z.array(schema).parseAsync(values),
    );
  }
});

test('H118: a read warns once if the schema refuses a stored value', async (t) => {
  const task = z.object({ due: z.number().refine((due) => due > Date.now()), tags: z.array(z.string()).default([]) });
  for (const schema of [task, later(task)]) {
    const { read, store, warnings } = await setUp('client', schema);
    await store({ due: 1 });
    t.deepEqual([await read(), await read()], [{ due: 1 }, { due: 1 }]);
    t.regex(
      warnings.join('\n'),
      /^the schema of map config refuses a stored value, so a read has returned it without defaults.*$/,
    );
  }
});

test('H118: a read that spares an asynchronous schema a value gives its default, or warns', async (t) => {
  const numbered = (count: number) => Array.from({ length: count }, (_, at) => `kind${at}`);
  const long = 'x'.repeat(64);
  const tags = [numbered(8), numbered(10), numbered(50), [`${long}a`, `${long}b`], [1, '1'], [[1], [1, 1]]];
  for (const kinds of tags) {
    const values = kinds.map((kind) => ({ kind }));
    const last = { ...values.at(-1), unit: 'cent' };
    const isLast = (value: unknown) => JSON.stringify(value) === JSON.stringify(values.at(-1));
    const { read, store, warnings } = await setUp(
      'client',
      custom(async (value) => ({ value: isLast(value) ? last : value })),
    );
    const results: unknown[] = [];
    for (const value of [values[0], ...values]) results.push(await store(value).then(() => read()));
    if (kinds === tags[0]) t.deepEqual([results.at(-1), warnings], [last, []]);
    else t.regex(warnings.join('\n'), /^the schema of map config is asynchronous, .* may omit a default .*$/);
  }
});

const unsteadyIn = (warnings: readonly string[]) =>
  warnings.map((each) => /the field "(\w+)" another default on each call/.exec(each)?.[1] ?? each);

for (const [library, zod] of Object.entries(zods))
  test(`H118: with ${library}, a read leaves out a random default beside a rule that depends on the time`, async (t) => {
    const at = Date.now();
    const rules = [
      (time: number) => time <= Date.now(),
      (time: number) => Math.abs(time - Date.now()) < 86_400_000,
      (time: number) => time <= Date.now() || JSON.parse('{'),
    ];
    for (const rule of rules) {
      const schema = zod.object({
        at: zod.number().refine(rule),
        id: zod.string().default(() => crypto.randomUUID()),
        unit: zod.string().default('cent'),
      });
      for (const each of [schema, later(schema)]) {
        const { read, store, warnings } = await setUp('client', each);
        await store({ at });
        for (const _ of [1, 2]) t.deepEqual(await read(), { at, unit: 'cent' });
        t.deepEqual(unsteadyIn(warnings), ['id']);
      }
    }
  });

test('H118: a steady default of one value does not vouch for the random default of another one', async (t) => {
  const schemaOf = (isAccepted: (kind: string) => boolean) =>
    z
      .object({ kind: z.string().refine(isAccepted) })
      .transform(({ kind }) => ({ kind, id: kind === 'old' ? 'none' : crypto.randomUUID() }));
  for (const isOldRefused of [true, false]) {
    let hasExpired = false;
    const { read, store, warnings } = await setUp(
      'client',
      schemaOf((kind) => kind === 'new' || !hasExpired),
    );
    for (const kind of ['old', 'new']) await store({ kind }, kind);
    t.deepEqual(await read('old'), { kind: 'old', id: 'none' });
    hasExpired = isOldRefused;
    // While the schema accepts the earlier value, only a second read shows the difference.
    if (!isOldRefused) await read('new');
    t.deepEqual([await read('new'), unsteadyIn(warnings)], [{ kind: 'new' }, ['id']]);
  }
});

for (const [library, zod] of Object.entries({ ...zods, 'Zod 3.24': oldest3 as never, 'Zod 4.0': oldest4 as never }))
  test(`H118: with ${library}, a read outlasts transforms that reject after it has learnt of a refinement`, async (t) => {
    const down = () => Promise.reject(new Error('the service is down'));
    const field = zod.string().refine(down).refine(down).or(zod.number().transform(down));
    const failing = zod.preprocess(() => JSON.parse('{'), zod.any());
    const { read, store } = await setUp('client', zod.object({ a: field, b: zod.any().transform(down), c: failing }));
    await store({ a: 'x', b: 1, c: 1 });
    for (const _ of [1, 2]) t.deepEqual(await read(), { a: 'x', b: 1, c: 1 });
  });

for (const [version, zod] of zodVersions.filter(([, { partialRecord }]) => partialRecord !== undefined))
  for (const who of ['member', 'client'])
    test(`H118: on a ${who}, a refined partial record of ${version} is stored and read without further keys`, async (t) => {
      const flags = zod.partialRecord(zod.enum(['mail', 'sms']), zod._default(zod.boolean(), false));
      for (const passes of [() => true, async () => true]) {
        const { clock, maps, stored, read } = await setUp(who, flags.check(zod.refine(passes)));
        await clock.run(maps.config.set('k', { mail: true }));
        t.deepEqual([await stored(), await read()], [{ mail: true }, { mail: true }]);
      }
    });
