// Goal: no list keeps the member from its own work. Method: read large lists page by page, and count the turns of the event loop.
import { furtherMap } from '@paxakos/coordination/internal';
import { memoryNetwork } from '@paxakos/core/memory';
import test, { type ExecutionContext } from 'ava';
import { inTimeSlice } from '../../src/http/time-slice.ts';
import { type AdminMember, ask, startAlone, startMember, token } from '../admin-cluster.ts';

const mebibyte = 1_024 * 1_024;
const namesUpTo = (length: number) => Array.from({ length }, (_, at) => String(at).padStart(4, '0'));

async function namesIn(t: ExecutionContext, node: AdminMember, path: string, list: string) {
  const names: string[] = [];
  for (let hasMore = true; hasMore;) {
    const { bytes, json } = await ask(node, `${path}limit=10000&after=${names.at(-1) ?? ''}`);
    t.true(bytes.length < 1.1 * mebibyte, `${path} has a page of ${bytes.length} bytes`);
    names.push(...json[list].map(({ key, name }: Record<string, string>) => key ?? name));
    hasMore = json.hasMore;
  }
  return names;
}

test('pages: those of a map are bounded in bytes, and skip no key, not even one with the largest value', async (t) => {
  const node = await startAlone(t);
  const keys = namesUpTo(6);
  for (const key of keys) await node.maps.config.set(key, 'ä'.repeat(key === '0003' ? mebibyte / 2 - 1 : 200_000));
  t.deepEqual(await namesIn(t, node, '/api/map/list?map=config&', 'items'), keys);
});

test('pages: those of locks, elections and groups are bounded in bytes', async (t) => {
  const node = await startAlone(t);
  const names = namesUpTo(350).map((name) => name.padEnd(900, 'x'));
  const value = '€'.repeat(900);
  await Promise.all(names.map((name) => node.locks.take(`election/${name}`, { value })));
  await Promise.all(names.map((name) => node.presence.join(name, value)));
  t.is((await namesIn(t, node, '/api/locks?', 'locks')).length, names.length);
  t.deepEqual(await namesIn(t, node, '/api/elections?', 'elections'), names);
  t.deepEqual(await namesIn(t, node, '/api/presence?', 'groups'), names);
});

test('overview: has the first 100 maps of the application, with five keys each and no large value', async (t) => {
  const options = { id: 'a', members: [{ id: 'a' }], transport: memoryNetwork().transport('a') };
  const node = await startMember(options, { port: 0, token }, false);
  t.teardown(() => node.stop());
  const names = namesUpTo(450).map((name) => `users/${name}`);
  await Promise.all(names.toReversed().map((name) => furtherMap(node.maps, name).set('small', 1)));
  for (const key of namesUpTo(6)) await furtherMap(node.maps, 'users/0000').set(key, 'x'.repeat(100_000));
  void node.schedules.run('nightly', '0 3 * * *', () => {});
  while ((await node.schedules.list()).length === 0);
  const { bytes, json } = await ask(node, '/api/overview');
  const { hasMore, maps } = json.maps;
  t.deepEqual([hasMore, maps.map(({ name }: { name: string }) => name)], [true, names.slice(0, 100)]);
  t.deepEqual([maps[0].keyCount, maps[0].first.length, maps[1].first[0].value], [7, 5, 1]);
  t.true(bytes.length < 20_000);
});

test.serial(
  'turns: timers run between the pieces of work that wait together, and unwanted work is skipped',
  async (t) => {
    const steps: string[] = [];
    const work = (name: string) => () => {
      steps.push(name);
      setTimeout(() => steps.push('timer'), 1);
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 15);
    };
    const signalOf = (name: string) => (name === 'unwanted' ? AbortSignal.abort() : new AbortController().signal);
    await new Promise(setImmediate);
    await Promise.allSettled(['a', 'unwanted', 'b', 'c'].map((name) => inTimeSlice(signalOf(name), work(name))));
    t.deepEqual(steps, ['a', 'timer', 'b', 'timer', 'c']);
  },
);
