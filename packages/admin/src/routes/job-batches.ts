// Changes all jobs of a kind that are in one state. A request takes one batch, so its time and memory do not grow with their number.
import { isPaxakosError } from '@paxakos/core/contracts';
import type { JobBatchAnswer } from '../answers.ts';
import { answerOf, Refusal } from '../http/refusal.ts';
import type { Call, Route } from '../http/route.ts';
import { schedulesWith } from './schedule-routes.ts';

const batchJobsMax = 500;
/** This many changes run at once, so that they share entries. */
const changesMax = 50;

/** One change has failed, but others may have taken effect. */
function brokenOff(error: unknown): Refusal {
  const { code, message, remedy } = answerOf(error, true);
  return new Refusal(
    code,
    `only some of the jobs may have changed: ${message}`,
    `${remedy}, and repeat the request`,
    'unknown',
  );
}

async function changeBatch(call: Call, change: 'cancel' | 'retry'): Promise<JobBatchAnswer> {
  const { fields, node, signal } = call;
  const [schedules, kind] = [schedulesWith(change, call), fields.text('kind')];
  const state = fields.text('state', 'failed') as 'failed';
  await node.demandMajority(signal);
  const found = await schedules.jobs(kind, { state, ...fields.some('after'), limit: batchJobsMax + 1, signal });
  const keys = found.slice(0, batchJobsMax).map(({ key }) => key);
  const refusals: string[] = [];
  let count = 0;
  const changeOne = async (key: string): Promise<void> => {
    try {
      // With the state, a job stays that was planned anew after the listing.
      if (await schedules[change](kind, key, { ...(change === 'cancel' && { state }), signal })) count += 1;
    } catch (error) {
      if (!isPaxakosError(error, 'PAXAKOS_INVALID')) throw brokenOff(error);
      // A job with an invalid plan cannot be retried, and must not hold back the others.
      refusals.push(error.message);
    }
  };
  for (let at = 0; at < keys.length; at += changesMax)
    await Promise.all(keys.slice(at, at + changesMax).map(changeOne));
  const after = found.length > batchJobsMax ? (keys.at(-1) as string) : null;
  return { count, after, ...(refusals[0] !== undefined && { refusedCount: refusals.length, refusal: refusals[0] }) };
}

export const jobBatchRoutes: readonly Route[] = (['retry', 'cancel'] as const).map((change) => ({
  method: 'POST',
  path: `/api/jobs/${change}-all`,
  access: 'token',
  fields: change === 'cancel' ? ['kind', 'state', 'after'] : ['kind', 'after'],
  answer: (call) => changeBatch(call, change),
}));
