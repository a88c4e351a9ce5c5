import { InvalidError } from '@paxakos/core/contracts';
import type { JobStatus, ListJobsOptions } from '@paxakos/schedules';
import type { Call } from '../http/route.ts';

/** Lists the jobs of the request's `kind` whose keys begin with its `prefix`. */
export async function findJobs(call: Call, range: ListJobsOptions & { limit: number }): Promise<readonly JobStatus[]> {
  const { fields, node, signal } = call;
  const [schedules, kind, prefix] = [node.use('schedules'), fields.text('kind'), fields.text('prefix', '')];
  if (prefix === '') return schedules.jobs(kind, { ...range, signal });
  if (range.group !== undefined) throw new InvalidError('prefix', prefix, 'pass either prefix or group');
  const { after = '', limit, state } = range;
  const isFirstPage = after < prefix;
  // A listing begins after a key, so the key that equals the prefix needs a read of its own.
  const [exact, later] = await Promise.all([
    isFirstPage ? schedules.job(kind, prefix, { signal }) : undefined,
    schedules.jobs(kind, { ...range, after: isFirstPage ? prefix : after, signal }),
  ]);
  const first = exact !== undefined && exact.state === (state ?? exact.state) ? [exact] : [];
  return [...first, ...later.filter(({ key }) => key.startsWith(prefix))].slice(0, limit);
}
