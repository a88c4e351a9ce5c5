// Run this in several terminals. Type `tea 3` in one, and `tea` in another.
import { createInterface } from 'node:readline';
import { Keyv } from 'keyv';
import { startReplica } from 'paxakos';
import { keyvStore } from 'paxakos/stores';

const replica = await startReplica({ storage: 'web-data', maps: { cache: true }, stopOnSignals: true });
const store = keyvStore(replica.maps.cache, { whenFull: 'evict' });
const prices = new Keyv<string>({ store, namespace: 'prices', ttl: 3_600_000 });
prices.on('error', (error) => console.error(error));

console.log('ready');
for await (const line of createInterface(process.stdin)) {
  const [product = '', price] = line.split(' ');
  if (price !== undefined) await prices.set(product, price);
  console.log(`${product} costs ${await prices.get(product)}`);
}
