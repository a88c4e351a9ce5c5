import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type ScheduledRun, type StartedNode, startNode } from 'paxakos';
import { answerRequests } from '../processes/answer-requests.ts';
import { fateOf, type JobEvent, policies } from './schedule-policies.ts';

interface Setup {
  readonly id: string;
  readonly ids: readonly string[];
  readonly root: string;
  /** All processes append the events of their jobs to this file. Unlike a message, such a write survives SIGKILL. */
  readonly journal: string;
  readonly log: string;
  readonly durationMs: number;
}

/** A request for a process that runs schedules. */
export type ScheduleRequest =
  ({ readonly type: 'start' } & Setup) | { readonly type: 'list' | 'pause' | 'resume' } | { readonly type: 'stop' };

const jobMs = 200;
let node: StartedNode<{ schedules: true }> | undefined;

async function start({ id, ids, root, journal, log, durationMs }: Setup): Promise<void> {
  const members = ids.map((each) => ({ id: each }));
  const places = { transport: `tcp+unix://${root}`, storage: join(root, id) };
  const write = (_fields: object, line: string): void => appendFileSync(log, `${id}: ${line}\n`);
  const logger = { error: write, warn: write, info: write };
  node = await startNode({ id, members, ...places, schedules: true, locks: { durationMs }, logger });
  const job = async ({ name, scheduledAt, attempt }: ScheduledRun): Promise<void> => {
    const note = (type: JobEvent['type']): void => {
      const event: JobEvent = { type, name, id, tick: Number(scheduledAt), attempt, at: Date.now() };
      appendFileSync(journal, `${JSON.stringify(event)}\n`);
    };
    note('start');
    const fate = fateOf(name, Number(scheduledAt), attempt);
    if (fate === 'throws') throw new Error('the job fails');
    await (fate === 'hangs' ? new Promise(() => {}) : sleep(jobMs));
    note('end');
  };
  // A rejection ends the process, and with it the drill.
  for (const [name, options] of Object.entries(policies)) void node.schedules.run(name, '* * * * * *', job, options);
}

answerRequests(async (request: ScheduleRequest) => {
  if (request.type === 'list') return await node?.schedules.list();
  if (request.type === 'pause' || request.type === 'resume') return await node?.schedules[request.type]('paused');
  await (request.type === 'start' ? start(request) : node?.stop());
  return undefined;
});
