// Goal: a client notices and explains what happens to its cluster, and follows it.
import { overTransport, type Transport } from '@paxakos/core';
import { randomId } from '@paxakos/core/plugin-kit';
import test from 'ava';
import { type ClientEvent, ClusterReplacedError } from '../src/index.ts';
import { add, ClientCluster, collect, startedCluster, type TestClient } from './client-cluster.ts';

/** Collects the changes of a client's status. */
function statusLog(): {
  readonly statuses: string[];
  readonly problems: string[];
  onEvent(this: void, event: ClientEvent): void;
} {
  const [statuses, problems]: [string[], string[]] = [[], []];
  const onEvent = (event: ClientEvent): void => {
    if (event.type !== 'statusChange') return;
    statuses.push(event.to);
    if (event.problem !== undefined) problems.push(event.problem.message);
  };
  return { statuses, problems, onEvent };
}

for (const ids of [['a'], ['a', 'b', 'c']])
  test(`replacement: if ${ids.join(', ')} restart without storage, open calls name the new cluster, and the client moves there`, async (t) => {
    const cluster = await new ClientCluster(7, ids).startAll();
    const { clock } = cluster;
    const formerId = cluster.node('a').clusterId;
    const client = await cluster.connect('w');
    const pinned = await cluster.connect('v', 'a', { clusterId: formerId as string });
    const moves: unknown[] = [];
    client.on('clusterChange', ({ to }) => moves.push(to));
    await clock.run(client.maps.stock.set('k', 1));
    const lock = await clock.run(client.locks.take('x'));
    await clock.run(cluster.node('a').locks.take('election/job'));
    const ends = [client, pinned].flatMap(({ maps, elections }) => [
      collect(maps.stock.watch()).end,
      collect(elections.watch('job')).end,
      elections.run('job', () => {}).catch((error) => error),
    ]);
    await clock.pass(100);
    for (const id of ids) cluster.kill(id);
    for (const call of [client.maps.stock.get('k'), client.maps.stock.set('k', 2), client.append(add(1))])
      ends.push(call.catch((error) => error));
    await clock.pass(100);
    ends.push(client.maps.stock.set('k', 3).catch((error) => error));
    await cluster.startAll();
    const { clusterId } = cluster.node('a');
    for (const error of await clock.run(Promise.all(ends), 5_000)) {
      t.true(error instanceof ClusterReplacedError);
      t.like(error, { formerId, clusterId });
    }
    t.false(lock.isHeld);
    t.deepEqual([client.clusterId, moves, pinned.clusterId], [clusterId, [clusterId], formerId]);
    t.deepEqual(await clock.run(client.locks.using('x', () => client.maps.stock.set('k', 4))), { version: 1 });
    t.is(await cluster.sumAt('a'), 0);
    t.like(await clock.failure(pinned.maps.stock.get('k')), { code: 'PAXAKOS_CLUSTER_REPLACED' });
  });

test('replacement: a client does not follow a minority into another cluster, and names that cluster', async (t) => {
  const cluster = await startedCluster();
  const client = await cluster.connect('w');
  const { clusterId } = client;
  for (const id of cluster.ids) cluster.kill(id);
  const { clusterId: otherId } = await cluster.start('a', { members: [{ id: 'a' }] });
  const error = await cluster.clock.failure(client.maps.stock.get('k'));
  t.like(error, { code: 'PAXAKOS_NO_QUORUM' });
  t.regex(String(error), new RegExp(`"a" belongs to the cluster with the id ${otherId ?? ''}`));
  t.is(client.clusterId, clusterId);
});

test('replacement: a cluster that shares the bus and the ids is no replacement during an outage', async (t) => {
  const [own, other] = await Promise.all([1, 2].map((seed) => new ClientCluster(seed, ['a']).startAll()));
  const transports = [own, other].map((cluster) => cluster?.network.transport('w') as Transport);
  const transport: Transport = {
    frameBytesMax: 65_536,
    open: async (...args) => void (await Promise.all(transports.map((each) => each.open(...args)))),
    send: (...args) => {
      for (const each of transports) each.send(...args);
    },
    close: async () => {},
  };
  const { clock } = own as ClientCluster;
  const client = await (own as ClientCluster).connect('w', 'a', { transport });
  await clock.run(client.append(add(1)));
  own?.pause('a');
  const appending = client.append(add(1));
  await clock.pass(10_000);
  own?.resume('a');
  t.is(await (await clock.run(appending)).applied(), 2);
});

