// Goal: a scrape and the status page do the same work with any number of schedules, locks and keys, and still tell the truth. Method: count
// the values that the process parses, and the names that it walks.
import { leasesIn, pluginMap } from '@paxakos/coordination/internal';
import test, { type ExecutionContext } from 'ava';
import { type AdminMember, ask, startAlone, token } from './admin-cluster.ts';

const range = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, at) => from + at);

/** Starts a member, and returns a function that stores the record of a schedule which no process runs. */
async function startWithRecords(t: ExecutionContext) {
  const node = await startAlone(t, { port: 0, token });
  const ending = new AbortController();
  const running = node.schedules.run('model', '@yearly', () => {}, { signal: ending.signal });
  await node.schedules.list();
  ending.abort();
  await running;
  const { map } = pluginMap(node.maps, 'paxakos/schedules');
  const model = (await map.get('model\n'))?.value as { readonly counts: object };
  const store = (name: string, more: object = {}) =>
    map.set(`${name}\n`, { ...model, counts: { ...model.counts, missed: 2, failed: 1 }, ...more });
  return { node, store };
}

async function workOf(node: AdminMember): Promise<number> {
  const paths = ['/metrics', '/api/overview', '/api/recipes/list?recipe=schedules&limit=10'];
  // The first request builds the indexes.
  for (const path of paths) await ask(node, path);
  const leases = await node.read(leasesIn, { consistency: 'stale' });
  const [parse, names] = [JSON.parse, leases.names.bind(leases)];
  let work = 0;
  JSON.parse = (text, reviver) => {
    work += Number(text.startsWith('{"format":1'));
    return parse(text, reviver);
  };
  leases.names = () => {
    work += leases.size;
    return names();
  };
  for (const path of paths) await ask(node, path);
  JSON.parse = parse;
  leases.names = names;
  return work;
}

test.serial('overview and metrics: cost the same with five times the schedules and locks', async (t) => {
  const { node, store } = await startWithRecords(t);
  const add = (at: number) => Promise.all([store(`job ${at}`), node.locks.take(`lock ${at}`)]);
  await Promise.all(range(0, 120).map(add));
  const few = await workOf(node);
  await Promise.all(range(120, 600).map(add));
  t.true(few > 0);
  t.is(await workOf(node), few);
});

test.serial('overview and metrics: follow each change, and put an overdue schedule first', async (t) => {
  const { node, store } = await startWithRecords(t);
  const totals = async (): Promise<number[]> => {
    const text = await node.metrics.registry.metrics();
    const names = ['schedule_missed_ticks', 'schedule_failed_runs', 'schedules_overdue', 'schedules_paused'];
    return names.map((name) => Number(new RegExp(`^paxakos_${name}{.*} (\\d+)$`, 'm').exec(text)?.[1]));
  };
  await Promise.all(range(0, 300).map((at) => store(`job ${at}`)));
  await store('stuck', { nextAt: 1 });
  await node.schedules.trigger('job 0');
  t.deepEqual(await totals(), [602, 301, 1, 0]);
  t.like((await ask(node, '/api/overview')).json.schedules, {
    hasMore: true,
    schedules: { length: 100, 0: { name: 'stuck', isOverdue: true }, 1: { name: 'job 0' } },
    histories: { length: 100 },
  });
  const { items } = (await ask(node, '/api/recipes/list?recipe=schedules&after=job&limit=3')).json;
  t.like(items, { length: 3, 0: { name: 'job 0' }, 1: { name: 'job 1' }, 2: { name: 'job 10' } });
  await node.schedules.pause('job 1');
  await node.schedules.remove('job 2');
  await store('stuck');
  t.deepEqual(await totals(), [600, 300, 0, 1]);
});
