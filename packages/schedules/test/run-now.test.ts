// Goal: delayed jobs join their group in the order of the calls of `runNow`. Method: the test decides when each call has read its job.
import type { ClusterTime } from '@paxakos/coordination';
import { flushMicrotasks } from '@paxakos/testing';
import test from 'ava';
import type { StoredJob } from '../src/jobs/job-record.ts';
import { RunNowWriter } from '../src/jobs/run-now.ts';

test('H121: calls of runNow write in their order, even if a read between them fails', async (t) => {
  const written: string[] = [];
  const writer = new RunNowWriter({ change: async (id: string) => written.push(id) } as never);
  const value = new TextEncoder().encode('{"format":2,"group":"g","plannedAt":1,"at":90000}');
  const read: [StoredJob, ClusterTime] = [
    { key: 'any', version: 1, state: 'waiting', value },
    { reached: 5, ceiling: 5, cluster: 'shop' },
  ];
  const slow = flushMicrotasks().then(() => read);
  await Promise.allSettled([
    writer.write('first', slow),
    writer.write('failed', Promise.reject(new Error('no majority'))),
    writer.write('last', Promise.resolve(read)),
  ]);
  t.deepEqual(written, ['first', 'last']);
});
