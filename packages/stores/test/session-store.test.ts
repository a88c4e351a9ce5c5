// Goal: sessions end at the date of their cookies, and a slow request never revives one or undoes a change. Method: the real libraries.
import type { Server } from 'node:http';
import { promisify } from 'node:util';
import { isVerifying, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import session from 'express-session';
import { type SessionStore, type StoreMap, sessionStore } from '../src/index.ts';
import { libraries } from './libraries.ts';
import { gate, patient, startMaps, visit, wallClock, warningsOf } from './store-cluster.ts';

const secret = 'x'.repeat(32);
const hourMs = 3_600_000;
interface Data {
  user?: string;
  cookie: { maxAge?: number | null | undefined };
}

/** Both libraries get the same routes. */
function actions(slow: ReturnType<typeof gate>): Record<string, (data: Data) => unknown> {
  return {
    read: () => {},
    login: (data) => (data.user = 'ada'),
    rename: (data) => (data.user = 'bob'),
    remember: (data) => (data.cookie.maxAge = 100 * hourMs),
    hurry: (data) => (data.cookie.maxAge = 60_000),
    slowRead: slow.wait,
    slowChange: (data) => slow.wait().then(() => (data.user = 'late')),
  };
}

const servers = {
  async express(map: StoreMap, slow: ReturnType<typeof gate>, options = {}, { express, session } = libraries.newest) {
    const store = sessionStore(map, { session, ...patient });
    const app = express().set('env', 'test');
    app.use(
      session({
        secret,
        store,
        resave: false,
        saveUninitialized: false,
        rolling: true,
        cookie: { maxAge: hourMs },
        ...options,
      }),
    );
    app.get('/logout', (request, response) => request.session.destroy(() => response.end()));
    app.get('/regenerate', (request, response) => request.session.regenerate(() => response.end()));
    app.get('/:action', async ({ session, params }, response) => {
      await actions(slow)[params.action]?.(session);
      response.send((session as Data).user ?? 'nobody');
    });
    return app.listen(0, '127.0.0.1');
  },
  'express with resave': (map: StoreMap, slow: ReturnType<typeof gate>) => servers.express(map, slow, { resave: true }),
  async fastify(map: StoreMap, slow: ReturnType<typeof gate>, { fastify, cookie, fastifySession } = libraries.newest) {
    const app = fastify();
    await app.register(cookie);
    const store = sessionStore(map, patient);
    await app.register(fastifySession, {
      secret,
      store,
      saveUninitialized: false,
      cookie: { secure: false, maxAge: hourMs },
    });
    app.get('/logout', ({ session }) => session.destroy().then(() => ''));
    app.get('/twice', async (_, reply) => {
      void reply.send('first');
    });
    app.get('/regenerate', ({ session }) => session.regenerate().then(() => ''));
    app.get<{ Params: { action: string } }>('/:action', async ({ session, params }) => {
      await actions(slow)[params.action]?.(session as Data);
      return (session as Data).user ?? 'nobody';
    });
    await app.listen({ port: 0, host: '127.0.0.1' });
    return app.server;
  },
};

type Start = (map: StoreMap, slow: ReturnType<typeof gate>) => Promise<Server>;
const versions: Record<string, Start> = {
  ...servers,
  '@fastify/session 11.1': (map, slow) => servers.fastify(map, slow, libraries.beforeGenerations()),
  '@fastify/session 10.9': (map, slow) => servers.fastify(map, slow, libraries.oldest()),
  ...(isVerifying && { 'oldest express': (map, slow) => servers.express(map, slow, {}, libraries.oldest()) }),
};

for (const [library, start] of Object.entries(versions)) {
  async function setUp(t: ExecutionContext) {
    const [{ map }, slow, clock] = [await startMaps(t), gate(), wallClock(t)];
    const browser = await visit(t, await start(map, slow));
    await browser.get('/login');
    /** Lets another request overtake a slow one. The browser keeps its first cookie. */
    async function overtake(slowPath: string, path: string): Promise<void> {
      const [first, running] = [browser.cookie, browser.get(slowPath)];
      await slow.arrived;
      await browser.get(path);
      clock.ms += 5_000;
      slow.open();
      await running;
      browser.cookie = first;
    }
    return { map, clock, browser, overtake };
  }

  test.serial(
    `${library}: a session ends at the date of its cookie, although its key remains, and a request moves that date`,
    async (t) => {
      const { map, clock, browser } = await setUp(t);
      for (const _ of [1, 2]) {
        clock.ms += hourMs - 1;
        t.is(await browser.get('/read'), '200 ada');
      }
      await browser.get('/remember');
      clock.ms += 99 * hourMs;
      t.is(await browser.get('/hurry'), '200 ada');
      clock.ms += 60_000;
      t.is(await browser.get('/read'), '200 nobody');
      t.is((await map.entries()).length, 1);
    },
  );

  // In 10.9, `regenerate` does not destroy the former session.
  for (const slowPath of ['/slowRead', '/slowChange'])
    for (const path of library.endsWith('10.9') ? ['/logout'] : ['/logout', '/regenerate'])
      test.serial(`${library}: ${slowPath} does not revive a session after ${path}`, async (t) => {
        const { browser, overtake } = await setUp(t);
        await overtake(slowPath, path);
        t.is(await browser.get('/read'), '200 nobody');
      });

  test.serial(`${library}: a slow request that only reads does not undo a change`, async (t) => {
    const { browser, overtake } = await setUp(t);
    await overtake('/slowRead', '/rename');
    t.is(await browser.get('/read'), '200 bob');
  });

  for (const [path, laterMs, user] of [
    ['/remember', 2 * hourMs, 'ada'],
    ['/hurry', 120_000, 'nobody'],
  ] as const)
    test.serial(`${library}: a slow request does not undo ${path}`, async (t) => {
      const { browser, overtake, clock } = await setUp(t);
      await overtake('/slowRead', path);
      clock.ms += laterMs;
      t.is(await browser.get('/read'), `200 ${user}`);
    });

  test.serial(`${library}: the requests of one page write once`, async (t) => {
    const { map, clock, browser } = await setUp(t);
    const [before] = await map.entries();
    clock.ms += 5_000;
    const answers = await Promise.all(Array.from({ length: 30 }, () => browser.get('/read')));
    t.deepEqual(new Set(answers), new Set(['200 ada']));
    t.like(await map.entries(), [{ version: (before?.version ?? 0) + 1 }]);
  });
}

test.serial('sessionStore: only a @fastify/session before 11.2 gets a warning, which names that version', async (t) => {
  const [{ map }, warnings] = [await startMaps(t), warningsOf(t)];
  for (const [library, count] of [
    ['fastify', 0],
    ['@fastify/session 11.1', 1],
  ] as const) {
    const browser = await visit(t, await (versions[library] as Start)(map, gate()));
    for (const path of ['/login', '/rename']) await browser.get(path);
    t.is(warnings.filter((text) => text.includes('@fastify/session before 11.2')).length, count);
  }
});

test.serial('fastify: a handler that answers twice does not end the server', async (t) => {
  const { map } = await startMaps(t);
  const browser = await visit(t, await servers.fastify(map, gate()));
  await browser.get('/login');
  t.is(await browser.get('/twice'), '200 first');
  t.is(await browser.get('/read'), '200 ada');
});

// From 5.12.13 on, Fastify drops the second answer itself, and no callback throws.
test.serial('the oldest Fastify: if a handler answers twice, the log has the cause', async (t) => {
  const { map } = await startMaps(t);
  const warnings = warningsOf(t);
  const browser = await visit(t, await servers.fastify(map, gate(), libraries.oldest()));
  await browser.get('/login');
  t.is(await browser.get('/twice'), '200 first');
  await until('the warning', () => /sessionStore: a callback has thrown: .*headers/.test(warnings.join()));
  t.is(await browser.get('/read'), '200 ada');
});

test.serial('sessionStore: the log describes a value that a callback throws, without its nested fields', async (t) => {
  const [{ map }, warnings] = [await startMaps(t), warningsOf(t)];
  const store = sessionStore(map, patient);
  const response = Object.assign(Object.create(null), { status: 402, error: 'declined', headers: { token: 'x' } });
  store.get('a', () => {
    throw response;
  });
  await until('the warning', () => warnings.length > 0);
  t.deepEqual(warnings, ['sessionStore: a callback has thrown: { status: 402, error: "declined" }']);
});

test.serial('sessionStore: the calls for tools work, and the stored form stays', async (t) => {
  const [{ map }, clock] = [await startMaps(t), wallClock(t)];
  const store = sessionStore(map, { session, idleMs: 1_000, ...patient });
  const call = (name: keyof SessionStore, ...args: unknown[]): Promise<unknown> =>
    Reflect.apply(promisify(store[name]), store, args);
  const [long, expires] = ['x'.repeat(5_000), new Date(clock.ms + 22.5 * 24 * hourMs)];
  await call('set', 'a', { cookie: { expires }, at: new Date(0) });
  t.like(await map.entries(), [
    {
      key: 'session:a',
      value: {
        expiresAt: 1_801_944_000_000,
        cookie: { expires: '2027-02-06T20:00:00.000Z' },
        data: '{"at":"1970-01-01T00:00:00.000Z"}',
      },
    },
  ]);
  await Promise.all(
    Array.from({ length: 600 }, (_, at) => call('set', `${long}${at}`, { cookie: { expires: null }, at })),
  );
  await call('set', 'past', { cookie: { expires: new Date(0) } });
  await call('touch', 'absent', { cookie: { expires } });
  await call('touch', 'a', { cookie: { expires: new Date(clock.ms + 1) } });
  t.is(await call('length'), 601);
  t.like(await call('get', `${long}7`), { at: 7 });
  clock.ms += 1_000;
  t.deepEqual(Object.keys((await call('all')) as object), ['a']);
  await map.set('foreign', 1);
  await call('clear');
  t.like(await map.entries(), { length: 1 });
});

test.serial('sessionStore: a mistake is named at once', async (t) => {
  const { map } = await startMaps(t);
  for (const [create, message] of [
    [() => sessionStore(undefined as never), /the map is undefined: pass one map/],
    [() => sessionStore(map, { session: undefined as never }), /session is undefined: for express-session/],
    [() => sessionStore(map, { ttl: 5 } as never), /sessionStore.ttl is 5: there is no such option/],
    [() => sessionStore(map, { idleMs: 0 }), /idleMs is 0/],
    [() => sessionStore(map, { timeoutMs: '5s' as never }), /timeoutMs is '5s'/],
    [
      () => session({ secret, resave: false, saveUninitialized: false, store: sessionStore(map) as never }),
      /import session from/,
    ],
  ] as const)
    t.throws(create, { code: 'PAXAKOS_INVALID', message });
});
