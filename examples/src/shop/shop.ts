import { writeFile } from 'node:fs/promises';
import { type DrainOptions, type MapsOptions, startReplica } from 'paxakos';

const seats = 100;
const maps: MapsOptions<{ counts: number }> = { counts: true };

export async function startShop(folder: string, reportAt: string, stopOnSignals: DrainOptions | false = false) {
  const replica = await startReplica({ storage: `${folder}/data`, maps, jobs: { ticket: true }, stopOnSignals });

  // A booking needs no lock. Its change and its job commit together, or not at all.
  const book = (count: number): Promise<boolean> =>
    replica.maps.transaction(({ counts }, { plan }) => {
      const sold = counts.get('sold') ?? 0;
      if (sold + count > seats) return false;
      counts.set('sold', sold + count);
      plan('ticket', `${sold + 1}-${sold + count}`);
      return true;
    });

  // One of the processes prints each ticket. After a crash, a job can run again, which does no harm here.
  replica.schedules
    .handle('ticket', ({ key }) => writeFile(`${folder}/ticket-${key}.txt`, `seats ${key}`), { failed: 'retry' })
    .catch(console.error);

  // The file is outside the log. Without the lock, an older report could overwrite a newer one.
  const writeReport = (): Promise<string> =>
    replica.locks.using('report', async () => {
      const sold = await replica.maps.counts.get('sold');
      const report = `${seats - (sold?.value ?? 0)} seats are free`;
      await writeFile(`${folder}/report.txt`, report);
      return report;
    });

  // Each tick runs in one process. `run` resolves only when the replica stops, so do not await it.
  // If the process is told to stop, a report that has begun gets `graceMs` to finish.
  replica.schedules.run('report', reportAt, writeReport, { graceMs: 10_000 }).catch(console.error);

  return { replica, book, writeReport };
}
