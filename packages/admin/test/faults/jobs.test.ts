// Goal: an operator sees, retries and cancels jobs, in answers of a bounded size. Method: requests to a real endpoint.
import test from 'ava';
import { answerWith, ask, startAlone } from '../admin-cluster.ts';

test('jobs: a failed job shows its key and error only with the token, and can be retried or cancelled', async (t) => {
  const node = await startAlone(t);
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
    t.notRegex((await ask(node, path, undefined, {})).text, /SECRET/, path);
  t.like((await ask(node, '/api/jobs/get?kind=mail&key=SECRET 1')).json.job, { state: 'failed', data: 'SECRET data' });

  isBroken = false;
  const change = async (verb: string, kind: string, key: string) =>
    (await ask(node, `/api/jobs/${verb}`, { kind, key })).json.isChanged;
  t.deepEqual([await change('retry', 'mail', 'SECRET 0'), await change('retry', 'expire', 'hold')], [true, false]);
  t.deepEqual([await change('cancel', 'expire', 'hold'), await change('cancel', 'expire', 'hold')], [true, false]);
  await answerWith(node, '/api/jobs/get?kind=mail&key=SECRET 0', ({ job }) => job === null);
  t.like((await ask(node, '/api/jobs')).json.kinds, { length: 1, 0: { failed: 6 } });
  for (const query of ['', 'kind=', 'kind=mail&state=done', 'kind=mail&limit=501'])
    t.is((await ask(node, `/api/jobs/list?${query}`)).status, 400, query);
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
