import { writeFile } from 'node:fs/promises';
import { type DrainOptions, startReplica } from 'paxakos';
import type { member } from './seats.ts';

export async function startShop(folder: string, reportAt: string, stopOnSignals: DrainOptions | false = false) {
  const replica = await startReplica<typeof member>({
    storage: `${folder}/data`,
    member: new URL('./seats.js', import.meta.url),
    schedules: true,
    stopOnSignals,
  });

  // A booking needs no lock, because the log puts all entries in one order.
  async function book(count: number): Promise<boolean> {
    const commit = await replica.append({ id: crypto.randomUUID(), type: 'book', count });
    return await commit.applied();
  }

  // The file is outside the log. Without the lock, an older report could overwrite a newer one.
  const writeReport = (): Promise<string> =>
    replica.locks.using('report', async () => {
      const report = `${await replica.query('free')} seats are free`;
      await writeFile(`${folder}/report.txt`, report);
      return report;
    });

  // Each tick runs in one process. `run` resolves only when the replica stops, so do not await it.
  // The grace lets a report finish under its lock if the process is told to stop.
  replica.schedules.run('report', reportAt, writeReport, { graceMs: 10_000 }).catch(console.error);

  return { replica, book, writeReport };
}
