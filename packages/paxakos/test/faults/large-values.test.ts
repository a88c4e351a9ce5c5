// Goal: large values pass between a replica and its member, also if many are in flight. Method: two real replicas on one directory.
import { randomBytes } from 'node:crypto';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { fsStorage, startNode, startReplica } from '../../src/index.ts';

test('replica: stores many large byte arrays as they are, and another replica reads them', async (t) => {
  const options = { storage: dataFolder(t), maps: { m: true }, logger: false } as const;
  await using writer = await startReplica(options);
  await using reader = await startReplica(options);
  const values = Array.from({ length: 24 }, (_, at) => randomBytes(at === 0 ? 1_048_000 : 120_000 + 35_000 * at));
  await Promise.all(values.map((value, at) => writer.maps.m.set(`k${at}`, value)));
  const isIntact = async (value: Buffer, at: number): Promise<boolean> =>
    value.equals((await reader.maps.m.get(`k${at}`))?.value as Uint8Array);
  t.deepEqual(await Promise.all(values.map(isIntact)), Array(24).fill(true));
  t.is((await reader.maps.m.entries()).length, 24);
  const bytes = values.reduce((sum, { length }) => sum + length, 0);
  t.true((await reader.maps.getLimits()).bytes < 1.01 * bytes);
});

for (const entrance of ['startNode', 'startReplica'] as const)
  test(`${entrance}: neither a writer nor a reader can change a stored value, and no later write does`, async (t) => {
    const options = { storage: dataFolder(t), maps: { m: true }, logger: false } as const;
    const start = async () =>
      entrance === 'startReplica'
        ? await startReplica(options)
        : await startNode({ ...options, id: 'a', members: ['a'], transport: 'memory:' });
    await using first = await start();
    if ('takeSnapshot' in first) first.on('apply', ({ entry }) => Reflect.get(Object(entry), 'bytes')?.fill(0));
    const { m } = first.maps;
    const { version: after } = await m.set('begin', 0);
    const values = [200_000, 200_000, 1_500, 150_000, 600, 300_000].map(
      (length) => new Uint8Array(randomBytes(length)),
    );
    for (const [at, value] of values.entries()) {
      const given = value.slice();
      const setting = m.set(`k${at}`, given);
      given.fill(0);
      await setting;
      const read = (await m.get(`k${at}`))?.value as Uint8Array;
      read.fill(0);
    }
    const spoil = ({ value }: { readonly value: unknown }, at: number): boolean => {
      const isIntact = Buffer.from(values[at] as Uint8Array).equals(value as Uint8Array);
      new Uint8Array((value as Uint8Array).buffer).fill(0);
      return isIntact;
    };
    // A watch from an earlier version reads the history, and `entries` reads the pages.
    const check = async ({ maps }: typeof first): Promise<void> => {
      const changes = maps.m.watch({ prefix: 'k' }, { after });
      for (const at of values.keys()) t.true(spoil((await changes.next()).value, at));
      await changes.return?.();
      t.true((await maps.m.entries({ prefix: 'k' })).every(spoil));
    };
    await check(first);
    await check(first);
    await first.stop();
    await using second = await start();
    await check(second);
  });

test('a voter cannot change a stored value through the entry of a proposal', async (t) => {
  let spoiled = 0;
  const contemplateProposal = (proposal: { entry(): unknown }) => {
    const bytes: Uint8Array | undefined = Object(proposal.entry()).bytes;
    if (bytes !== undefined && bytes.length > 4_000) spoiled += bytes.fill(0).length;
    return { vote: 'yea' } as const;
  };
  const options = { members: ['a', 'b'], transport: 'memory:', cluster: 'voters', logger: false } as const;
  const start = (id: string) => startNode({ ...options, id, maps: { m: true }, voter: { contemplateProposal } });
  const nodes = await Promise.all(options.members.map(start));
  t.teardown(() => Promise.all(nodes.map((node) => node.stop())).then(() => {}));
  const value = 'x'.repeat(5_000);
  await nodes[0]?.maps.m.set('k', value);
  for (const node of nodes) t.is((await node.maps.m.get('k'))?.value, value);
  t.true(spoiled > 0);
});

test('a wrapper of the storage gets to replace the chunks of a snapshot', async (t) => {
  const storage = fsStorage({ directory: dataFolder(t) });
  const save = storage.saveSnapshot.bind(storage);
  let chunks = 0;
  storage.saveSnapshot = (snapshot, cluster) => {
    const counted = async function* () {
      for await (const chunk of snapshot) {
        chunks += 1;
        yield chunk;
      }
    };
    return save({ ...snapshot, [Symbol.asyncIterator]: counted }, cluster);
  };
  const options = { id: 'a', members: ['a'], transport: 'memory:', cluster: 'wrapped', logger: false } as const;
  const node = await startNode({ ...options, storage, maps: { m: true } });
  await node.maps.m.set('k', 1);
  await node.stop();
  t.true(chunks > 0);
});
