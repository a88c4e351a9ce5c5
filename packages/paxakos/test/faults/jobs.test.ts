// Goal: jobs behave alike at each entrance, with fake timers, bad arguments, and without schedules. Method: real members in this process.
import { dataFolder, until } from '@paxakos/testing';
import { install } from '@sinonjs/fake-timers';
import test, { type ExecutionContext } from 'ava';
import { connect, startNode, startReplica, type ValueSchema } from '../../src/index.ts';

const common = { maps: { holds: true }, schedules: true, logger: false } as const;
const busOf = (name: string) => ({ members: [{ id: 'a' }], transport: `memory:${name}` });
const entrances = {
  startReplica: (t: ExecutionContext, more = {}) => startReplica({ ...common, storage: dataFolder(t), ...more }),
  startNode: (_: ExecutionContext, more = {}) => startNode({ ...common, ...busOf('node'), id: 'a', ...more }),
  async connect(t: ExecutionContext, more = {}) {
    const node = await startNode({ ...common, ...busOf('client'), id: 'a' });
    t.teardown(() => node.stop());
    return connect({ ...common, ...busOf('client'), ...more });
  },
};

for (const [name, start] of Object.entries(entrances)) {
  test.serial(`${name}: an advance of fake timers runs each job, its retry and its sequel on time`, async (t) => {
    const clock = install({
      now: Date.now(),
      toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance', 'Date'],
    });
    t.teardown(() => clock.uninstall());
    await using process = await start(t);
    const { maps, schedules } = process;
    const [startedAt, hourMs] = [Date.now(), 3_600_000];
    const runs: string[] = [];
    const note = (what: string): number => runs.push(`${what} ${Math.floor((Date.now() - startedAt) / hourMs)}`);
    void schedules.handle('mail', () => note('mail'));
    void schedules.handle<{ count: number }>(
      'expire',
      async ({ key, data, attempt }) => {
        note('expire');
        if (attempt < data.count) throw new Error('not yet');
        await schedules.plan('mail', key);
      },
      { failed: 'retry', backoffMs: hourMs },
    );
    await clock.tickAsync(1);
    await maps.transaction((_, { plan }) =>
      plan('expire', 'a', { at: new Date(startedAt + 1_000 * hourMs), data: { count: 2 } }),
    );
    await clock.tickAsync(1_003 * hourMs);
    t.deepEqual(runs, ['expire 1000', 'expire 1001', 'mail 1001']);
  });

  test.serial(`${name}: without schedules, a transaction that plans changes nothing`, async (t) => {
    for (const off of name === 'connect'
      ? [{ schedules: false }]
      : [{ schedules: false }, { flags: { schedules: false } }]) {
      await using process = await start(t, off);
      const order = process.maps.transaction(({ holds }, { plan }) => [holds.set('a', 1), plan('mail', 'a')]);
      await t.throwsAsync(order, { code: 'PAXAKOS_INVALID', message: /schedules: true/ }, JSON.stringify(off));
      t.is(await process.maps.holds.get('a'), undefined);
    }
  });
}

test.serial('each bad argument is named, and stores nothing', async (t) => {
  await using node = await entrances.startNode(t);
  const { maps, schedules } = node;
  const plans = [
    ...['', 5, 'a\nb', 'k'.repeat(256)].map((kind) => [/the kind/, kind, 'a']),
    ...['', 5, undefined, '\ud800', 'k'.repeat(513)].map((key) => [/the key/, 'mail', key]),
    ...[5, '2030-01-01', null, new Date(Number.NaN), new Date(-1), new Date(8e15)].map((at) => [
      /plan\.at/,
      'mail',
      'a',
      { at },
    ]),
    ...[{ when: new Date() }, 1n, () => {}, 'x'.repeat(1_008 * 1_024 - 1)].map((data) => [
      /\.data/,
      'mail',
      'a',
      { data },
    ]),
    ...[new Date(), null, 5, { delay: 5 }].map((options) => [/plan/, 'mail', 'a', options]),
  ] as unknown as [RegExp, string, string][];
  for (const [message, ...given] of plans) {
    await t.throwsAsync(schedules.plan(...given), { code: 'PAXAKOS_INVALID', message });
    await t.throwsAsync(
      maps.transaction((_, { plan }) => plan(...given)),
      { code: 'PAXAKOS_INVALID', message },
    );
  }
  for (const [option, value] of Object.entries({
    concurrency: 0,
    schema: {},
    failed: 'again',
    backoffMs: 5,
    overlap: 'skip',
    signal: 1,
  }))
    await t.throwsAsync(
      schedules.handle('mail', () => {}, { [option]: value }),
      { message: new RegExp(`handle.*${option}`) },
    );
  for (const [option, value] of Object.entries({ state: 'done', after: 1, limit: 1_001 }))
    await t.throwsAsync(schedules.jobs('mail', { [option]: value }), { message: new RegExp(`jobs.${option}`) });
  await t.throwsAsync(schedules.handle('mail', 5 as never), { message: /the handler/ });
  for (const kind of 'abcdefgh') void schedules.handle(kind, () => {}, { concurrency: 1_000 });
  await t.throwsAsync(
    schedules.handle('a', () => {}),
    { message: /already handles/ },
  );
  await t.throwsAsync(
    schedules.handle('i', () => {}, { concurrency: 193 }),
    { message: /8,192/ },
  );
  const { plan } = await maps.transaction((_, jobs) => jobs);
  t.throws(() => plan('mail', 'late'), { message: /has returned/ });
  t.deepEqual(await schedules.jobKinds(), []);
});

test.serial('the largest job runs, and a schema types its data or fails it', async (t) => {
  await using client = await entrances.connect(t);
  const { schedules } = client;
  const [kind, key] = ['語'.repeat(255), '語\n'.repeat(256)];
  const validate = (value: unknown) => (typeof value === 'string' ? { value } : { issues: [{ message: 'no text' }] });
  const schema: ValueSchema<string> = { '~standard': { version: 1, validate } };
  await schedules.plan(kind, 'old', { data: 5 });
  await schedules.plan(kind, key, { data: 'x'.repeat(1_008 * 1_024 - 2) });
  const runs: unknown[] = [];
  void schedules.handle(kind, (run) => runs.push(run.key, run.data.length), { schema, concurrency: 1 });
  await until('the job has run', () => runs.length > 0);
  t.deepEqual(runs, [key, 1_008 * 1_024 - 2]);
  t.regex(String((await schedules.job(kind, 'old'))?.error), /no text/);
});