test('members: an idle client follows the members, although all that it was given are gone', async (t) => {
  const cluster = await new ClientCluster(7, ['a']).startAll();
  const { clock } = cluster;
  const client = await cluster.connect('w');
  await clock.pass(31_000);
  const replace = async (old: string, ids: readonly string[]): Promise<void> => {
    for (const id of ids) {
      const node = await cluster.start(id, { members: [{ id: old }] });
      await clock.run(cluster.node(old).members.add({ id }));
      await clock.until(() => node.participation.type === 'active');
    }
    await clock.run(cluster.node(old).members.remove(old));
    await clock.pass(1);
    cluster.kill(old);
  };
  await replace('a', ['b']);
  await replace('b', ['c', 'd']);
  await clock.run(client.append(add(1)));
  t.like(await clock.run(client.health()), { isHealthy: true, problems: [], members: [{ id: 'c' }, { id: 'd' }] });
});

test('status: a client reports a lost and a regained majority and cluster, but not the loss of one member', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { statuses, problems, onEvent } = statusLog();
  const client = await cluster.connect('w', 'c', { onEvent, checkMs: 3_000 });
  const outage = async (ids: readonly string[], status: string): Promise<void> => {
    for (const id of ids) cluster.pause(id);
    await clock.until(() => client.status === status, 15_000);
    t.like(await clock.run(client.health()), { isHealthy: false, hasQuorum: false, status });
    for (const id of ids) cluster.resume(id);
    await clock.until(() => client.status === 'connected', 10_000);
  };
  await outage(['a', 'b'], 'noMajority');
  await outage(cluster.ids, 'disconnected');
  t.deepEqual(problems, [
    'no member serves this client, although "c" can be reached; no answer from "a"; no answer from "b"',
    'no member of the cluster "paxakos" answers: no answer from "a"; no answer from "b"; no answer from "c"',
  ]);
  const { member } = client;
  cluster.kill(member);
  await clock.pass(1);
  t.like(await clock.run(client.health()), {
    isHealthy: true,
    details: [{ code: 'memberDown', message: `no answer from "${member}"` }],
  });
  await clock.pass(10_000);
  await clock.run(client.stop());
  t.deepEqual(statuses, ['connected', 'noMajority', 'connected', 'disconnected', 'connected', 'stopped']);
  t.like(await client.health(), { isHealthy: false, details: [{ code: 'stopped' }] });
  t.is(cluster.clockOf(client).pending, 0);
});

test('connect: explains a wait within 10 s, and ends with its signal', async (t) => {
  const cluster = await startedCluster();
  const { problems, onEvent } = statusLog();
  const abort = new AbortController();
  const clock = cluster.clock.view();
  const connecting = cluster.connecting('w', {
    members: [{ id: 'a' }],
    cluster: 'other',
    onEvent,
    clock,
    signal: abort.signal,
  });
  await cluster.clock.until(() => problems.length > 0, 10_000);
  t.deepEqual(problems, ['no member of the cluster "other" answers: no answer from "a"']);
  abort.abort();
  await t.throwsAsync(connecting, { code: 'PAXAKOS_ABORTED' });
  t.is(clock.pending, 0);
});

test('stop: frees the slot of a client at once, and its id can be used again without a wait', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const before = clock.now;
  for (let count = 0; count < 3; count += 1) {
    const client = await cluster.connect('w');
    await clock.run(client.append(add(1)));
    t.is(cluster.node('a').clients.count, 1);
    await clock.run(client.stop());
    await clock.pass(1);
    t.is(cluster.node('a').clients.count, 0);
  }
  t.true(clock.now - before < 100);
});

/** Returns two transports with the id w that both receive its frames, as on a broker. */
function sharedTransports(cluster: ClientCluster): readonly Transport[] {
  const inner = cluster.network.transport('w');
  const receivers = new Set<(frame: Uint8Array) => void>();
  return [0, 1].map((at) => {
    let own: (frame: Uint8Array) => void = () => {};
    return {
      frameBytesMax: inner.frameBytesMax,
      open: async (self, deliver, name) => {
        own = deliver;
        receivers.add(own);
        if (at === 0)
          await inner.open(
            self,
            (frame) => {
              for (const each of receivers) each(frame);
            },
            name,
          );
      },
      send: (...args) => inner.send(...args),
      close: async () => void receivers.delete(own),
    };
  });
}

