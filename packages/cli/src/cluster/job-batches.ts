// `paxakos jobs retry`, `cancel` and `run-now` with `--all` or `--group`.
import type { ErrorAnswer, JobBatchAnswer, JobChangeAnswer, JobsAnswer } from '@paxakos/admin';
import { CommandError, commandErrorOf, exitCodes } from '../command-error.ts';
import type { AdminClient } from './admin-client.ts';
import { pagesOf } from './pages.ts';

type Change = 'cancel' | 'retry' | 'run-now';
export type Selection = { readonly kind: string; readonly state?: string; readonly group?: string | undefined };
type Total = Omit<JobBatchAnswer, 'after'>;

/** The number of concurrent requests to a member without bulk routes. Concurrent changes are batched into shared log entries. */
const requestsMax = 16;

/**
 * Always rejects. If `error` shows that the member lacks the route or the field `group`, the rejection says that the member is too old for `what`.
 * Otherwise, it is `error` itself.
 */
export async function refuseOldMember(client: AdminClient, what: string, error: unknown): Promise<never> {
  const { code, option } = Object(error instanceof CommandError && error.cause) as Partial<ErrorAnswer>;
  if (code !== 'PAXAKOS_ADMIN_NOT_FOUND' && option !== 'request.group') throw error;
  // A wrong URL and a member without schedules give the same code as an unknown route. In those cases, this request throws the right error.
  await client.get('/api/jobs');
  throw new CommandError(`nothing was changed, because the member is too old for ${what}: upgrade paxakos there`, {
    code: 'PAXAKOS_UPGRADE',
    exitCode: exitCodes.refused,
  });
}

/**
 * Returns the error for a bulk change that has failed after `count` jobs were changed. Its exit code is always "unknown outcome", because that of
 * `cause` may say that nothing has changed.
 */
function partlyDone(count: number, cause: unknown): CommandError {
  const { code, message } = commandErrorOf(cause);
  const state = `the command has changed only some of the jobs, at least ${count}: repeat it to change the others`;
  return new CommandError(`${state}. The cause: ${message}`, { cause, code, exitCode: exitCodes.unknownOutcome });
}

/** Changes the selected jobs, batch by batch. Each job is changed only once, even if it fails again meanwhile. */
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
    if (total.count > 0) throw partlyDone(total.count, error);
    if (change === 'run-now') return refuseOldMember(client, 'jobs run-now', error);
    if (selection.group !== undefined) return refuseOldMember(client, `jobs ${change} --group`, error);
    if (!(error instanceof CommandError && error.code === 'PAXAKOS_ADMIN_NOT_FOUND')) throw error;
    return { count: await changeEach(client, change, selection) };
  }
}

/** Changes the selected jobs with one request each, and resolves to the number of changed jobs. A member of 0.6 or older has no bulk routes. */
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
