import { type JobInput, startReplica } from 'paxakos';
import { z } from 'zod';

const jobs = { mail: z.object({ to: z.string() }), cleanup: true };
const start = () => startReplica({ storage: 'shop-data', jobs });
type Shop = Awaited<ReturnType<typeof start>>;
type Jobs = typeof jobs;

function enqueue<Kind extends keyof Jobs>(shop: Shop, kind: Kind, key: string, data: JobInput<Jobs[Kind]>) {
  return shop.schedules.plan(kind, key, { data });
}

const shop = await start();
await enqueue(shop, 'mail', 'welcome/ada', { to: 'ada' });
console.log((await shop.schedules.job('mail', 'welcome/ada'))?.data.to);
await shop.stop();
