// Goal: what a client records reaches the metrics of its member, once and at a bounded rate. Method: a member and a client on a virtual
// clock.
import { clients } from '@paxakos/client';
import { coordinated, defineRecipe, type RecipeContext } from '@paxakos/coordination';
import { connectCoordinated } from '@paxakos/coordination/internal';
import { createNode } from '@paxakos/core';
import test from 'ava';
import { metrics } from '../src/index.ts';
import { MeasuredCluster, seriesOf } from './measured-cluster.ts';

const shop = defineRecipe({
  name: 'shop',
  metrics: {
    sales_total: { type: 'counter', help: 'Sales', label: { name: 'kind', values: ['book', 'pen'] } },
    sale_seconds: { type: 'histogram', help: 'The time of a sale' },
  },
  create: (context) => ({ context: async (): Promise<RecipeContext> => context }),
});

async function started(flags = {}) {
  const { clock, network, random } = new MeasuredCluster();
  const common = (id: string) => ({
    id,
    members: [{ id: 'a' }],
    transport: network.transport(id),
    clock: clock.view(),
    random,
  });
  const builder = createNode({ ...common('a'), state: coordinated(), storage: false, flags })
    .with(clients({ authorize: () => false }))
    .with(shop)
    .with(metrics());
  const node = await clock.run(builder.start());
  const client = await clock.run(connectCoordinated(common('w'), [shop]));
  const { link, record } = await client.shop.context();
  const query = link.query.bind(link);
  const sent: unknown[] = [];
  link.query = (service, request, options) => {
    sent.push(request);
    return query(service, request, options);
  };
  const send = (request: unknown) => clock.run(query('metrics/record', request, { mode: 'stale' }));
  const scrape = async () => seriesOf(await clock.run(node.metrics.registry.metrics()), 'a');
  return { clock, client, record, scrape, send, sent };
}

test('record: on a client, keeps every count and bucket in ten batches a second, and sends the rest at a stop', async (t) => {
  const { clock, client, record, scrape, sent } = await started();
  for (let step = 0; step < 100; step += 1) {
    for (const ms of [0, 25, 25.5, 4e7]) record('sale_seconds', ms);
    record('sales_total', 2, 'book');
    await clock.pass(10);
  }
  t.true(sent.length <= 11, `${sent.length}`);
  record('sales_total', 1, 'pen');
  await clock.run(client.stop());
  t.like(await scrape(), {
    'sales_total{kind="book"}': 200,
    'sales_total{kind="pen"}': 1,
    'sale_seconds_bucket{le="0.001"}': 100,
    'sale_seconds_bucket{le="0.025"}': 200,
    'sale_seconds_bucket{le="3600"}': 300,
    sale_seconds_count: 400,
    sale_seconds_sum: 4_000_005.05,
  });
});

test('record: a member counts a batch once, and only its declared metrics and labels', async (t) => {
  const { scrape, send } = await started();
  const records = [
    ['sales_total', 'book', 1, 1],
    ['sales_total', 'car', 1, 1],
    ['sales_total', 'pen', -1, 1],
    ['sale_seconds', '', 1, 0],
    ['returns_total', '', 1, 1],
    null,
  ];
  for (const number of [1, 1, 2, 1]) await send({ sender: 'x', number, records });
  await t.throwsAsync(send({ records }), { code: 'PAXAKOS_INVALID' });
  const series = Object.entries(await scrape()).filter(([name, value]) => /^(sale|returns)/.test(name) && value !== 0);
  t.deepEqual(series, [['sales_total{kind="book"}', 2]]);
});

test('record: a client asks a member without the service again only after 10 s and a new record', async (t) => {
  const { clock, client, record, sent } = await started({ metrics: false });
  for (const waitMs of [1_000, 60_000, 1_000]) {
    record('sales_total', 1, 'book');
    await clock.pass(waitMs);
  }
  await clock.run(client.stop());
  t.is(sent.length, 3);
  t.is(new Set(sent).size, 1);
});
