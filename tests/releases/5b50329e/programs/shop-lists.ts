import { type MapsOptions, startReplica } from 'paxakos';

type Order = { product: string; isOpen: boolean };
const maps: MapsOptions<{ orders: Order; openOrders: string }> = { orders: true, openOrders: true };
const replica = await startReplica({ storage: 'list-data', maps });
const { orders, openOrders } = replica.maps;

// A customer's name must not reach into the keys of another one, and numbers must sort as text.
const prefixOf = (name: string) => `${encodeURIComponent(name)}/`;
const keyOf = (customer: string, number: number) => prefixOf(customer) + String(number).padStart(9, '0');

/** Refuses a fourth open order of a customer. `openOrders` is an index: its values are keys of `orders`. */
const place = (customer: string, product: string) =>
  replica.maps.transaction(({ orders, openOrders }) => {
    const prefix = prefixOf(customer);
    if (openOrders.entries({ prefix, limit: 3 }).length === 3) return undefined;
    const [last] = orders.entries({ prefix, reverse: true, limit: 1 });
    const key = keyOf(customer, Number(last?.key.slice(prefix.length) ?? 0) + 1);
    orders.set(key, { product, isOpen: true });
    openOrders.set(key, key);
    return key;
  });

const ship = (key: string) =>
  replica.maps.transaction(({ orders, openOrders }) => {
    const order = orders.get(key);
    if (order !== undefined) orders.set(key, { ...order, isOpen: false });
    openOrders.delete(key);
  });

const show = (title: string, list: readonly ({ value: Order } | undefined)[]) =>
  console.log(`${title}: ${list.map((order) => order?.value.product).join(', ')}`);

for (const product of ['tea', 'jam', 'rye', 'oil']) console.log(await place('ada', product));
await ship(keyOf('ada', 1));

// The newest orders, and the page behind them.
const newest = { prefix: prefixOf('ada'), reverse: true, limit: 2 };
const page = await orders.entries(newest);
show('newest', page);
show('older', await orders.entries({ ...newest, before: page.at(-1)?.key }));

const index = await openOrders.entries({ limit: 100 });
show('open', await orders.getMany(index.map(({ value }) => value)));

for await (const list of orders.watchEntries(newest)) {
  show('live', list);
  if ((await place('ada', 'oil')) === undefined) break;
}
await replica.stop();
