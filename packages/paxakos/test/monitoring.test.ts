// Goal: the options `metrics` and `tracing` wire their packages to all parts of a node. Method: one node in memory, with a real directory.
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { connect, startNode } from '../src/index.ts';

const lone = (name: string) => ({ id: 'a', members: [{ id: 'a' }], transport: `memory:${name}`, locks: true as const });

test('startNode: metrics see the disk, the appends of clients, and the limits that the options set', async (t) => {
  await using node = await startNode({
    ...lone('metrics'),
    cluster: 'shop',
    storage: dataFolder(t),
    tuning: { queuedBytesMax: 1_000_000 },
    features: { delegation: { queuedBytesMax: 2_000_000 } },
    metrics: true,
  });
  await using client = await connect({ members: [{ id: 'a' }], cluster: 'shop', transport: 'memory:metrics' });
  await client.locks.take('report');
  const text = await node.metrics.registry.metrics();
  const value = (name: string, labels = '') =>
    Number(new RegExp(`^paxakos_${name}\\{node_id="a",cluster_name="shop"${labels}\\} (.+)$`, 'm').exec(text)?.[1]);
  t.true(value('sync_duration_seconds_count') > 0);
  t.true(value('append_duration_seconds_count') > 0);
  t.is(value('limit_used', ',limit="lock_claims"'), 1);
  t.is(value('limit_max', ',limit="queued_bytes"'), 1_000_000);
  t.is(value('limit_max', ',limit="delegated_bytes"'), 2_000_000);
});

test('startNode: a flag switches metrics off, and only an option installs them', async (t) => {
  await using node = await startNode({ ...lone('off'), metrics: true, flags: { metrics: false, tracing: false } });
  await node.locks.using('report', () => {});
  t.is((await node.metrics.registry.metrics()).trim(), '');
  await t.throwsAsync(startNode({ ...lone('absent'), flags: { metrics: true } }), { message: /option metrics/ });
  for (const bad of [{ metrics: 'true' }, { metrics: { port: 1 } }, { metrics: null }, { tracing: { tracer: 1 } }])
    await t.throwsAsync(startNode({ ...lone('bad'), ...(bad as object) }), { code: 'PAXAKOS_INVALID' });
});

test('startNode and connect: tracing creates spans on both sides', async (t) => {
  const names: string[] = [];
  const startSpan = (name: string, { attributes }: { attributes: Record<string, string> }) => {
    names.push(`${attributes['paxakos.node.id']} ${name}`);
    return { setAttributes() {}, end() {} };
  };
  const tracing = { tracerProvider: { getTracer: () => ({ startSpan }) } };
  await using node = await startNode({ ...lone('tracing'), tracing });
  await using client = await connect({ id: 'x', members: [{ id: 'a' }], transport: 'memory:tracing', tracing });
  await node.locks.take('one');
  await client.locks.take('two');
  t.deepEqual(names, ['a paxakos.lock.take', 'x paxakos.lock.take']);
});
