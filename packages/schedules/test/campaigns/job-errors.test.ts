// Goal: a failed job says why it has failed, within a stated size. Method: a cluster on a virtual clock, and hostile errors.
import test from 'ava';
import { fittedEnd, historyBytesOf } from '../../src/record/schedule-history.ts';
import { errorBytesMax, stackOf, textOf } from '../../src/runs/error-text.ts';
import { jobCluster } from './job-cluster.ts';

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
