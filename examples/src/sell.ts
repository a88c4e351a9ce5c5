import { type MapsOptions, startReplica } from 'paxakos';

const maps: MapsOptions<{ stock: number }> = { stock: true };
const replica = await startReplica({ storage: 'sale-data', maps, jobs: { mail: true }, stopOnSignals: true });

// The change and its job commit together, or not at all. No seat is sold twice.
const isSold = await replica.maps.transaction(({ stock }, { plan }) => {
  const free = stock.get('seats') ?? 100;
  if (free < 60) return false;
  stock.set('seats', free - 60);
  plan('mail', crypto.randomUUID(), { data: 'your 60 seats are booked' });
  return true;
});
console.log(isSold ? 'sold' : 'sold out');

// One of the processes runs each job. If it dies meanwhile, another one runs the job again.
await replica.schedules.handle('mail', ({ data }) => console.log('sends the mail:', data));
