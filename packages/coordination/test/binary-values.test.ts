// Goal: a map stores long byte arrays as they are, and each client gets values in a form that it reads (H41).
// Method: members and clients on a virtual network. A client whose codec reads only JSON stands for a client that asks for the text form.
import { type Codec, jsonCodec } from '@paxakos/core';
import test from 'ava';
import { add, ClientCluster, mapUsers, startedCluster } from './client-cluster.ts';

const bytesOf = (length: number): Uint8Array => new Uint8Array(length).map((_, at) => at * 7 + (at >>> 8));
const isSame = (value: unknown, bytes: Uint8Array): boolean => Buffer.from(value as Uint8Array).equals(bytes);

for (const [user, mapsOf] of Object.entries(mapUsers))
  test(`H41: a ${user} stores bytes as they are`, async (t) => {
    const cluster = await startedCluster(7, { formatVersionMax: 10 });
    const maps = await mapsOf(cluster);
    const bytes = bytesOf(30_000);
    await cluster.clock.run(maps.config.set('k', bytes));
    t.true(isSame((await cluster.clock.run(maps.config.get('k')))?.value, bytes));
    const usage = await cluster.clock.run(maps.getLimits());
    t.is(Math.floor(usage.bytes / 100) * 100, 30_000);
  });

test('H41: an entry that would be too long as text commits if its client moves to another member', async (t) => {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  const client = await cluster.connect('w', 'a');
  await clock.run(client.append(add(1)));
  for (const id of ['a', 'c']) network.link('w', id).set({ loss: 1 });
  const startedAt = clock.now;
  const long = client.append({ ...add(1), bytes: new Uint8Array(13 * 2 ** 20) } as never);
  await clock.run(Promise.all([long, client.append(add(1))]));
  t.true(clock.now - startedAt < 10_000, `${clock.now - startedAt} ms`);
});

test('H41: a client that reads only JSON gets binary values through each kind of read', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const codec: Codec = {
    encode: (value) => jsonCodec.encode(value),
    decode: (bytes) => jsonCodec.decode(Buffer.from(JSON.stringify(JSON.parse(Buffer.from(bytes).toString())))),
  };
  const frames: Buffer[] = [];
  const transport = cluster.network.transport('old');
  const open = transport.open.bind(transport);
  transport.open = (self, receive, name) => {
    const record: typeof receive = (frame, sender) => {
      frames.push(Buffer.from(frame));
      receive(frame, sender);
    };
    return open(self, record, name);
  };
  const { maps } = await cluster.connect('old', 'c', { codec, transport });
  const bytes = bytesOf(1_000);
  const { config } = (await cluster.connect('new', 'a')).maps;
  await clock.run(Promise.all([config.set('k', bytes), config.set('l', bytes)]));
  const watch = maps.config.watch('k')[Symbol.asyncIterator]();
  const reads = async (): Promise<unknown[]> => [
    (await maps.config.get('k'))?.value,
    (await maps.config.getMany(['k', 'l']))[1]?.value,
    (await maps.config.entries())[0]?.value,
    (await maps.config.entries({ prefix: 'k', reverse: true }))[0]?.value,
    await maps.transaction((all) => all.config.get('k')),
    await maps.transaction((all) => all.config.entries({ prefix: 'l' })[0]?.value),
    (await watch.next()).value?.value,
    (await config.set('k', bytes).then(() => watch.next())).value?.value,
  ];
  for (const value of await clock.run(reads())) t.true(isSame(value, bytes));
  t.true(frames.length > 0 && !frames.some((frame) => frame.includes(Buffer.from(bytes))));
  await clock.run(Promise.resolve(watch.return?.()));
});

test('H41: a member stores a long value that was set before the other members started', async (t) => {
  const cluster = new ClientCluster(7);
  await cluster.start('a');
  const { config } = cluster.node('a').maps;
  const bytes = bytesOf(900_000);
  const setting = Promise.allSettled([config.set('k', bytes)]);
  await cluster.clock.pass(1_000);
  for (const id of ['b', 'c']) await cluster.start(id);
  t.like((await cluster.clock.run(setting))[0], { status: 'fulfilled', reason: undefined });
  t.true(isSame((await cluster.clock.run(config.get('k')))?.value, bytes));
});

for (const [user, mapsOf] of Object.entries(mapUsers))
  test(`H41: a ${user} stores a long value while its restarted member lacks the formats of the others`, async (t) => {
    const cluster = await startedCluster();
    await cluster.clock.run(cluster.node('c').stop());
    // The other follower's messages reach c late, and so does the declaration of its formats.
    cluster.network.link('b', 'c').set({ delayMs: 800 });
    await cluster.start('c');
    const { config } = await mapsOf(cluster);
    const setting = Promise.allSettled([config.set('k', bytesOf(900_000))]);
    t.like((await cluster.clock.run(setting))[0], { status: 'fulfilled', reason: undefined });
  });

test('a state has a long value as a plain byte array, even if the codec decodes bytes to a Buffer', async (t) => {
  // `JSON.stringify` calls `Buffer.toJSON` before the replacer, so this codec would write a `Buffer` as an object.
  const replacer = (_: string, item: unknown): unknown =>
    item instanceof Uint8Array ? { base64: Buffer.from(item).toString('base64') } : item;
  const reviver = (_: string, item: { base64?: string } | null): unknown =>
    item?.base64 === undefined ? item : Buffer.from(item.base64, 'base64');
  const codec: Codec = {
    encode: (value) => Buffer.from(JSON.stringify(value, replacer)),
    decode: (bytes) => JSON.parse(Buffer.from(bytes).toString(), reviver),
  };
  const cluster = await startedCluster(7, { codec });
  const node = cluster.node('c');
  await cluster.clock.run(node.maps.config.set('k', 'x'.repeat(100_000)));
  const frozen = node.read((state) => JSON.stringify(state.freeze(), replacer), { consistency: 'stale' });
  t.false((await cluster.clock.run(frozen)).includes('"type":"Buffer"'));
});
