// `paxakos jobs retry --all` and `cancel --all`.
import type { JobBatchAnswer, JobChangeAnswer, JobsAnswer } from '@paxakos/admin';
import { CommandError } from '../command-error.ts';
import type { AdminClient } from './admin-client.ts';
import { pagesOf } from './pages.ts';

type Change = 'cancel' | 'retry';
type Selection = { readonly kind: string; readonly state?: string };
type Total = Omit<JobBatchAnswer, 'after'>;

/** An older member gets this many requests at once, so that they share entries. */
const requestsMax = 16;

/** Changes the jobs of a kind that are in a state, by default the failed ones. It takes each key once, even if its job fails again. */
export async function changeAll(client: AdminClient, change: Change, selection: Selection): Promise<Total> {
  let total: Total = { count: 0 };
  try {
    for (let after: string | null = ''; after !== null; ) {
      const batch: JobBatchAnswer = await client.post(`/api/jobs/${change}-all`, { ...selection, after });
      const refusedCount = (total.refusedCount ?? 0) + (batch.refusedCount ?? 0);
      total = { ...batch, ...total, count: total.count + batch.count, refusedCount };
      after = batch.after;
    }
    return total;
  } catch (error) {
    if (!(error instanceof CommandError && error.code === 'PAXAKOS_ADMIN_NOT_FOUND')) throw error;
    return { count: total.count + (await changeEach(client, change, selection)) };
  }
}

/** A member of 0.6 or older has only the routes for single jobs. */
async function changeEach(client: AdminClient, change: Change, selection: Selection): Promise<number> {
  const lastKeyOf = ({ jobs }: JobsAnswer): string | undefined => jobs.at(-1)?.key;
  const send = ({ key }: { readonly key: string }): Promise<JobChangeAnswer> =>
    client.post(`/api/jobs/${change}`, { ...selection, key });
  let count = 0;
  for await (const { jobs } of pagesOf(client, '/api/jobs/list', { state: 'failed', ...selection }, lastKeyOf))
    for (let at = 0; at < jobs.length; at += requestsMax) {
      const answers = await Promise.all(jobs.slice(at, at + requestsMax).map(send));
      count += answers.filter(({ isChanged }) => isChanged).length;
    }
  return count;
}
