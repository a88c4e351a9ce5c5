// Goal: a job that blocks, hangs or throws is noticed, and does not stop its schedule. Method: members and clients on a virtual clock. A
// pause of a process stands for a block of its event loop.
import test from 'ava';
import { type Call, kinds, range, scheduleCluster } from './schedule-cluster.ts';

const forever = (): Promise<never> => new Promise(() => {});
const fail = (): Promise<never> => Promise.reject(new Error('no paper'));
const once = '1 0 0 * * *';

for (const kind of kinds) {
  test(`${kind}: a success that is recorded only after the loss of the lock ends the attempts`, async (t) => {
    const cluster = await scheduleCluster(kind);
    cluster.joinAll({ expression: once, missed: 'all', interrupted: 'retry', job: ({ id }) => cluster.pause(id) });
    await cluster.clock.until(() => cluster.calls.length === 2);
    const [first, second] = cluster.calls.map(({ id }) => id) as [string, string];
    await cluster.clock.pass(500);
    cluster.resume(first);
    await cluster.clock.pass(8_000);
    t.like(await cluster.list(first), [{ running: [], counts: { succeeded: 1, interrupted: 1 } }]);
    cluster.resume(second);
    await cluster.clock.pass(5_000);
    t.is(cluster.attempts, '1#1 1#2');
    t.like(await cluster.list(), [{ last: { outcome: 'succeeded' }, counts: { succeeded: 2, interrupted: 0 } }]);
    t.like(
      await cluster.history(),
      [2, 1].map((attempt) => ({ attempt, outcome: 'succeeded' })),
    );
  });

  test(`${kind}: a run that outlives its lock, because its loop was blocked, is repeated, and the log says why`, async (t) => {
    const cluster = await scheduleCluster(kind);
    cluster.joinAll({ expression: once, missed: 'all', interrupted: 'retry', jobMs: 100 });
    await cluster.clock.until(() => cluster.calls.length === 1);
    const { id } = cluster.lastCall;
    cluster.pause(id);
    await cluster.clock.pass(8_000);
    cluster.resume(id);
    await cluster.clock.pass(5_000);
    t.like(await cluster.list(), [{ counts: { succeeded: 1, interrupted: 1 } }]);
    t.regex(
      cluster.warnings.join('\n'),
      /event loop was blocked.* for [\d.]+ s.*Pass durationMs: \d+000.*worker thread/,
    );
  });

  test(`${kind}: with durationMs, a job may block its loop for longer than the other locks last`, async (t) => {
    const cluster = await scheduleCluster(kind);
    cluster.joinAll({ expression: once, interrupted: 'retry', jobMs: 100, durationMs: 20_000 });
    await cluster.clock.until(() => cluster.calls.length === 1);
    cluster.pause(cluster.lastCall.id);
    await cluster.clock.pass(9_000);
    cluster.resume(cluster.lastCall.id);
    await cluster.clock.pass(3_000);
    t.deepEqual([cluster.attempts, cluster.warnings], ['1#1', []]);
  });

  test(`${kind}: a process whose job always throws fails one tick at most, whichever it is`, async (t) => {
    const cluster = await scheduleCluster(kind);
    for (const name of cluster.workers)
      for (const id of cluster.workers) void cluster.join(id, { name, job: () => id === name && fail() });
    await cluster.passTo(20.9);
    const failures = (await cluster.list()).map(({ counts }) => counts.failed);
    t.true(cluster.calls.length === 60 && Math.max(...failures) <= 1, failures.join());
  });

  test(`${kind}: 30 schedules spread over the processes, although one has started first`, async (t) => {
    const cluster = await scheduleCluster(kind);
    for (const id of cluster.workers) {
      for (const at of range(1, 30)) void cluster.join(id, { name: `job ${at}` });
      await cluster.clock.pass(1_000);
    }
    await cluster.passTo(4.9);
    const shares = cluster.workers.map(
      (id) => cluster.calls.filter((call) => call.tick === 4 && call.id === id).length,
    );
    t.true(Math.min(...shares) >= 4, shares.join());
  });

  test(`${kind}: a run that never ends is overdue, and a revocation revives its sole process`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const [id, other] = cluster.workers;
    void cluster.join(id, { job: ({ tick }) => tick === 1 && forever() });
    await cluster.passTo(3.5);
    t.like(await cluster.list(other), [{ isOverdue: false, blockedTicks: 0 }]);
    await cluster.passTo(12.5);
    t.like(await cluster.list(other), [{ isOverdue: true, blockedTicks: 11 }]);
    t.regex(cluster.warnings[0] as string, /is overdue.*timeoutMs.*revoke the lock "paxakos\/schedule\/0\/report"/);
    await cluster.clock.run(cluster.worker(other).locks.revoke('paxakos/schedule/0/report'));
    await cluster.passTo(16.5);
    t.like(await cluster.list(other), [{ isOverdue: false, counts: { interrupted: 1, missed: 12 } }]);
    t.is(cluster.lastCall.tick, 16);
  });

  test(`${kind}: a revoked run is given up after graceMs, although its lock has expired earlier`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const [id, other] = cluster.workers;
    void cluster.join(id, { graceMs: 10_000, job: ({ tick }) => tick === 1 && forever() });
    await cluster.passTo(2.5);
    await cluster.clock.run(cluster.worker(other).locks.revoke('paxakos/schedule/0/report'));
    await cluster.passTo(11.5);
    t.deepEqual(cluster.ticks, [1]);
    await cluster.passTo(15.5);
    t.is(cluster.lastCall.tick, 15);
  });

  test(`${kind}: a sole process waits for its overdue job, although it has lost the lock`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const [id] = cluster.workers;
    void cluster.join(id, { jobMs: 14_300 });
    await cluster.passTo(1.5);
    cluster.pause(id);
    await cluster.passTo(6);
    cluster.resume(id);
    await cluster.passTo(14.5);
    t.deepEqual(cluster.ticks, [1]);
    t.regex(cluster.warnings.join('\n'), /is overdue.*restart this process/);
    await cluster.passTo(21);
    t.is(cluster.calls.length, 2);
  });

  test(`${kind}: overlap 'skip' drops the ticks that become due during any attempt`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const job = ({ tick, attempt }: Call) => tick === 1 && attempt < 3 && fail();
    cluster.joinAll({ overlap: 'skip', missed: 'all', failed: 'retry', backoffMs: 10, jobMs: 1_050, job });
    await cluster.passTo(5.9);
    t.is(cluster.attempts, '1#1 1#2 1#3 5#1');
    t.like(await cluster.list(), [{ counts: { missed: 3 } }]);
  });

  test(`${kind}: a schedule that no process runs is overdue after a minute`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const withdrawal = new AbortController();
    cluster.joinAll({ signal: withdrawal.signal });
    await cluster.passTo(1.5);
    withdrawal.abort();
    cluster.step(55_000);
    t.like(await cluster.list(), [{ isOverdue: false }]);
    cluster.step(10_000);
    t.like(await cluster.list(), [{ isOverdue: true }]);
  });

  test(`${kind}: timeoutMs aborts the signal, and frees the schedule after graceMs, although the job never ends`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const [id] = cluster.workers;
    const running = cluster.join(id, { timeoutMs: 1_200, graceMs: 1_000, job: forever });
    await cluster.passTo(2.1);
    const { signal, check } = cluster.lastCall;
    t.false(signal.aborted);
    await cluster.passTo(3.1);
    t.like(signal.reason, { name: 'TimeoutError' });
    t.throws(check, { name: 'TimeoutError' });
    t.deepEqual(cluster.ticks, [1]);
    await cluster.passTo(3.9);
    t.deepEqual(cluster.ticks, [1, 3]);
    const error = 'TimeoutError: the run has taken longer than timeoutMs (1200 ms)';
    t.like(await cluster.history(), [{ outcome: 'failed', durationMs: 2_200, error }]);
    await cluster.clock.run(Promise.all([cluster.worker(id).stop(), running]));
    t.is(cluster.worker(id).clock.pending, 0, 'no timer is left');
  });

  test(`${kind}: a run that obeys its timeout is retried, and so is one that returns after it was given up`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const plan = {
      expression: once,
      timeoutMs: 100,
      graceMs: 100,
      failed: 'retry',
      attemptsMax: 2,
      jobMs: 700,
    } as const;
    cluster.joinAll({ ...plan, name: 'obeying', obeys: true });
    cluster.joinAll(plan);
    await cluster.passTo(5);
    t.like(await cluster.list(), [{ counts: { failed: 2 } }, { counts: { failed: 2, succeeded: 0 } }]);
    t.is(cluster.calls.length, 4);
  });

  test(`${kind}: a failed tick runs again in another process, after a growing backoff, and each tick has its own attempts`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const job = ({ tick }: Call) => tick !== 2 && fail();
    cluster.joinAll({ expression: '1-3 0 0 * * *', missed: 'all', failed: 'retry', job });
    await cluster.passTo(20);
    t.is(cluster.attempts, '1#1 1#2 1#3 2#1 3#1 3#2 3#3');
    const attempts = cluster.calls.slice(0, 3);
    t.deepEqual(
      attempts.map(({ startedAt }) => Math.floor(startedAt)),
      [1, 2, 4],
    );
    t.is(new Set(attempts.map(({ id }) => id)).size, 3);
    t.like(await cluster.list(), [{ counts: { failed: 6, succeeded: 1, missed: 0 } }]);
  });

  test(`${kind}: a retry outlasts the restart of all processes, and delays neither a trigger nor overlapping ticks`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const job = ({ tick, attempt }: Call) => tick === 1 && attempt === 1 && fail();
    const plan = { expression: '1,3 0 0 * * *', failed: 'retry', backoffMs: 15_000, job } as const;
    const plans = [plan, { ...plan, name: 'beside', overlap: 'allow' } as const];
    for (const each of plans) cluster.joinAll(each);
    await cluster.passTo(3.5);
    await cluster.clock.run(cluster.worker(cluster.workers[0]).schedules.trigger('report'));
    await cluster.passTo(4.5);
    t.like(cluster.calls.slice(2), [{ name: 'beside', tick: 3 }, { isTriggered: true }]);
    for (const id of cluster.workers) await cluster.restart(id, plan);
    await cluster.passTo(17);
    t.like(cluster.calls.slice(4), [{ tick: 1, attempt: 2 }, { tick: 3 }]);
    t.true((cluster.calls[4]?.startedAt as number) >= 16);
  });

  test(`${kind}: the event has the error of a job, and its text has the cause and the application's frame`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const cause = new AggregateError([new Error('connect ECONNREFUSED ::1:9')], '');
    const error = new TypeError('fetch failed', { cause });
    error.stack =
      'TypeError\n    at node:internal/undici:1:1\n    at f (/a/node_modules/b.js:1:1)\n    at async bill (/a/bill.js:3:9)';
    cluster.joinAll({ job: () => Promise.reject(error) });
    await cluster.passTo(1.9);
    t.is(cluster.errors[0], error);
    t.regex(
      cluster.warnings[0] as string,
      /fetch failed, caused by .*ECONNREFUSED.*, at async bill \(\/a\/bill.js:3:9\)/,
    );
  });
}

test('an error without a frame of the application is logged with the call of run', async (t) => {
  const cluster = await scheduleCluster('members');
  cluster.joinAll({ job: () => Promise.reject(Object.assign(new Error('fetch failed'), { stack: 'Error' })) });
  await cluster.passTo(1.9);
  t.regex(cluster.warnings[0] as string, /fetch failed, scheduled at .*schedule-cluster/);
});
