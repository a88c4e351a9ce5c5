// Goal: a client takes a free lock with one request, falls back to version 1 if it must, and cannot use a batch on the claims of others.
import { ByteWriter } from '@paxakos/core/plugin-kit';
import { writeCodeUnits } from '@paxakos/errors/internal';
import test from 'ava';
import {
  ClientCluster,
  durationMs,
  entryTypesAt,
  startedCluster,
  type TestClient,
  withoutBatches,
} from './client-cluster.ts';

/** Connects a client that has learned which formats the members read. */
async function warmClient(cluster: ClientCluster): Promise<TestClient> {
  const client = await cluster.connect('w', 'a');
  await cluster.clock.run(client.locks.using('warm', () => {}));
  return client;
}

for (const others of [0, 50])
  test(`locks: a client that holds ${others} locks takes a free one in one round trip, and releases it in another`, async (t) => {
    const cluster = await startedCluster();
    const { clock, network } = cluster;
    const { locks } = await warmClient(cluster);
    await clock.run(Promise.all(Array.from({ length: others }, (_, at) => locks.take(`other ${at}`))));
    const types = entryTypesAt(cluster, 'a');
    network.link('w', 'a').set({ delayMs: 10 });
    const from = clock.now;
    t.is(await clock.run(locks.using('x', () => clock.now, { value: { port: 1 } })), from + 10);
    t.is(clock.now, from + 20);
    t.deepEqual(types, ['lease/batch', others === 0 ? 'lease/end' : 'lease/batch']);
  });

test('locks: a client uses version 1 while a member reads no more, and again if a member is downgraded', async (t) => {
  const cluster = new ClientCluster();
  const { clock } = cluster;
  await Promise.all(['a', 'b'].map((id) => cluster.start(id)).concat(cluster.start('c', withoutBatches)));
  const types = entryTypesAt(cluster, 'a');
  const { locks } = await warmClient(cluster);
  const restart = async (options: object): Promise<void> => {
    await cluster.stop('c');
    await cluster.start('c', options);
    await clock.pass(2_000);
  };
  const use = (): Promise<void> => clock.run(locks.using('x', () => {}, { waitMs: 0 }));
  const held = await clock.run(locks.take('held'));
  await restart({});
  // A renewal tells the client that all members read batches, but has no later version itself.
  await clock.pass(durationMs / 3);
  await restart(withoutBatches);
  await use();
  await clock.run(held.release());
  t.false(types.includes('lease/batch'));
  await restart({});
  await use();
  await clock.run(locks.take('x'));
  t.is(types.at(-1), 'lease/batch');
});

test('H26: a client notices soon that a member has removed one of its claims', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { locks } = await warmClient(cluster);
  const [x, y] = await clock.run(Promise.all([locks.take('x'), locks.take('y')]));
  const { claim } = await claimOf(cluster, 'x');
  await clock.run(cluster.node('a').append({ id: 'by hand', type: 'lease/release', claims: [claim] }));
  await clock.pass(200);
  t.deepEqual([x.isHeld, y.isHeld], [false, true]);
});

function claimOf(cluster: ClientCluster, name: string): Promise<{ claim: string; session: string; holder: string }> {
  const find = (state: object) => (state as { leases: { holderOf(name: string): never } }).leases.holderOf(name);
  return cluster.clock.run(cluster.node('a').read(find, { consistency: 'linearizable' }));
}

/** Encodes a batch by hand. Its ids share no beginning. */
function batchOf(
  holder: string,
  session: string,
  released: readonly string[],
  claims: readonly string[] = [],
): Uint8Array {
  const writer = new ByteWriter();
  const writeId = (id: string): void => {
    writer.u8(0);
    writeCodeUnits(writer, id);
  };
  writer.u8(2);
  writeCodeUnits(writer, holder);
  writeId(session);
  writer.u8(3);
  writer.varint(durationMs);
  writer.varint(released.length);
  released.forEach(writeId);
  writer.varint(claims.length);
  for (const claim of claims) {
    writer.u8(1);
    writeId(claim);
    writer.u8(1);
    writeCodeUnits(writer, 'y');
  }
  return writer.copy();
}

let ids = 0;
const appendBatch = (client: TestClient, bytes: unknown) =>
  client.append({ id: `batch ${++ids}`, type: 'lease/batch', bytes } as never);

test('H26: a client cannot use a batch on the claims of another process', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const [client, other] = [await warmClient(cluster), await cluster.connect('v')];
  for (const [name, { locks }] of Object.entries({ member: cluster.node('b'), client: other })) {
    const lock = await clock.run(locks.take(name));
    const { claim, session, holder } = await claimOf(cluster, name);
    for (const bytes of [
      batchOf(holder, session, [claim]),
      batchOf(holder, 'w/life/1', [], ['w/life/2']),
      batchOf('w', session, []),
      batchOf('w', 'w/life/1', [claim]),
      batchOf('w', 'w/life/1', [], [claim]),
      batchOf('w', 'w/life/1', [], [`${claim}0`]),
    ])
      t.like(await clock.failure(appendBatch(client, bytes)), { code: 'PAXAKOS_FORBIDDEN' });
    t.true(lock.isHeld);
  }
  await clock.run(appendBatch(client, batchOf('w', 'w/life/1', [], ['w/life/2'])));
  t.like(await claimOf(cluster, 'y'), { holder: 'w' });
  for (const bytes of [Uint8Array.of(3), Uint8Array.of(2, 1), 'text'])
    t.like(await clock.failure(appendBatch(client, bytes)), { code: 'PAXAKOS_INVALID' });
});

test('locks: a member refuses the batch of a client while another member reads only version 1', async (t) => {
  const cluster = new ClientCluster();
  await Promise.all([cluster.start('a'), cluster.start('b'), cluster.start('c', withoutBatches)]);
  const batch = appendBatch(await warmClient(cluster), batchOf('w', 'w/life/1', [], ['w/life/2']));
  t.like(await cluster.clock.failure(batch), { code: 'PAXAKOS_UPGRADE' });
});

test('authorize: a refused lock fails alone, even if it shares a batch with a release and another lock', async (t) => {
  const cluster = new ClientCluster();
  cluster.clientsOptions = { authorize: ({ name }) => name !== 'secret' };
  await cluster.startAll();
  await cluster.clock.pass(1_000);
  const { locks } = await warmClient(cluster);
  const types = entryTypesAt(cluster, 'a');
  const first = await cluster.clock.run(locks.take('first'));
  const results = await cluster.clock.run(Promise.allSettled([first.release(), locks.take('secret'), locks.take('x')]));
  t.like(results, [{ status: 'fulfilled' }, { reason: { code: 'PAXAKOS_FORBIDDEN' } }, { value: { isHeld: true } }]);
  t.deepEqual(await cluster.clock.run(locks.holdersOf('first')), []);
  t.deepEqual(new Set(types), new Set(['lease/batch']));
});