test('twins: the second client with an id is refused, even if the first one has long been idle', async (t) => {
  const cluster = await startedCluster();
  const [one, other] = sharedTransports(cluster) as [Transport, Transport];
  const first = await cluster.connect('w', 'a', { transport: one });
  await cluster.clock.pass(31_000);
  await t.throwsAsync(cluster.connect('w', 'b', { transport: other }), { code: 'PAXAKOS_OCCUPIED', message: /"w"/ });
  await cluster.clock.run(first.append(add(1)));
});

test('twins: the second client is also refused on a bus that delivers only to it', async (t) => {
  const cluster = await startedCluster();
  const first = await cluster.connect('w');
  const { items } = collect(first.maps.stock.watch());
  await cluster.clock.pass(2_100);
  await t.throwsAsync(cluster.connect('w'), { code: 'PAXAKOS_OCCUPIED' });
  await cluster.clock.run(first.maps.stock.set('k', 1));
  await cluster.clock.until(() => items.length === 1);
});

test('twins: the successor of a crashed client is not refused, although a message of that client is late', async (t) => {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  const transport = network.transport('w');
  const crashed = await cluster.connect('w', 'a', { transport });
  network.link('w', 'a').set({ delayMs: 500 });
  void crashed.maps.stock.get('k');
  await clock.pass(1);
  cluster.clockOf(crashed).kill();
  await transport.close();
  network.link('w', 'a').set({ delayMs: 0 });
  const client = await cluster.connect('w');
  await t.notThrowsAsync(clock.run(client.append(add(1))));
});

test('formats: both sides report a message of an unknown version with both numbers', async (t) => {
  const cluster = await startedCluster();
  const client = await cluster.connect('w');
  const reasons: unknown[] = [];
  client.on('trouble', ({ trouble }) => reasons.push(trouble.reason));
  cluster.kill('c');
  const newer = overTransport(cluster.network.transport('c'), { cluster: 'paxakos' });
  await newer.open({ id: 'c' }, randomId(cluster.random), () => {});
  newer.setCluster(client.clusterId);
  newer.send([{ id: 'w' }, { id: 'a' }], {
    type: 'channel',
    channel: 'clients/clients/calls',
    bytes: Uint8Array.of(10, 0),
  });
  await cluster.clock.pass(1);
  for (const reason of [reasons[0], cluster.events('a', 'trouble').at(-1)?.trouble.reason])
    t.regex(String(reason), /version 10, but this release reads versions 1 to 9/);
});

test('status: without checkMs, a client is silent again after a failed call, and its next call ends the outage', async (t) => {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  const client = await cluster.connect('w');
  network.partition(['w']);
  t.like(await clock.failure(client.maps.stock.get('k')), { code: 'PAXAKOS_NO_QUORUM' });
  await clock.pass(1_000);
  t.deepEqual([client.status, cluster.clockOf(client).pending], ['disconnected', 0]);
  network.heal();
  await clock.run(client.maps.stock.get('k'));
  await clock.until(() => client.status === 'connected', 1_000);
});

test('twins: the second client fails later on a bus that answers whoever has sent last', async (t) => {
  const cluster = await startedCluster();
  const inner = cluster.network.transport('w');
  let receive: ((frame: Uint8Array) => void) | undefined;
  await inner.open({ id: 'w' }, (frame) => receive?.(frame), 'paxakos');
  const connect = (): Promise<TestClient> => {
    let own = receive;
    const transport: Transport = {
      frameBytesMax: inner.frameBytesMax,
      open: async (_, deliver) => {
        own = deliver;
      },
      send: (...args) => {
        receive = own;
        inner.send(...args);
      },
      close: async () => {},
    };
    return cluster.connect('w', 'a', { transport, checkMs: 3_000 });
  };
  const [first, second] = [await connect(), await connect()];
  await cluster.clock.until(() => second.status === 'failed', 15_000);
  await t.throwsAsync(second.maps.stock.get('k'), { code: 'PAXAKOS_OCCUPIED' });
  await t.notThrowsAsync(cluster.clock.run(first.append(add(1))));
});
