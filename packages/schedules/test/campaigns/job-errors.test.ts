// Goal: a failed job says why it has failed, within a stated size. Method: a cluster on a virtual clock, and hostile errors.
import test from 'ava';
import { RetryAfterError, UnrecoverableError } from '../../src/index.ts';
import { fittedEnd, historyBytesOf } from '../../src/record/schedule-history.ts';
import { errorBytesMax, stackOf, textOf } from '../../src/runs/error-text.ts';
import { jobCluster, type Run } from './job-cluster.ts';

function queryDatabase(): never {
  const cause = new Error('duplicate key value violates unique constraint "orders_pkey"');
  throw new Error(`insert into orders values ${'($1, "é"), '.repeat(2_000)} - the statement has failed`, { cause });
}
const bytesOf = (text: unknown): number => Buffer.byteLength(JSON.stringify(text)) - 2;
const whole = /^Error: insert into orders .* … .* has failed, caused by Error: duplicate key .*"orders_pkey"$/;

test('a job and a schedule store both ends of each message, and the stack', async (t) => {
  const cluster = await jobCluster('clients');
  void cluster.handle('x', { job: queryDatabase });
  void cluster.join('x', { job: queryDatabase });
  await cluster.plan('a');
  await cluster.passTo(12.5);
  const [[job], [schedule], history] = [await cluster.jobs(), await cluster.list(), await cluster.history()];
  t.regex(`${job?.error}`, whole);
  for (const run of [job?.last, schedule?.last, history[0]]) {
    t.regex(`${run?.error}`, whole);
    t.regex(`${run?.stack}`, /^at .*queryDatabase/);
    t.true(bytesOf(run?.error) > 1_900 && bytesOf(run?.error) <= 2_000);
  }
  t.is(history.length, 12);
  t.regex(`${history[11]?.error}`, /^Error: insert .* … .*"orders_pkey"$/);
  t.true(bytesOf(history[11]?.error) <= 200);
});

async function exportOrders(): Promise<void> {
  await using _file = { [Symbol.asyncDispose]: () => Promise.reject(new Error('the file cannot be closed')) };
  await using _connection = { [Symbol.asyncDispose]: () => Promise.reject(new TypeError('no connection')) };
  throw new Error('the export has failed', { cause: new Error('disk full') });
}

test('a job and a schedule whose disposals throw too store each error, and the stack of the first', async (t) => {
  const cluster = await jobCluster('clients');
  void cluster.handle('x', { job: exportOrders });
  void cluster.join('x', { job: exportOrders });
  await cluster.plan('a');
  await cluster.passTo(2.5);
  const [job] = await cluster.jobs();
  const [schedule] = await cluster.list();
  for (const run of [job?.last, schedule?.last]) {
    t.is(
      run?.error,
      'Error: the export has failed, caused by Error: disk full; then a disposal threw TypeError: no connection; then a disposal threw Error: the file cannot be closed',
    );
    t.regex(`${run?.stack}`, /^at .*exportOrders/);
  }
});

test('a schedule keeps the stack of its latest failure while later runs succeed', async (t) => {
  const cluster = await jobCluster('clients');
  let runCount = 0;
  void cluster.join('x', { job: () => ([2, 3, 9].includes(++runCount) ? queryDatabase() : undefined) });
  const stacks = async () => (await cluster.history()).map(({ stack }) => stack?.includes('queryDatabase') ?? false);
  await cluster.passTo(5.5);
  t.deepEqual(await stacks(), [false, false, true, false, false]);
  await cluster.passTo(9.5);
  t.deepEqual(await stacks(), [true, ...Array(8).fill(false)]);
});

