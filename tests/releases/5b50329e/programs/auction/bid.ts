import { startReplica } from 'paxakos';
import type { member } from './auction.ts';

const [guest = 'ada', cents = '5'] = process.argv.slice(2);
const replica = await startReplica<typeof member>({
  storage: 'auction-data',
  member: new URL('./auction.js', import.meta.url),
  schedules: true,
  stopOnSignals: true,
});

const close = (best: number) => replica.append({ id: crypto.randomUUID(), type: 'close', cents: best });
void replica.schedules.handle<number>('close', ({ data }) => close(data), { failed: 'retry' });
void replica.schedules.handle<string>('mail', ({ data }) => console.log(`${data} has won`));

const bid = { type: 'bid', guest, cents: Number(cents), nowMs: Date.now() } as const;
const commit = await replica.append({ id: crypto.randomUUID(), ...bid });
console.log((await commit.applied()) ? 'the best bid' : 'refused');
