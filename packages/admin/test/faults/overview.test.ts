// Goal: an operator finds any item of a long list, and a change hits only what the operator has seen. Method: requests to members in this process.
import { furtherMap } from '@paxakos/coordination/internal';
import { memoryNetwork } from '@paxakos/core/memory';
import test from 'ava';
import { answerWith, ask, startAlone, startMember, startWithViewer, token } from '../admin-cluster.ts';

const numbered = (length: number): string[] => Array.from({ length }, (_, at) => `n${1_000 + at}`);
const namesOf = (items: readonly { name?: string; kind?: string; key?: string }[]) =>
  items.map(({ key, kind, name }) => key ?? kind ?? name);
const fail = () => Promise.reject(new Error('no paper'));

test('overview: lists the locks with waiters first, and then the oldest', async (t) => {
  const node = await startAlone(t);
  const first = async () => namesOf((await ask(node, '/api/overview')).json.locks.locks).slice(0, 4);
  await node.locks.take('old');
  await node.locks.take('y');
  await Promise.all(numbered(120).map((name) => node.locks.take(name)));
  const stuck = await node.locks.take('stuck');
  const leaving = new AbortController();
  const next = node.locks.take('stuck');
  node.locks.take('y', { signal: leaving.signal }).catch(() => {});
  await answerWith(node, '/api/locks?prefix=y', ({ locks }) => locks[0].waiterCount === 1);
  t.deepEqual(await first(), ['y', 'stuck', 'old', 'n1000']);
  leaving.abort();
  await stuck.release();
  await next;
  await answerWith(node, '/api/locks?prefix=y', ({ locks }) => locks[0].waiterCount === 0);
  t.deepEqual(await first(), ['old', 'y', 'n1000', 'n1001']);
});

test('overview: each list has a prefix and pages', async (t) => {
  const options = { id: 'a', members: [{ id: 'a' }], transport: memoryNetwork().transport('a') };
  const node = await startMember(options, { port: 0, token }, false);
  t.teardown(() => node.stop());
  const names = numbered(130);
  for (const name of names) void node.schedules.run(name, '@yearly', () => {});
  const add = (name: string) => [
    node.locks.take(name),
    node.locks.take(`election/${name}`),
    node.presence.join(name, 1),
    node.schedules.plan(name, 'key'),
    furtherMap(node.maps, name).set('key', 1),
  ];
  await Promise.all([...names.flatMap(add), node.schedules.list()]);
  const lists = {
    locks: 'locks',
    elections: 'elections',
    schedules: 'schedules',
    jobs: 'kinds',
    presence: 'groups',
    maps: 'maps',
  };
  for (const [list, field] of Object.entries(lists)) {
    async function pageOf(prefix: string, offset: number) {
      const path = `/api/overview?${list}Prefix=${prefix}&${list}Offset=${offset}`;
      const part = (await answerWith(node, path, (overview) => overview[list]))[list];
      return [namesOf(part[field]), part.hasMore];
    }
    t.deepEqual(await pageOf('', 10), [names.slice(10, 110), true], list);
    t.deepEqual(await pageOf('n', 125), [names.slice(125), false], list);
    t.deepEqual(await pageOf('n111', 2), [names.slice(112, 120), false], list);
    t.deepEqual(await pageOf('n1129', 0), [['n1129'], false], list);
  }
  t.like(await ask(node, '/api/overview?locksOffset=-1'), { status: 400, json: { option: 'locksOffset' } });
});

test('overview: lists an idle kind while any member has a worker for it', async (t) => {
  const { node, viewer } = await startWithViewer(t);
  const ending = new AbortController();
  void viewer.schedules.handle('mail', () => {}, { signal: ending.signal });
  const { jobs } = await answerWith(node, '/api/overview', (overview) => overview.jobs?.kinds.length === 1);
  t.like(jobs.kinds, [{ kind: 'mail', waiting: 0, running: 0, failed: 0, first: [] }]);
  ending.abort();
  await answerWith(node, '/api/overview', (overview) => overview.jobs?.kinds.length === 0);
});

test('H133 jobs: a prefix selects jobs, and a cancellation spares those that the operator has not seen', async (t) => {
  const node = await startAlone(t);
  void node.schedules.handle('mail', fail);
  const failed = (count: number) => answerWith(node, '/api/jobs', ({ kinds }) => kinds[0].failed === count);
  const list = async (query: string) => (await ask(node, `/api/jobs/list?kind=mail&${query}`)).json;
  await Promise.all(['a', 'b', 'b1', 'b2', 'c'].map((key) => node.schedules.plan('mail', key)));
  await node.schedules.plan('mail', 'b0', { at: new Date('8000-01-01') });
  await failed(5);
  const seen = await list('state=failed&prefix=b');
  t.deepEqual(namesOf(seen.jobs), ['b', 'b1', 'b2']);
  t.like(await list('prefix=b&limit=2'), { jobs: [{ key: 'b' }, { key: 'b0' }, undefined], hasMore: true });
  t.like(await list('prefix=b&limit=2&after=b0'), { jobs: [{ key: 'b1' }, { key: 'b2' }], hasMore: false });
  t.deepEqual(namesOf((await list('state=waiting&prefix=b')).jobs), ['b0']);
  t.like(await list('prefix=b&group=g'), { option: 'prefix' });

  await Promise.all(['b1', 'b3'].map((key) => node.schedules.plan('mail', key)));
  await failed(6);
  for (const verb of ['cancel', 'retry'])
    t.false(
      (await ask(node, `/api/jobs/${verb}`, { kind: 'mail', key: 'b1', if: seen.jobs[1].version })).json.isChanged,
    );
  const selection = { kind: 'mail', prefix: 'b', versionMax: seen.latestVersion };
  t.like((await ask(node, '/api/jobs/cancel-all', selection)).json, { count: 2, after: null });
  t.deepEqual(namesOf((await list('')).jobs), ['a', 'b0', 'b1', 'b3', 'c']);
  t.is((await ask(node, '/api/jobs/cancel-all', { ...selection, state: 'waiting' })).status, 400);
});
