// Goal: a request with a limiter and a session costs one read and one entry, and a change of the session one more entry.
import test from 'ava';
import express from 'express';
import { rateLimit } from 'express-rate-limit';
import session from 'express-session';
import { rateLimitStore, type StoreMap, sessionStore } from '../src/index.ts';
import { patient, replacing, startMaps, visit, wallClock } from './store-cluster.ts';

test.serial('a request reads once, and writes once for its count and once for its session', async (t) => {
  const [{ map, other, node }, clock] = [await startMaps(t), wallClock(t)];
  // The monotonic clock follows, so that the stores see no step of the wall clock.
  performance.now = () => clock.ms;
  t.teardown(() => void Reflect.deleteProperty(performance, 'now'));
  let [reads, entries] = [0, 0];
  const counted = (each: StoreMap): StoreMap =>
    replacing(each, { get: (...args: Parameters<StoreMap['get']>) => ++reads && each.get(...args) });
  node.on('apply', ({ entry }) => String(entry?.type) === 'map/batch' && ++entries);
  const store = sessionStore(counted(other), { session, ...patient });
  const app = express()
    .use(rateLimit({ windowMs: 3_600_000, limit: 99, store: rateLimitStore(counted(map), patient) }))
    .use(session({ secret: 's', store, cookie: { maxAge: 3_600_000 }, resave: false, saveUninitialized: false }))
    .use(({ session, url }, response) =>
      response.send(url === '/change' ? Object.assign(session, { at: entries }).id : 'read'),
    );
  const browser = await visit(t, app.listen(0, '127.0.0.1'));
  async function costOf(path: string): Promise<number[]> {
    const before = [reads, entries] as const;
    await browser.get(path);
    return [reads - before[0], entries - before[1]];
  }
  await costOf('/change');
  t.deepEqual(
    [await costOf('/'), await costOf('/change')],
    [
      [1, 1],
      [1, 2],
    ],
  );
  clock.ms += 5_000;
  t.deepEqual(await costOf('/'), [1, 2]);
});
