// Goal: all failed jobs change in bounded batches, and each action of an operator is logged without its values. Method: requests to a real
// endpoint, whose node has a logger that collects the lines.
import { coordinated, locks, maps } from '@paxakos/coordination';
import { pluginMap } from '@paxakos/coordination/internal';
import { jobsMap } from '@paxakos/coordination/internal/jobs';
import { createNode } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { logging } from '@paxakos/logging';
import test from 'ava';
import { admin } from '../../src/index.ts';
import { answerWith, ask, bearer, startAlone, token } from '../admin-cluster.ts';

test('jobs: retry-all takes each failed job once, in batches, and passes one that cannot be retried', async (t) => {
  const node = await startAlone(t);
  const runs: string[] = [];
  void node.schedules.handle('mail', ({ key }) => Promise.reject(new Error(`run ${runs.push(key)}`)), {
    durationMs: 600_000,
  });
  await Promise.all(Array.from({ length: 510 }, (_, at) => node.schedules.plan('mail', `${1_000 + at}`)));
  await pluginMap(node.maps, jobsMap).map.set('mail\n0', { format: 99 });
  await node.schedules.plan('mail', 'later', { at: new Date('8000-01-01') });
  const settled = () => answerWith(node, '/api/jobs', ({ kinds }) => kinds[0].failed === 511);
  const change = async (verb: string, more: object) =>
    (await ask(node, `/api/jobs/${verb}-all`, { kind: 'mail', ...more })).json;
  await settled();
  const first = await change('retry', {});
  t.like(first, { count: 499, after: '1498', refusedCount: 1 });
  t.regex(first.refusal, /unknown format/);
  await settled();
  t.deepEqual(await change('retry', { after: first.after }), { count: 11, after: null });
  await settled();
  t.is(runs.length, 1_020);

  for (const mistake of [{ kind: '' }, { state: 'done' }, { state: 1 }, { after: 1 }])
    t.like(await change('cancel', mistake), { code: 'PAXAKOS_INVALID' }, JSON.stringify(mistake));
  t.deepEqual(await change('cancel', { after: '1500' }), { count: 9, after: null });
  t.deepEqual(await change('cancel', { state: 'waiting' }), { count: 1, after: null });
  t.like((await ask(node, '/api/jobs')).json.kinds, [{ failed: 502, waiting: 0 }]);
});

/** Repeats a request for all jobs until it is done. Resolves to the count of each batch. */
async function changeAll(node: Awaited<ReturnType<typeof startAlone>>, verb: string, more: object): Promise<number[]> {
  const counts: number[] = [];
  for (let after = ''; after !== null;) {
    const { json } = await ask(node, `/api/jobs/${verb}-all`, { kind: 'mail', ...more, after });
    if (json.count === undefined) throw new Error(json.message);
    // A script may repeat the request only while `after` is truthy.
    if (json.after === '') throw new Error('the cursor is empty');
    counts.push(json.count);
    ({ after } = json);
  }
  return counts;
}

const sumOf = (counts: readonly number[]): number => counts.reduce((sum, count) => sum + count, 0);
/** The order of these keys is not their alphabetical one. */
const shuffled = (count: number): string[] => Array.from({ length: count }, (_, at) => `${(at * 37) % count}`);

