// Compares what a map stores, and what a job's handler gets, with the result of Zod itself. Each value is the first one of a new schema
// once, because paxakos learns only from the first run that a schema is asynchronous.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { startReplica } from 'paxakos';
import { runCases } from './run-cases.mjs';

const load = createRequire(import.meta.url);
const { exports } = load('zod/package.json');
const entryPoints = ['', '/v3', '/v4', '/mini'].filter((path) => `.${path}` in exports).map((path) => `zod${path}`);

const isGood = async (text) => text !== 'bad';
const failing = () => Promise.reject(new Error('the database is down'));
const orders = [{ item: 'tea', coupon: 'good' }, { item: 'tea', coupon: 'bad' }, { item: 'tea' }, { item: 7 }];

/** Returns a function for each schema that builds it. `zod/mini` has functions where the others have methods. */
function schemasOf(z) {
  const isMini = z.string().refine === undefined;
  const refined = (schema, check) => (isMini ? schema.check(z.refine(check)) : schema.refine(check));
  const mapped = (schema, map) => (isMini ? z.pipe(schema, z.transform(map)) : schema.transform(map));
  const defaulted = (schema, value) => (isMini ? z._default(schema, value) : schema.default(value));
  const order = (coupon) => z.object({ item: z.string(), coupon });
  const plain = () => z.object({ item: z.string() });
  return {
    'a default': () => order(defaulted(z.string(), 'none')),
    'a synchronous check': () => order(refined(z.string(), (text) => text !== 'bad')),
    'an asynchronous check and a default': () => order(refined(defaulted(z.string(), 'none'), isGood)),
    'a check that returns a promise': () => order(z.optional(refined(z.string(), (text) => isGood(text)))),
    'an asynchronous transform': () => order(mapped(z.string(), async (text) => text.toUpperCase())),
    'a union whose first variant is asynchronous': () => z.union([order(refined(z.string(), isGood)), plain()]),
    'a union whose last variant is asynchronous': () => z.union([plain(), order(refined(z.string(), isGood))]),
    'an intersection': () => z.intersection(plain(), z.object({ coupon: refined(z.string(), isGood) })),
    // Zod itself would leave the second rejection unhandled.
    'two checks that reject': () =>
      z.object({ item: refined(z.string(), failing), coupon: refined(z.string(), failing) }),
  };
}

const samples = entryPoints.flatMap((entryPoint) =>
  Object.entries(schemasOf(load(entryPoint).z ?? load(entryPoint))).map(([title, build], at) => ({
    title: `${entryPoint}: ${title}`,
    names: orders.map((_, first) => `${entryPoint.replace('/', '-')}-${at}-${first}`),
    build,
  })),
);
const maps = Object.fromEntries(samples.flatMap(({ names, build }) => names.map((name) => [name, build()])));
const replica = await startReplica({ storage: process.argv[2], maps, schedules: true, logger: false });

/** Resolves to the value that the map has stored, or to the code of its refusal. */
async function stored(map, key, value) {
  const refusal = await map.set(key, value).then(
    () => undefined,
    (error) => error.code ?? error.message,
  );
  return refusal ?? (await map.get(key)).value;
}

async function handled(kind, schema, data) {
  const done = new AbortController();
  await replica.schedules.plan(kind, 'k', { data });
  await replica.schedules.handle(kind, (job) => done.abort(job.data), { schema, failed: 'retry', signal: done.signal });
  return done.signal.reason;
}

async function compare({ names, build }) {
  const expected = await Promise.all(orders.map((order) => build().safeParseAsync(order)));
  for (const [first, name] of names.entries()) {
    for (const at of [first, ...orders.keys()])
      assert.deepEqual(await stored(replica.maps[name], `k${at}`, orders[at]), expected[at].data ?? 'PAXAKOS_INVALID');
  }
  assert.deepEqual(await handled(names[0], build(), orders[0]), expected[0].data);
}

async function survive({ names: [name] }) {
  for (const _ of ['first', 'second']) await assert.rejects(replica.maps[name].set('k', orders[0]), /database is down/);
}

await runCases(
  Object.fromEntries(
    samples.map((each) => [each.title, () => (each.title.endsWith('reject') ? survive : compare)(each)]),
  ),
);
await replica.stop();
