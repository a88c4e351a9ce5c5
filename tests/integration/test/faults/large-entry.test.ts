// Goal: a large entry is committed over real connections of 1 MB/s, even if it is appended on a node that does not lead, and
// the appends of other nodes continue (H83). Method: three nodes with the default features of `startNode`, in this process, over a bus without a
// broker, and with a proxy in front of each node. Over Redis, many large entries must not overflow the buffers of the server.
import { volatileStorage } from '@paxakos/core/memory';
import { freePort, type RedisServer, TcpProxy } from '@paxakos/servers';
import { casesOf, freshId, livenessMs, until } from '@paxakos/testing';
import test from 'ava';
import { backoff, isPaxakosError, type LogEntry, type State, startNode, type Transport } from 'paxakos';
import { brokers } from './fault-brokers.ts';
import { directBuses } from './fault-buses.ts';

type Op = LogEntry<'count', { note: string }, number>;

class Count implements State<Op, number> {
  value: number;

  constructor(value = 0) {
    this.value = value;
  }

  apply(_entry: Op): number {
    this.value += 1;
    return this.value;
  }

  freeze(): number {
    return this.value;
  }
}

const state = { create: () => new Count(), thaw: (value: number) => new Count(value) };
const op = (note = ''): Op => ({ id: freshId(), type: 'count', note });
const largeBytes = 6 * 1_024 * 1_024;

/** Returns a transport that passes the size of each frame to `onSend`. */
function observed(inner: Transport, onSend: (to: string, bytes: number) => void): Transport {
  return {
    frameBytesMax: inner.frameBytesMax,
    open: (self, deliver, cluster) => inner.open(self, deliver, cluster),
    send: (receivers, frame) => {
      for (const { id } of receivers) onSend(id, frame.length);
      inner.send(receivers, frame);
    },
    close: () => inner.close(),
  };
}

/**
 * Appends the entry until an append succeeds. On a busy machine, the leader may not answer in time, and the result of an append is then
 * unknown.
 */
async function appended<C>(append: () => Promise<C>): Promise<C> {
  for (;;) {
    try {
      return await append();
    } catch (error) {
      if (!isPaxakosError(error, 'PAXAKOS_DECORATION')) throw error;
    }
  }
}

for (const [name, bus] of casesOf(directBuses, 'TCP')) {
  test(`H83: ${name}: a large entry is committed over slow connections while other appends continue`, async (t) => {
    const ports = await Promise.all(['a', 'b', 'c'].map(freePort));
    const proxies = await Promise.all(ports.map((port) => TcpProxy.start(port)));
    for (const proxy of proxies) t.teardown(() => proxy[Symbol.asyncDispose]());
    const members = ['a', 'b', 'c'].map((id, at) => ({ id, address: `tcp://127.0.0.1:${proxies[at]?.port}` }));
    const sentBytes = new Map<string, number>();
    const nodes = await Promise.all(
      members.map(async ({ id }, at) => {
        const transport = observed(bus.listeningAt(`tcp://127.0.0.1:${ports[at]}`), (to, bytes) => {
          sentBytes.set(to, (sentBytes.get(to) ?? 0) + bytes);
        });
        const node = await startNode({ id, members, state, transport, storage: false });
        t.teardown(() => node.stop());
        return node;
      }),
    );
    const append = (at: number, entry: Op) => appended(() => (nodes[at] as (typeof nodes)[number]).append(entry));
    await append(0, op());
    await until('one node leads', () => nodes.some(({ status }) => status === 'leading'));
    for (const proxy of proxies) proxy.limitRate(1_000_000);
    const follower = nodes.findIndex(({ status }) => status !== 'leading');
    let isCommitted = false;
    const large = append(follower, op('x'.repeat(largeBytes))).then(() => {
      isCommitted = true;
    });
    let beside = 0;
    for (; !isCommitted; beside += 1) {
      // The later appends of the same node wait for the large one (H123).
      const commit = await append((follower + 1 + (beside % 2)) % 3, op());
      await commit.applied();
    }
    await large;
    t.log(`${beside} other appends; sent to each node: ${[...sentBytes].join(' ')}`);
    t.true(beside > 20, `${beside}`);
    // The entry is sent three times: to the leader as a request, and then to the two other nodes.
    const total = [...sentBytes.values()].reduce((sum, bytes) => sum + bytes, 0);
    t.true(total < largeBytes * 3 * 1.5, `${total}`);
  });
}

test.serial(
  'Redis: large entries from all nodes at once are committed, and the server disconnects no node',
  async (t) => {
    const server = await brokers.Redis.start(t);
    // A quarter of the default limit needs only a quarter of the data.
    await (server as RedisServer).command('config', 'set', 'client-output-buffer-limit', 'pubsub 8mb 0 0');
    const members = ['a', 'b', 'c'].map((id) => ({ id }));
    // On a busy machine, answers wait so long behind these entries that the default times would declare the leader dead, or a follower
    // stuck.
    const features = {
      ensureLeadership: { intervalMs: livenessMs },
      delegation: { answerMs: livenessMs },
      catchUp: { stalledMs: livenessMs },
    };
    // Without a storage, peers keep only 16 MiB of these 42 MB. The slowest node would then need a snapshot, which has no outcomes.
    const nodes = await Promise.all(
      members.map(({ id }) =>
        startNode({ id, members, state, features, storage: volatileStorage(), transport: server.url }),
      ),
    );
    for (const node of nodes) t.teardown(() => node.stop());
    await nodes[0]?.append(op());
    await until('one node leads', () => nodes.some(({ status }) => status === 'leading'));
    const options = { retry: backoff({ elapsedMsMax: livenessMs }) };
    const follower = nodes.find(({ status }) => status !== 'leading') as (typeof nodes)[number];
    const alone = await Promise.allSettled([follower.append(op('x'.repeat(largeBytes)), options)]);
    const sizes = [largeBytes, ...Array.from({ length: 60 }, () => 100_000)];
    const appends = nodes.flatMap((node) => sizes.map((bytes) => node.append(op('x'.repeat(bytes)), options)));
    const results = [...alone, ...(await Promise.allSettled(appends))];
    t.notRegex(server.output, brokers.Redis.cutOff);
    const rejections = results.flatMap((result) => (result.status === 'rejected' ? [String(result.reason)] : []));
    t.deepEqual(rejections, []);
    const commits = results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
    t.is(new Set(await Promise.all(commits.map((commit) => commit.applied()))).size, commits.length);
    for (const node of nodes) {
      t.is(await node.read(({ value }) => value, { consistency: 'linearizable' }), 1 + commits.length);
    }
    t.notRegex(server.output, brokers.Redis.cutOff);
  },
);