for (const selection of [{}, { group: 'ada' }]) {
  test(`H121 jobs: cancel-all starts none of the waiting jobs that it cancels, with ${JSON.stringify(selection)}`, async (t) => {
    const node = await startAlone(t);
    const runs: string[] = [];
    const options = { failed: 'retry', backoffMs: 3_600_000, durationMs: 600_000 } as const;
    void node.schedules.handle('mail', ({ key }) => Promise.reject(new Error(`run ${runs.push(key)}`)), options);
    await Promise.all(shuffled(600).map((key) => node.schedules.plan('mail', key, { group: 'ada' })));
    await node.schedules.plan('mail', 'other', { group: 'bob', at: new Date('8000-01-01') });
    await answerWith(node, '/api/jobs/get?kind=mail&key=0', ({ job }) => job.last !== null && job.blocked === 599);
    const counts = await changeAll(node, 'cancel', { ...selection, state: 'waiting' });
    const left = 'group' in selection ? 1 : 0;
    t.deepEqual([sumOf(counts), (await node.schedules.jobs('mail')).length, runs], [601 - left, left, ['0']]);
    t.true(counts.length > 1);
  });

  test(`jobs: run-now-all ends the backoffs, and leaves the jobs with a later date, with ${JSON.stringify(selection)}`, async (t) => {
    const node = await startAlone(t);
    const runs: string[] = [];
    const options = { failed: 'retry', backoffMs: 3_600_000, durationMs: 600_000 } as const;
    void node.schedules.handle('mail', ({ key }) => Promise.reject(new Error(`run ${runs.push(key)}`)), options);
    const at = new Date('8000-01-01');
    await Promise.all(
      shuffled(520).map((key) => node.schedules.plan('mail', key, key === '0' ? { group: 'ada' } : {})),
    );
    for (const group of ['ada', 'bob', undefined]) await node.schedules.plan('mail', `later ${group}`, { group, at });
    await answerWith(node, '/api/jobs', ({ kinds }) => runs.length === 520 && kinds[0].delayed === 523);
    // Each job fails again at once, and must not be taken a second time.
    const counts = await changeAll(node, 'run-now', selection);
    t.deepEqual(counts, 'group' in selection ? [1] : [500, 20]);
    const later = await node.schedules.jobs('mail', { after: 'l' });
    t.deepEqual(
      later.map((job) => job.at),
      [at, at, at].map((date) => date.toISOString()),
    );
    const one = async (key: string) => (await ask(node, '/api/jobs/run-now', { kind: 'mail', key })).json.isChanged;
    t.false(await node.schedules.runNow('mail', 'later bob', { onlyRetry: true }));
    t.deepEqual([await one('later bob'), await one('absent')], [true, false]);
    for (const mistake of [{ group: '' }, { group: 5 }, { group: null }, { after: 'paxakos/cursor:[' }])
      t.is((await ask(node, '/api/jobs/run-now-all', { kind: 'mail', ...mistake })).status, 400);
  });
}

test('actions: each change is one line in the log of the node, as a warning if the page has made it', async (t) => {
  const lines: string[] = [];
  const method = (level: string) => (fields: object, message: string) =>
    'code' in fields && fields.code === 'action' && lines.push(`${level} ${message}`);
  const transport = memoryNetwork().transport('a');
  const node = await createNode({ id: 'a', members: ['a'], transport, state: coordinated(), storage: false })
    .with(locks())
    .with(maps({ config: true }))
    .with(logging({ logger: { error: method('error'), warn: method('warn'), info: method('info') } }))
    .with(admin({ port: 0, token }))
    .start();
  t.teardown(async () => void (await node.stop()));
  await node.maps.config.get('founded');
  const url = node.admin.url as string;
  const change = { map: 'config', key: 'a\n"b', value: 'SECRET', if: 'absent' };
  for (let times = 0; times < 3; times += 1) await ask(url, '/api/map/set', change, { ...bearer, origin: url });
  await ask(url, '/api/map/delete', { map: 'config', key: 'c' });
  await ask(url, '/api/map/delete', { map: 'config', key: 'without the token' }, {});
  await ask(url, '/api/map/list?map=config');
  await ask(url, '/api/locks/release', { hold: 'none' });
  const set = 'warn the status page at 127.0.0.1 has requested map set (map "config", key "a\\n\\"b", if "absent")';
  t.deepEqual(lines, [
    `${set}: done (version 1)`,
    `${set}: failed (PAXAKOS_MAP_CONFLICT)`,
    `${set}: failed (PAXAKOS_MAP_CONFLICT)`,
    'info a caller at 127.0.0.1 has requested map delete (map "config", key "c"): done',
  ]);
  lines.length = 0;
  await ask(url, '/api/members/add', { member: { id: 'b', votes: false, address: 'SECRET' }, force: true });
  await ask(url, '/api/members/replace', { id: 'nobody', member: 'c' });
  t.deepEqual(lines, [
    'info a caller at 127.0.0.1 has requested members add (member "b", force true): done',
    'info a caller at 127.0.0.1 has requested members replace (id "nobody", member "c"): failed (PAXAKOS_MEMBERS)',
  ]);
});