test('a stored stack is the same wherever the program is installed', async (t) => {
  const stackIn = (url: string, path: string): string | undefined => {
    const frames = [
      `at send (${path}src/mail.ts:3:9)`,
      'at Array.map (<anonymous>)',
      `at async ${url}node_modules/paxakos/job-call.js:1:2`,
      'at process.processTimers (node:internal/timers:5:7)',
    ];
    return stackOf({ stack: ['Error', ...frames].join('\n    ') })?.replaceAll('\\', '/');
  };
  const expected = [
    'at send (src/mail.ts:3:9)',
    'at Array.map (<anonymous>)',
    'at async node_modules/paxakos/job-call.js:1:2',
    'at process.processTimers (node:internal/timers:5:7)',
  ].join('\n');
  t.is(stackIn('file:///app/', '/app/'), expected);
  t.is(stackIn('file:///home/zo%C3%AB/my%20shop%20(2)/', '/home/zoë/my shop (2)/'), expected);
  t.is(stackIn('file:///C:/shop/', 'C:\\shop\\'), expected);
  t.is(stackIn('file:///100%25/', '/100%/'), expected);
  // This stack has no frames of AVA, which may be installed outside the project.
  const error = await new Promise((resolve) => setImmediate(() => resolve(new Error())));
  t.regex(`${stackOf(error)}`, /^at .*\(job-errors\.test\.[jt]s:\d+:\d+\)$/m);
  t.notRegex(`${stackOf(error)}`, /[( ](file:)?\//);
});

test('no error exceeds its size, and a long chain keeps its last cause', (t) => {
  const cycle = new Error('x'.repeat(5_000));
  cycle.cause = cycle;
  const chain = Array.from({ length: 20 }).reduce(
    (cause) => new Error('\0'.repeat(3_000), { cause }),
    new Error('root'),
  );
  const framed = new Error(`\n    at ${'語'.repeat(9_000)}`);
  for (const error of [cycle, chain, framed, '😀'.repeat(3_000), '\ud800'.repeat(900), undefined, Object.create(null)])
    for (const text of [textOf(error), stackOf(error) ?? '']) t.true(bytesOf(text) <= errorBytesMax);
  t.regex(textOf(chain), /caused by Error: root$/);
  t.notRegex(textOf('😀'.repeat(3_000)), /\p{Cs}/u);
});

test('with many schedules, the last run keeps a short error and no stack', (t) => {
  const end = { outcome: 'failed', durationMs: 1, error: 'x'.repeat(2_000), stack: 'at y' } as const;
  const { error, stack } = fittedEnd(end, historyBytesOf(12_000));
  t.deepEqual([bytesOf(error) <= 200, stack], [true, undefined]);
});

test('H111: attemptsMax without failed warns once at the first failure, and the job runs once', async (t) => {
  const cluster = await jobCluster('clients');
  const job = queryDatabase;
  void cluster.handle('x', { job, attemptsMax: 5 });
  void cluster.handle('x', { job, kind: 'meant', attemptsMax: 5, failed: 'skip' });
  void cluster.handle('x', { job, kind: 'plain' });
  void cluster.join('x', { job, attemptsMax: 4, interrupted: 'retry' });
  const advice = () =>
    cluster.warnings.flatMap((text) => /"(\w+)".*attemptsMax: (\d).*failed: 'retry'/.exec(text)?.slice(1).join() ?? []);
  await cluster.passTo(0.8);
  t.deepEqual(advice(), []);
  await cluster.passTo(3.5);
  for (const kind of ['mail', 'meant', 'plain'])
    for (const key of 'ab') await cluster.clock.run(cluster.api.plan(kind, key));
  await cluster.passTo(6.5);
  t.deepEqual([advice(), cluster.runs.length], [['report,4', 'mail,5'], 6]);
});

test('H111: jitter without failed warns once at the first failure that is not retried', async (t) => {
  const cluster = await jobCluster('clients');
  void cluster.handle('x', { job: queryDatabase, jitter: 0.5 });
  void cluster.handle('x', { job: queryDatabase, kind: 'meant', jitter: 0.5, failed: 'skip' });
  void cluster.handle('x', { job: () => Promise.reject(new RetryAfterError(60_000)), kind: 'later', jitter: 0.5 });
  for (const kind of ['mail', 'meant', 'later'])
    for (const key of 'ab') await cluster.clock.run(cluster.api.plan(kind, key));
  await cluster.passTo(6.5);
  const advised = cluster.warnings.flatMap((text) => /"(\w+)".*jitter: 0.5.*failed: 'retry'/.exec(text)?.[1] ?? []);
  t.deepEqual([advised, cluster.runs.length], [['mail'], 6]);
});

test('a job and a schedule store the text of any thrown value, and their workers go on', async (t) => {
  const cluster = await jobCluster('clients');
  const refuse = (): never => queryDatabase();
  const response = { status: 402, headers: { authorization: 'Bearer x' } };
  const hostile = Object.fromEntries(['name', 'message', 'stack', 'cause'].map((name) => [name, { get: refuse }]));
  const values: Record<string, readonly [unknown, string]> = {
    a: [Object.assign(Object.create(null), response), '{ status: 402, … }'],
    b: [Object.defineProperties({ status: 402 }, hostile), '{ status: 402 }'],
    c: [new Proxy({}, { has: refuse, get: refuse }), 'a value without a text'],
    d: [new Error('declined', { cause: response }), 'Error: declined, caused by { status: 402, … }'],
    e: [{ message: 'declined', status: 402, cause: 'no funds' }, 'Error: declined { status: 402 }, caused by no funds'],
    f: [undefined, 'undefined'],
  };
  void cluster.handle('x', { job: ({ key }) => Promise.reject(values[key]?.[0]) });
  void cluster.join('x', { job: () => Promise.reject(response) });
  for (const key of Object.keys(values)) await cluster.plan(key);
  await cluster.passTo(3.5);
  t.deepEqual(
    Object.fromEntries((await cluster.jobs()).map(({ key, error }) => [key, error])),
    Object.fromEntries(Object.entries(values).map(([key, [, text]]) => [key, text])),
  );
  t.like(await cluster.list(), [{ last: { error: '{ status: 402, … }' } }]);
  t.regex(cluster.warnings.join('\n'), /its job has failed \(\{ status: 402, … \}.*\. The tick is not retried$/m);
});

test('the warning about a failed attempt names the key, and says whether a retry follows', async (t) => {
  const cluster = await jobCluster('clients');
  const retry = { failed: 'retry', attemptsMax: 2, backoffMs: 10 } as const;
  const fail = (error: Error) => () => Promise.reject(error);
  const obey = ({ signal }: Run) =>
    new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)));
  const cancel = ({ kind, key }: Run) =>
    cluster.api
      .cancel(kind, key)
      .then(() => cluster.api.jobs(kind))
      .then(queryDatabase);
  const twice = ['is retried, with attempt 2 of 2', 'is not retried, because attempt 2 was its last one'];
  const kinds = {
    plain: [{ job: queryDatabase }, ['is not retried']],
    jittered: [{ jitter: 0.5, job: queryDatabase }, ['is not retried']],
    retried: [{ ...retry, job: queryDatabase }, twice],
    asking: [{ attemptsMax: 2, job: fail(new RetryAfterError(10)) }, twice],
    hopeless: [{ ...retry, job: fail(new UnrecoverableError('no')) }, ['is not retried']],
    slow: [{ ...retry, timeoutMs: 100, job: obey }, twice],
    cancelled: [{ ...retry, job: cancel }, ['is not retried, because it was cancelled or planned anew']],
  } as const;
  for (const [kind, [work]] of Object.entries(kinds)) {
    void cluster.handle('x', { kind, ...work });
    await cluster.clock.run(cluster.api.plan(kind, 'ada'));
  }
  await cluster.passTo(5);
  for (const [kind, [, sequels]] of Object.entries(kinds)) {
    const told = cluster.warnings.filter((text) => text.includes(`"${kind}"`));
    t.deepEqual(
      told.flatMap((text) => /he job "ada" (is [^.]*)/.exec(text)?.[1] ?? []),
      [...sequels],
      kind,
    );
    t.is(cluster.runs.filter((run) => run.kind === kind).length, sequels.length, kind);
  }
});

test('handle: a claim and a failure store the data as it was planned, even if the handler changes it', async (t) => {
  const cluster = await jobCluster('clients');
  const planned = { list: [{ zero: -0 }], text: '"token":-1 \ud800' };
  const job = ({ data }: Run): never => {
    (data as typeof planned).list.pop();
    throw new Error('no');
  };
  void cluster.handle('x', { jobMs: 1_000, job });
  await cluster.plan('a', undefined, planned);
  await cluster.started(1);
  const [running] = await cluster.jobs();
  await cluster.clock.pass(1_200);
  const [ended] = await cluster.jobs();
  t.deepEqual([running?.state, running?.data], ['running', planned]);
  t.deepEqual([ended?.last?.outcome, ended?.data], ['failed', planned]);
});
