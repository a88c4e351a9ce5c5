import type { HistoryAnswer, Overview, SchedulesAnswer } from '../answers.ts';
import type { Call, Route } from '../http/route.ts';
import { plainRun, plainSchedule } from './without-values.ts';

async function schedulesOf({ hasToken, node }: Call, signal: AbortSignal): Promise<SchedulesAnswer> {
  const schedules = await node.use('schedules').list({ signal });
  return { schedules: hasToken ? schedules : schedules.map(plainSchedule) };
}

async function runsOf({ hasToken, node }: Call, name: string, signal: AbortSignal): Promise<HistoryAnswer['runs']> {
  const runs = await node.use('schedules').history(name, { signal });
  return hasToken ? runs : runs.map(plainRun);
}

export async function scheduleOverview(call: Call, limit: number, signal: AbortSignal): Promise<Overview['schedules']> {
  const { schedules: all } = await schedulesOf(call, signal);
  const schedules = all.toSorted((one, other) => Number(other.isOverdue) - Number(one.isOverdue)).slice(0, limit);
  // A schedule may have been removed meanwhile.
  const histories = await Promise.all(schedules.map(({ name }) => runsOf(call, name, signal).catch(() => [])));
  return { schedules, histories, hasMore: all.length > limit, isStale: false };
}

async function demandSchedules({ node, signal }: Call): Promise<void> {
  node.use('schedules');
  await node.demandMajority(signal);
}

const controlRoute = (control: 'trigger' | 'pause' | 'resume'): Route => ({
  method: 'POST',
  path: `/api/schedules/${control}`,
  access: 'token',
  fields: ['name'],
  async answer({ fields, node, signal }) {
    const [schedules, name] = [node.use('schedules'), fields.text('name')];
    await node.demandMajority(signal);
    await schedules[control](name, { signal });
    return {};
  },
});

export const scheduleRoutes: readonly Route[] = [
  {
    method: 'GET',
    path: '/api/schedules',
    access: 'local',
    async answer(call) {
      await demandSchedules(call);
      return schedulesOf(call, call.signal);
    },
  },
  {
    method: 'GET',
    path: '/api/schedules/history',
    access: 'local',
    fields: ['name'],
    async answer(call) {
      const name = call.fields.text('name');
      await demandSchedules(call);
      return { runs: await runsOf(call, name, call.signal) };
    },
  },
  ...(['trigger', 'pause', 'resume'] as const).map(controlRoute),
];
