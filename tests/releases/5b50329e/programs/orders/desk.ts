// Type `order 1 ada`, `pay 1`, `show 1` or `backfill`.
import { createInterface } from 'node:readline';
import { startReplica, type ValueSchema } from 'paxakos';

export async function serveOrders(order: ValueSchema<object>, create: (name: string, address?: string) => object) {
  const { maps } = await startReplica({ storage: 'order-data', maps: { orders: order }, stopOnSignals: true });

  /** Reads an order, and writes it back with these changes. Without `keepTtl`, an order that expires would stay for ever. */
  const change = (id: string, changes: object) =>
    maps.transaction(({ orders }) => {
      const found = orders.get(id);
      if (found !== undefined) orders.set(id, { ...found, ...changes }, { keepTtl: true });
    });

  /** Stores the defaults that reads add. It loses no change that happens meanwhile, and you can repeat it. */
  async function backfill() {
    for (let page = await maps.orders.entries({ limit: 100 }); page.length > 0;) {
      await Promise.all(page.map(({ key }) => change(key, {})));
      page = await maps.orders.entries({ after: page.at(-1)?.key, limit: 100 });
    }
  }

  console.log('the desk is open');
  for await (const line of createInterface(process.stdin)) {
    const [call, id = '', name = '', address] = line.split(' ');
    if (call === 'order') await maps.orders.set(id, create(name, address));
    if (call === 'pay') await change(id, { status: 'paid' });
    if (call === 'backfill') await backfill();
    console.log(`${line}: ${JSON.stringify(id === '' ? 'done' : (await maps.orders.get(id))?.value)}`);
  }
}
