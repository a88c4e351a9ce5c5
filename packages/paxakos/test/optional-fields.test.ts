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

test('an undefined property is left out of entries, outcomes and queries, and does not stop a backup', async (t) => {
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
  t.regex(String(Buffer.concat(chunks)), /"tea".*"jam".*"oil"/);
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

/** A later entry fills in the note. If a snapshot lost the property, a restored member would have its properties in another order. */
function notes(orders: { note: string | undefined; item: string }[] = []) {
  return {
    entryTypes: ['order', 'note'],
    apply({ type, item, note }: Order & { readonly id: string; readonly type: string }): void {
      if (type === 'order') orders.push({ note, item });
      else for (const order of orders) order.note = note;
    },
    freeze: () => orders,
  };
}

test('H63: a member that has loaded a snapshot with an undefined property keeps the same state as the others', async (t) => {
  const cluster = await new MemberCluster().startAll(defineMember({ state: { create: () => notes(), thaw: notes } }));
  const { clock } = cluster;
  const [a, c] = [cluster.node('a'), cluster.node('c')];
  await clock.run(a.append(entry('order', { item: 'tea' })));
  await clock.pass(1_000);
  await clock.run(c.eject('to load a snapshot'));
  await clock.pass(10_000);
  const ejections: unknown[] = [];
  c.on('eject', ({ reason }) => ejections.push(reason));
  await clock.run(a.append(entry('note', { item: 'tea', note: 'a gift' })));
  await clock.pass(120_000);
  t.is(c.round, a.round);
  t.deepEqual(ejections, []);
});

function guests(seats: Record<string, string | undefined> = {}) {
  return {
    entryTypes: ['order'],
    seats,
    apply({ item, note }: Order & { readonly id: string; readonly type: string }): void {
      seats[item] = note;
    },
    freeze: () => seats,
  };
}

for (const [how, rules] of [
  ['on a copy', {}],
  ['on the state itself', { authorize: () => true }],
] as const)
  test(`H63: the trial of a query ${how} keeps an undefined property`, async (t) => {
    const guestList = defineMember({
      state: { create: () => guests(), thaw: guests },
      queries: {
        count: ({ seats }) => Object.keys(seats).length,
        mutating: ({ seats }) => Object.assign(seats, { other: 'x' }),
      },
      ...rules,
    });
    const cluster = await new MemberCluster(['a']).startAll(guestList);
    const [{ clock }, node] = [cluster, cluster.node('a')];
    await clock.run(node.append(entry('order', { item: 'tea' })));
    await t.throwsAsync(clock.run(node.query('mutating')), { code: 'PAXAKOS_QUERY' });
    t.is(await clock.run(node.query('count')), 1);
    t.deepEqual(cluster.warnings, []);
  });
