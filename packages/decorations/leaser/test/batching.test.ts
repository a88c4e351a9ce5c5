// Goal: a node puts the operations of one turn into one entry, in the newest format that all members read.
import { type Codec, jsonCodec } from '@paxakos/core';
import { TestDisk } from '@paxakos/testing';
import test from 'ava';
import { leaseFormats } from '../src/index.ts';
import { LeaseCluster, type StartOptions, startedCluster } from './lease-cluster.ts';
import { leasingStates } from './leasing-state.ts';

const batching = { state: { ...leasingStates, formats: leaseFormats } };

/** Takes 50 leases, then releases them and takes 50 others, and then releases half of those. Returns the types of the entries. */
async function entriesOf(cluster: LeaseCluster): Promise<readonly unknown[]> {
  const { clock } = cluster;
  const { leaser } = cluster.node('a');
  await clock.pass(1_000);
  const from = cluster.events('a', 'apply').length;
  const takeAll = (prefix: string) => Promise.all(Array.from({ length: 50 }, (_, at) => leaser.takeLease(prefix + at)));
  const first = await clock.run(takeAll('x'));
  const [second] = await clock.run(Promise.all([takeAll('y'), ...first.map((lease) => lease.release())]));
  for (const half of [second.slice(0, 25), second.slice(25)])
    await clock.run(Promise.all(half.map((lease) => lease.release())));
  await clock.until(() => cluster.table('a').size === 0);
  return cluster
    .events('a', 'apply')
    .slice(from)
    .flatMap(({ entry }) => entry?.type.slice(6) ?? []);
}

const batches = ['batch', 'batch', 'batch', 'end'];
const plainEntries = ['take', 'take', 'release', 'release', 'end'];

test('leaser: the takes and releases of one turn share one batch', async (t) => {
  t.deepEqual(await entriesOf(await startedCluster(batching)), batches);
});

const textCodec: Codec = {
  encode: (value) => jsonCodec.encode(JSON.stringify(value)),
  decode: (bytes) => JSON.parse(jsonCodec.decode(bytes) as string),
};

for (const [what, all, last] of [
  ['the state does not ask for batches', {}, {}],
  ['one member reads only version 1', batching, {}],
  ['the codec does not support bytes', { ...batching, codec: textCodec }, { ...batching, codec: textCodec }],
] as [string, StartOptions, StartOptions][])
  test(`leaser: appends entries of version 1, and keeps the frozen form, if ${what}`, async (t) => {
    const cluster = new LeaseCluster();
    await Promise.all([cluster.start('a', all), cluster.start('b', all), cluster.start('c', last)]);
    t.deepEqual(await entriesOf(cluster), plainEntries);
    t.deepEqual(Object.keys(cluster.table('a').freeze()), ['version', 'last', 'sessions', 'claims']);
  });

test('leaser: a restarted node appends batches while a member is down, if the table has applied one', async (t) => {
  const cluster = new LeaseCluster();
  const disk = new TestDisk();
  await Promise.all(
    cluster.ids.map((id) => cluster.start(id, { ...batching, ...(id === 'a' && { storage: disk.storage() }) })),
  );
  await entriesOf(cluster);
  await cluster.stop('a');
  cluster.kill('c');
  await cluster.start('a', { ...batching, storage: disk.storage() });
  t.deepEqual(await entriesOf(cluster), batches);
});

test('leaser: a release that shares a refused batch resolves only once it is committed', async (t) => {
  const isWrong = (entry: unknown): boolean =>
    Buffer.from((entry as { bytes?: Uint8Array })?.bytes ?? []).includes('wrong');
  const cluster = await startedCluster({
    ...batching,
    voter: { contemplateProposal: (proposal) => ({ vote: isWrong(proposal.entry()) ? 'nay' : 'yea' }) },
  });
  const { clock } = cluster;
  const { leaser } = cluster.node('a');
  await clock.pass(1_000);
  const [lease] = await clock.run(Promise.all([leaser.takeLease('x'), leaser.takeLease('y')]));
  const refused = leaser.takeLease('wrong').catch((error) => error.code);
  cluster.network.setAll({ delayMs: 10 });
  await clock.run(lease.release());
  t.deepEqual([cluster.table('a').holderOf('x'), await refused], [undefined, 'PAXAKOS_UNACCEPTABLE']);
});

test('leaser: a release that finds the queue of appends full is repeated', async (t) => {
  const cluster = await startedCluster({ tuning: { queuedBytesMax: 400, openBytesMax: 400 } });
  const { clock } = cluster;
  const node = cluster.node('a');
  const [released] = await clock.run(Promise.all([node.leaser.takeLease('x'), node.leaser.takeLease('y')]));
  cluster.network.pause('a');
  const crowd: Promise<unknown>[] = [];
  for (const id of 'pqrst') {
    const entry = { id, type: 'lease/extend', version: 1, session: id.repeat(200) } as const;
    crowd.push(node.append(entry).catch((error: unknown) => error));
    await clock.pass(1);
  }
  t.like(await crowd.at(-1), { code: 'PAXAKOS_OVERLOADED' });
  const releasing = released.release();
  await clock.pass(1);
  cluster.network.resume('a');
  await clock.run(releasing);
  await cluster.level();
  t.is(cluster.table('a').holderOf('x'), undefined);
});
