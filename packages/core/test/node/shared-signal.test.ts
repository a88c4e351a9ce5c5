// Goal: many calls can share one `AbortSignal`. Node.js prints a warning if a signal has more than ten listeners, so the calls
// must share a listener. Method: count the listeners.
import { getEventListeners } from 'node:events';
import test from 'ava';
import { startedCluster, TestCluster } from './test-cluster.ts';
import { add } from './test-state.ts';

const calls = 50;

const listenersOf = (signal: AbortSignal): number => getEventListeners(signal, 'abort').length;

test('append: appends that share a signal add only one listener, and remove it when they are committed', async (t) => {
  const cluster = await startedCluster();
  const { signal } = new AbortController();
  const appends = Array.from({ length: calls }, () => cluster.node('a').append(add(), { signal }));
  t.is(listenersOf(signal), 1);
  await cluster.clock.run(Promise.all(appends));
  t.is(listenersOf(signal), 0);
  await cluster.stopAll();
});

test('append: an aborted signal ends all appends that share it', async (t) => {
  const cluster = await startedCluster();
  const controller = new AbortController();
  const { signal } = controller;
  const appends = Array.from({ length: calls }, () => cluster.node('a').append(add(), { signal }));
  controller.abort('enough');
  const results = await cluster.clock.run(Promise.allSettled(appends));
  for (const result of results)
    t.like(result, { status: 'rejected', reason: { code: 'PAXAKOS_ABORTED', effect: 'none', cause: 'enough' } });
  await cluster.stopAll();
});

test('events and members: calls that share a signal add only one listener', async (t) => {
  const cluster = new TestCluster();
  await cluster.startAll();
  const controller = new AbortController();
  const { signal } = controller;
  const node = cluster.node('a');
  const streams = Array.from({ length: calls }, () => node.events({ signal }));
  const changes = Array.from({ length: calls }, () => node.members.setAddress('b', 'there', { signal }));
  t.is(listenersOf(signal), 1);
  controller.abort();
  t.is(listenersOf(signal), 0);
  for (const stream of streams) t.true((await stream.next()).done);
  const results = await cluster.clock.run(Promise.allSettled(changes));
  t.true(results.every(({ status }) => status === 'rejected'));
  await cluster.stopAll();
});
