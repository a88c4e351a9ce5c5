import { type ScheduledRun, startReplica } from 'paxakos';

const replica = await startReplica({ storage: 'invoice-data', schedules: true, stopOnSignals: true });

function sendInvoices({ scheduledAt, attempt }: ScheduledRun): void {
  console.log(`sends the invoices for ${scheduledAt.toISOString()}, attempt ${attempt}`);
}

// Each process takes part. If one dies during a run, another one repeats that run.
const options = { timeZone: 'Europe/Berlin', missed: 'all', interrupted: 'retry' } as const;
await replica.schedules.run('invoices', '0 3 1 * *', sendInvoices, options);
