// Goal: with the default features, a node with an empty disk causes little work at its peers, even if the state is large (H82). Method:
// a codec that advances a virtual clock for each part of a state, and counts the states that it encodes.
import { jsonCodec } from '@paxakos/core';
import { volatileStorage } from '@paxakos/core/memory';
import { add, DecoratedCluster } from '@paxakos/testing';
import test from 'ava';
import { type Apis, decorate } from '../preset-features.ts';

const filling = new Uint8Array(1_000);

test('H82: the peers of a node with an empty disk encode their states at most once for a digest and once for a snapshot', async (t) => {
  const nodes = new DecoratedCluster<Apis>({ decorate });
  const encoded: string[] = [];
  const start = (id: string) => {
    const codec = {
      ...jsonCodec,
      *encodeParts(value: unknown) {
        yield jsonCodec.encode(value);
        // A state takes 1.2 s to encode, which is longer than `verify` waits for the digests of small states.
        for (let part = 0; part < 300; part += 1) {
          nodes.clock.stall(4);
          yield filling;
        }
        encoded.push(id);
      },
      async decodeParts(parts: AsyncIterable<Uint8Array>) {
        let first: Uint8Array | undefined;
        for await (const part of parts) first ??= part.slice();
        return jsonCodec.decode(first as Uint8Array);
      },
    };
    const storage = volatileStorage({ retain: 1_500 });
    return nodes.start(id, { codec, storage, snapshotEveryBytes: 60_000, tuning: { recentBytesMax: 500 } });
  };
  await Promise.all(nodes.ids.map(start));
  await nodes.append('a', add());
  for (let batch = 0; batch < 10; batch += 1) {
    await nodes.clock.run(Promise.all(Array.from({ length: 500 }, () => nodes.node('a').append(add()))));
    await nodes.clock.pass(2_000);
  }
  await nodes.clock.pass(20_000);
  nodes.kill('c');
  await nodes.append('a', add());
  encoded.length = 0;
  const joined = await start('c');
  while (joined.participation.type !== 'active' && nodes.clock.now < 120_000) {
    await nodes.append('a', add());
    await nodes.clock.pass(100);
  }
  t.is(joined.participation.type, 'active');
  t.is(nodes.events('c', 'install').length, 1);
  for (const id of ['a', 'b']) t.true(encoded.filter((each) => each === id).length <= 2, encoded.join(' '));
  await nodes.stopAll();
});
