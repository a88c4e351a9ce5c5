import { startReplica } from 'paxakos';
import type { member } from './seats.ts';

const seats = new URL('./seats.js', import.meta.url);
const replica = await startReplica<typeof member>({ storage: 'seat-data', member: seats });
const commit = await replica.append({ id: crypto.randomUUID(), type: 'book', count: 60 });
console.log(`booked: ${await commit.applied()}, free: ${await replica.query('free')}`);
await replica.stop();
