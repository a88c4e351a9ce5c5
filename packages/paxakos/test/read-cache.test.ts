// Goal: the read cache stays right if messages race or get lost (H125), and its memory has a bound. Method: a client whose feed is an array,
// so that the test decides when an invalidation arrives. `faults/read-cache.test.ts` uses real processes and sockets.
import type { FeedRegistry } from '@paxakos/coordination';
import { feedRegistryOf, type InvalidationFeed } from '@paxakos/coordination/internal';
import { memoryNetwork } from '@paxakos/core/memory';
import { until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { type Clock, connect, type MapReadOptions, startNode, systemClock } from '../src/index.ts';

const stale = { consistency: 'stale' } as const;

/** After a failed write, the member's end is closed. But the replica sees no end of the stream, as with a socket that a forked child shares. */
class ArrayFeed implements InvalidationFeed {
  readonly id = 1;
  readonly unread: Uint8Array[] = [];
  unreadMax = Number.POSITIVE_INFINITY;
  unreadBytesMax = Number.POSITIVE_INFINITY;
  onBytes: (bytes: Uint8Array) => void = () => {};
  #isClosed = false;

  readonly send = (bytes: Uint8Array): boolean => {
    this.#isClosed ||= this.unread.length >= this.unreadMax || Buffer.concat(this.unread).length >= this.unreadBytesMax;
    return !this.#isClosed && this.unread.push(bytes) > 0;
  };

  catchUp(): boolean {
    if (this.unread.length > 0) this.onBytes(Buffer.concat(this.unread.splice(0)));
    return true;
  }
}

async function start(t: ExecutionContext, members = ['a'], clock: Clock = systemClock) {
  const network = memoryNetwork();
  const partsOf = (id: string) =>
    ({ id, clock, transport: network.transport(id), maps: { m: true }, logger: false }) as const;
  const startMember = async (id: string) => {
    const node = await startNode({ ...partsOf(id), members, storage: false, features: { catchUp: false } });
    t.teardown(() => node.stop());
    return node;
  };
  const [node, ...peers] = await Promise.all([startMember('a'), ...members.slice(1).map(startMember)]);
  const feeds = { current: new ArrayFeed() };
  const registry = feedRegistryOf({ node } as never) as FeedRegistry;
  registry.isIsolated = peers.length === 0;
  const register = () => registry.add(feeds.current.id, feeds.current.send);
  const unregister = register();
  const parts = partsOf('x');
  let requests = 0;
  const send = parts.transport.send.bind(parts.transport);
  parts.transport.send = (receivers, frame) => {
    if (Buffer.from(frame).includes('maps/')) requests += 1;
    send(receivers, frame);
  };
  const localMember = { currentFeed: () => feeds.current, explain: <P>(problem: P) => problem, onFailure() {} };
  const client = await connect({ ...parts, members: ['a'], localMember });
  t.teardown(() => client.stop());
  const read = async (key: string, options?: MapReadOptions): Promise<[value: unknown, 'hit' | 'miss']> => {
    const before = requests;
    return [(await client.maps.m.get(key, options))?.value, requests === before ? 'hit' : 'miss'];
  };
  return { network, node, peers, client, feeds, feed: feeds.current, register, unregister, read };
}

test('H125 read cache: an answer that an invalidation has overtaken is not used again', async (t) => {
  const { network, node, feed, read } = await start(t);
  await node.maps.m.set('k', 1);
  await read('other');
  network.pause('x');
  const first = read('k');
  await until('the answer is under way', () => network.queuedFrames('x') > 0);
  await until('the key is tracked', async () => (await node.maps.m.set('k', 2)) && feed.unread.length > 0);
  await node.maps.m.set('k', 3);
  feed.catchUp();
  network.resume('x');
  await first;
  t.deepEqual(
    [await read('k'), await read('k')],
    [
      [3, 'miss'],
      [3, 'hit'],
    ],
  );
});

for (const [pause, monotonicShare] of [
  ['its process', 1],
  ['its machine', 0],
] as const)
  for (const call of ['get', 'getMany'] as const)
    test(`H24 read cache: ${call} returns no key that has expired while ${pause} was suspended`, async (t) => {
      let pausedMs = 0;
      const clock = {
        now: () => systemClock.now() + monotonicShare * pausedMs,
        wallNow: () => Date.now() + pausedMs,
        after: systemClock.after.bind(systemClock),
      };
      const { client, read } = await start(t, ['a'], clock);
      const { m } = client.maps;
      const codeOf = async () => (call === 'get' ? await m.get('code') : (await m.getMany(['code']))[0])?.value;
      await m.set('code', 7, { ttlMs: 3_600_000 });
      t.deepEqual([await codeOf(), await read('code')], [7, [7, 'hit']]);
      pausedMs = 3_600_501;
      t.is(await codeOf(), undefined);
    });

test('H125 read cache: a stale read fetches nothing for a linearizable one', async (t) => {
  const { read } = await start(t);
  const reads = [await read('k', stale), await read('k', stale), await read('k'), await read('k')];
  t.deepEqual(
    reads.map(([, how]) => how),
    ['miss', 'hit', 'miss', 'hit'],
  );
});

test('H125 read cache: it keeps nothing from a member that does not know its feed, or from an earlier feed', async (t) => {
  const { node, feeds, read, register, unregister } = await start(t);
  await read('k');
  unregister();
  await node.maps.m.set('k', 1);
  feeds.current = new ArrayFeed();
  t.deepEqual(
    [await read('k'), await read('k')],
    [
      [1, 'miss'],
      [1, 'miss'],
    ],
  );
  register();
  t.deepEqual(
    [await read('k'), await read('k')],
    [
      [1, 'miss'],
      [1, 'hit'],
    ],
  );
});

for (const [what, perEntry, limit] of [
  ['many invalidations', 1, { unreadMax: 32 }],
  ['long invalidations', 1_000, { unreadBytesMax: 4_096 }],
] as const)
  test(`H125 read cache: no read is old if ${what} have filled a feed that stays open`, async (t) => {
    const { node, client, feed, read } = await start(t);
    Object.assign(feed, limit);
    const keys = Array.from({ length: perEntry === 1 ? 32 : 3_000 }, (_, at) => `${at}`);
    await client.maps.m.getMany(['k', ...keys]);
    t.deepEqual(await read('k'), [undefined, 'hit']);
    for (let at = 0; at < keys.length; at += perEntry)
      await node.maps.transaction(({ m }) => keys.slice(at, at + perEntry).map((key) => m.set(key, 1)));
    await node.maps.m.set('k', 1);
    t.deepEqual(await read('k'), [1, 'miss']);
    await node.maps.m.set('k', 2);
    t.deepEqual(await read('k'), [2, 'miss']);
  });

test('H125 read cache: the invalidation is sent before the member reports the entry', async (t) => {
  const { node, feed, read } = await start(t);
  await read('k');
  const sent: number[] = [];
  node.on('apply', ({ entry }) => void (entry?.type.startsWith('map/') && sent.push(feed.unread.length)));
  await node.maps.m.set('k', 1);
  t.deepEqual(sent, [1]);
});

test('H125 read cache: a snapshot, the loss of the state and a stop each invalidate all keys', async (t) => {
  const { network, node, peers, feed, read } = await start(t, ['a', 'b', 'c']);
  const [peer] = peers as [typeof node];
  await node.maps.m.set('k', 1);
  await read('k', stale);
  network.partition(['a', 'x'], ['b', 'c']);
  await peer.maps.m.set('k', 2);
  t.deepEqual(await read('k', stale), [1, 'hit']);
  await node.installSnapshot(await peer.takeSnapshot({ consistency: 'stale' }));
  t.deepEqual(await read('k', stale), [2, 'miss']);
  await node.eject(new Error('a test'));
  t.is(feed.unread.length, 1);
  await node.installSnapshot(await peer.takeSnapshot({ consistency: 'stale' }));
  await read('k', stale);
  await node.stop();
  t.is(feed.unread.length, 1);
});

test('H125 read cache: a member that other nodes can reach serves only stale reads from it', async (t) => {
  const { read } = await start(t, ['a', 'b']);
  const reads = [await read('k'), await read('k'), await read('k', stale), await read('k', stale)];
  t.deepEqual(
    reads.map(([, how]) => how),
    ['miss', 'miss', 'miss', 'hit'],
  );
});

test('H125 read cache: an entry that a member appends itself is invalidated first, even if the state lags', async (t) => {
  const { node, feed, read } = await start(t);
  await read('k');
  // This ends each slice of entries, so that the next entry waits for a later turn.
  node.on('apply', () => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 6));
  const change = (key: string) => {
    const operations = [{ map: 'm', key, value: new TextEncoder().encode('1') }];
    return node.append({ id: key, type: 'map/transact', conditions: [], operations } as never, { ordered: false });
  };
  const others = ['1', '2', '3'].map(change);
  await change('k');
  t.is(feed.unread.length, 1);
  await Promise.all(others);
});

test('read cache: it drops the keys that were used longest ago, and keeps no large value', async (t) => {
  const { node, client, read } = await start(t);
  const how = async (key: string): Promise<string> => (await read(key))[1];
  await Promise.all(['old', 'busy'].map(how));
  for (let from = 0; from < 16_384; from += 4_096) {
    await client.maps.m.getMany(Array.from({ length: 4_096 }, (_, at) => `${from + at}`));
    t.is(await how('busy'), 'hit');
  }
  t.is(await how('old'), 'miss');
  for (let at = 0; at < 21; at += 1) {
    await node.maps.m.set(`large/${at}`, 'x'.repeat(200_000));
    await how(`large/${at}`);
  }
  t.deepEqual([await how('large/20'), await how('large/0')], ['hit', 'miss']);
  await node.maps.m.set('huge', 'x'.repeat(300_000));
  t.deepEqual([await how('huge'), await how('huge')], ['miss', 'miss']);
});
