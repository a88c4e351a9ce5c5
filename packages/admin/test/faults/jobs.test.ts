// Goal: an operator sees, retries and cancels jobs, in answers of a bounded size. Method: requests to a real endpoint.
import test from 'ava';
import { allRoutes } from '../../src/routes/all-routes.ts';
import { answerWith, ask, startAlone, startWithViewer } from '../admin-cluster.ts';

test('jobs: a failed job shows its key and error only with the token, and can be retried or cancelled', async (t) => {
  const { node, viewer } = await startWithViewer(t);
  let isBroken = true;
  void node.schedules.handle('mail', () => {
    if (isBroken) throw new Error('SECRET error');
  });
  await node.schedules.plan('expire', 'hold', { at: new Date('8000-01-01') });
  for (let at = 0; at < 7; at += 1) await node.schedules.plan('mail', `SECRET ${at}`, { data: 'SECRET data' });
  const { jobs } = await answerWith(
    node,
    '/api/overview',
    (json) => json.jobs?.kinds[0].first.length === 5 && json.jobs.kinds[0].failed === 7,
  );
  t.like(jobs.kinds, [{ kind: 'mail', first: { 0: { key: 'SECRET 0', data: undefined } } }, { waiting: 1 }]);
  t.regex(JSON.stringify(jobs), /SECRET error/);
  for (const path of ['/api/overview', '/api/jobs', '/api/jobs/list?kind=mail'])
    t.notRegex((await ask(viewer, path, undefined, {})).text, /SECRET/, path);
  t.like((await ask(node, '/api/jobs/get?kind=mail&key=SECRET 1')).json.job, { state: 'failed', data: 'SECRET data' });

  isBroken = false;
  const change = async (verb: string, kind: string, key: string) =>
    (await ask(node, `/api/jobs/${verb}`, { kind, key })).json.isChanged;
  t.deepEqual([await change('retry', 'mail', 'SECRET 0'), await change('retry', 'expire', 'hold')], [true, false]);
  t.deepEqual([await change('cancel', 'expire', 'hold'), await change('cancel', 'expire', 'hold')], [true, false]);
  await answerWith(node, '/api/jobs/get?kind=mail&key=SECRET 0', ({ job }) => job === null);
  t.like((await ask(node, '/api/jobs')).json.kinds, { length: 1, 0: { failed: 6 } });
  t.is((await ask(node, '/api/jobs/pause', { kind: 'mail' }, {})).status, 401);
  t.is((await ask(node, '/api/jobs/pause', { kind: 'a\nb' })).status, 400);
  t.deepEqual((await ask(node, '/api/jobs/pause', { kind: 'sms' })).json, { isPaused: true });
  t.like((await ask(node, '/api/overview')).json.jobs.kinds, [{ kind: 'sms', isPaused: true }, { kind: 'mail' }]);
  t.deepEqual((await ask(node, '/api/jobs/resume', { kind: 'sms' })).json, { isPaused: false });
  for (const query of ['', 'kind=', 'kind=mail&state=done', 'kind=mail&limit=501'])
    t.is((await ask(node, `/api/jobs/list?${query}`)).status, 400, query);
});

test('jobs: the open probe warns of failed and paused jobs, but names no kind', async (t) => {
  const node = await startAlone(t);
  void node.schedules.handle('SECRET mail', () => Promise.reject(new Error('it is down')));
  await node.schedules.plan('SECRET mail', 'a');
  await node.schedules.pauseKind('SECRET sms');
  const { warnings } = await answerWith(node, '/readyz', (json) =>
    json.warnings?.some(({ code }: { code: string }) => code === 'jobsFailed'),
  );
  t.regex(JSON.stringify(warnings), /jobsPaused/);
  for (const headers of [{}, { accept: 'application/json' }])
    t.notRegex((await ask(node, '/readyz', undefined, headers)).text, /SECRET/);
});

test('jobs: a page ends at its limit or at 1 MiB, and the next one continues it', async (t) => {
  const node = await startAlone(t);
  const keys = Array.from({ length: 100 }, (_, at) => `${100 + at}`);
  await Promise.all(keys.map((key) => node.schedules.plan('mail', key, { data: 'x'.repeat(16_000) })));
  t.like((await ask(node, '/api/jobs/list?kind=mail&limit=2')).json, { hasMore: true, jobs: { length: 2 } });
  const first = (await ask(node, '/api/jobs/list?kind=mail')).json;
  const second = (await ask(node, `/api/jobs/list?kind=mail&after=${first.jobs.at(-1).key}`)).json;
  t.deepEqual([first.hasMore, second.hasMore], [true, false]);
  t.deepEqual(
    [...first.jobs, ...second.jobs].map(({ key }) => key),
    keys,
  );
});

test('jobs: a group is listed in its order, and its name needs the token', async (t) => {
  const { node, viewer } = await startWithViewer(t);
  void node.schedules.handle('mail', () => Promise.reject(new Error('it is down')));
  for (const key of ['c', 'b', 'a']) await node.schedules.plan('mail', key, { group: 'SECRET' });
  await node.schedules.plan('mail', 'd', { at: new Date('8000-01-01') });
  await answerWith(node, '/api/jobs', ({ kinds }) => kinds[0].blocked === 2);
  const { jobs } = (await ask(node, '/api/jobs/list?kind=mail&group=SECRET&after=c')).json;
  t.like(jobs, [{ key: 'b', group: 'SECRET' }, { key: 'a' }, undefined]);
  const open = async () => (await ask(viewer, '/api/overview', undefined, {})).text;
  await answerWith(node, '/api/overview', (json) => JSON.stringify(json).includes('2 jobs wait behind a failed job'));
  t.notRegex(await open(), /SECRET/);
});

test('jobs: no route shows the key of a running job without the token, or tells it from another key', async (t) => {
  const { node, viewer } = await startWithViewer(t);
  const hang = ({ signal }: { signal: AbortSignal }) =>
    new Promise((_, fail) => signal.addEventListener('abort', () => fail(signal.reason)));
  let runs = 0;
  void node.schedules.handle('mail', (run) => hang(run).finally(() => (runs += 1)), { graceMs: 0 });
  await Promise.all(['a', 'z'].map((name) => node.locks.take(name)));
  for (let plans = 0; plans < 6; plans += 1) {
    await node.schedules.plan('mail', 'SECRET');
    await answerWith(node, '/api/jobs/get?kind=mail&key=SECRET', ({ job }) => job.state === 'running');
  }
  for (const { name } of await node.locks.list({ prefix: 'paxakos/' })) await node.locks.revoke(name);
  await answerWith(node, '/api/jobs/get?kind=mail&key=SECRET', ({ job }) => runs === 6 && job.state === 'running');
  t.regex((await ask(node, '/api/overview')).text, /SECRET/);
  const open = async (path: string) => await ask(viewer, path, undefined, {});
  const paths = allRoutes()
    .filter(({ method, access }) => method === 'GET' && access !== 'token')
    .map(({ path }) => path);
  for (const path of paths) t.notRegex((await open(path)).text, /SECRET/, path);
  t.like((await open('/api/locks')).json, { locks: { length: 2, 1: { name: 'z' } } });
  for (const guess of ['mail%0ASEC', 'mail%0AT']) {
    t.like((await open(`/api/locks?prefix=paxakos/schedule/job/${guess}`)).json, {
      locks: { length: 0 },
      hasMore: false,
    });
    t.like((await open(`/api/locks?after=paxakos/schedule/job/${guess}&limit=1`)).json, {
      locks: [{ name: 'z' }],
      hasMore: false,
    });
  }
});
