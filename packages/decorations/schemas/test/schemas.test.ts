// Goal: an entry that its schema refuses never reaches the log. Method: a node on a virtual clock, with schemas from Zod.
import { add, DecoratedCluster, type TestEntry } from '@paxakos/testing';
import test from 'ava';
import { z } from 'zod';
import { type EntrySchemas, schemas } from '../src/index.ts';

const started = (byType: EntrySchemas) =>
  new DecoratedCluster({ ids: ['a'], decorate: (builder) => builder.with(schemas(byType)) }).startAll();
const entry = (id: string, fields: object) => ({ id, type: 'add', ...fields }) as TestEntry;
const applied = (cluster: Awaited<ReturnType<typeof started>>) =>
  cluster.events('a', 'apply').flatMap((event) => event.entry ?? []);

test('schemas: refuses an entry with the path of each problem, and appends what the schema returns', async (t) => {
  const cluster = await started({ add: z.strictObject({ value: z.number(), unit: z.string().default('kg') }) });
  const error = await cluster.clock.failure(cluster.node('a').append(entry('1', { value: '5' })));
  t.like(error, { code: 'PAXAKOS_INVALID' });
  t.regex(String(error), /entry of type "add" is refused by its schema: value: .*expected number/);
  await cluster.append('a', entry('2', { value: 5 }));
  t.deepEqual<unknown, unknown>(applied(cluster), [{ id: '2', type: 'add', value: 5, unit: 'kg' }]);
  await cluster.stopAll();
});

test('schemas: entries keep their order behind an asynchronous schema, also if it refuses or throws', async (t) => {
  const validate = async (fields: unknown) => {
    const { value } = fields as { value: number };
    await new Promise<void>((resolve) => cluster.clock.view().after(100 - value, resolve));
    if (value === 3) throw new Error('down');
    return value === 2 ? { issues: [{ message: 'not two' }] } : { value: { value } };
  };
  const cluster: Awaited<ReturnType<typeof started>> = await started({
    add: { '~standard': { version: 1, validate } },
  });
  const appends = [1, 2, 3, 4, 5].map((value) => cluster.node('a').append(entry(`${value}`, { value })));
  const results = await cluster.clock.run(Promise.allSettled(appends));
  await cluster.level();
  t.deepEqual(
    results.map((result) => (result.status === 'rejected' ? result.reason.code : 'ok')),
    ['ok', 'PAXAKOS_INVALID', 'PAXAKOS_INVALID', 'ok', 'ok'],
  );
  t.deepEqual(
    applied(cluster).map(({ id }) => id),
    ['1', '4', '5'],
  );
  await cluster.stopAll();
});

test('schemas: a type without a schema passes, and a value that is no schema is refused', async (t) => {
  const cluster = await started({});
  t.is(await cluster.append('a', add()), 1);
  await cluster.stopAll();
  t.throws(() => schemas({ add: true as never }), { message: /^schemas\.add is true: pass a Standard Schema/ });
});

test('H123 schemas: an entry without a schema waits for an earlier check, until its signal or the stop', async (t) => {
  const cluster = await started({
    setting: { '~standard': { version: 1, validate: () => new Promise(() => {}) } },
  } as never);
  const node = cluster.node('a');
  const codeOf = (call: Promise<unknown>): Promise<unknown> => call.then(undefined, ({ code }) => code);
  const leaving = new AbortController();
  const hanging = codeOf(node.append({ id: '1', type: 'setting', value: 1 }));
  const [aborted, patient] = [{ signal: leaving.signal }, {}].map((options, at) =>
    codeOf(node.append(entry(`${at + 2}`, { value: 1 }), options)),
  );
  await cluster.clock.pass(5_000);
  leaving.abort();
  t.is(await aborted, 'PAXAKOS_ABORTED');
  t.deepEqual(applied(cluster), []);
  await cluster.stopAll();
  t.deepEqual([await hanging, await patient], ['PAXAKOS_SHUT_DOWN', 'PAXAKOS_SHUT_DOWN']);
});

test('schemas: a refinement of Zod that rejects refuses its entry, and leaves no rejection unhandled', async (t) => {
  const down = () => Promise.reject(new Error('the service is down'));
  const cluster = await started({ add: z.object({ value: z.number().refine(down) }) });
  for (const id of ['1', '2'])
    t.regex(String(await cluster.clock.failure(cluster.node('a').append(entry(id, { value: 1 })))), /service is down/);
  await new Promise(setImmediate);
  await cluster.stopAll();
});
