// Goal: a property that is `undefined` stops nothing, and an outcome that cannot be sent does not pass for a refusal. Method: a shop whose orders
// have an optional note, on a node and on a client.
import test from 'ava';
import { defineMember } from '../src/index.ts';
import { MemberCluster } from './member-cluster.ts';

interface Order {
  readonly item: string;
  readonly note?: string | undefined;
}

function shop(orders: Order[] = []) {
  return {
    entryTypes: ['order', 'dated'],
    orders,
    apply({ type, item, note }: Order & { readonly id: string; readonly type: string }): unknown {
      orders.push({ item, note });
      return type === 'dated' ? { at: new Date(0) } : { item, note };
    },
    freeze: () => orders,
  };
}

const member = defineMember({ state: { create: () => shop(), thaw: shop }, queries: { all: ({ orders }) => orders } });
const entry = (type: string, fields: Order) => ({ id: crypto.randomUUID(), type, ...fields });

test('an undefined property is left out of entries, outcomes, queries and snapshots', async (t) => {
  const cluster = await new MemberCluster(['a']).startAll(member);
  const { clock } = cluster;
  const client = await cluster.connect(member);
  const commit = await clock.run(client.append(entry('order', { item: 'tea' })));
  t.deepEqual(await commit.applied(), { item: 'tea' });
  await clock.run(client.append(entry('order', { item: 'jam', note: undefined })));
  await clock.run(cluster.node('a').append(entry('order', { item: 'oil', note: undefined })));
  t.deepEqual(await clock.run(client.query('all')), [{ item: 'tea' }, { item: 'jam' }, { item: 'oil' }]);
  const chunks: Uint8Array[] = [];
  const backUp = async (): Promise<void> => {
    for await (const chunk of await cluster.node('a').takeSnapshot()) chunks.push(chunk);
  };
  await clock.run(backUp());
  t.true(Buffer.concat(chunks).includes('[{"item":"tea"},{"item":"jam"},{"item":"oil"}]'));
});

test('if an outcome cannot be sent, the error says that the entry has taken effect', async (t) => {
  const cluster = await new MemberCluster(['a']).startAll(member);
  const client = await cluster.connect(member);
  const commit = await cluster.clock.run(client.append(entry('dated', { item: 'tea' })));
  await t.throwsAsync(commit.applied(), {
    code: 'PAXAKOS_INVALID',
    message: /the entry has taken effect, so do not repeat it.*value\.at is an object/,
  });
  t.deepEqual(await cluster.clock.run(client.query('all')), [{ item: 'tea' }]);
});
