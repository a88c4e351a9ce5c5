import { startReplica } from 'paxakos';
import { z } from 'zod';

const start = () => startReplica({ storage: 'shop-data', jobs: { mail: z.object({ to: z.string() }) } });
type Shop = Awaited<ReturnType<typeof start>>;

class Mailer {
  readonly #schedules: Shop['schedules'];

  constructor(shop: Shop) {
    this.#schedules = shop.schedules;
  }

  welcome(to: string): Promise<void> {
    return this.#schedules.plan('mail', `welcome/${to}`, { data: { to } });
  }
}

const shop = await start();
await new Mailer(shop).welcome('ada');
console.log((await shop.schedules.job('mail', 'welcome/ada'))?.data.to);
await shop.stop();
