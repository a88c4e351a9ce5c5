import { isPaxakosError, showText } from '@paxakos/core/contracts';
import type { Schedules } from '@paxakos/schedules';
import type { OverviewSource } from '@paxakos/schedules/internal';
import type { HistoryAnswer, Overview, RemoveScheduleAnswer, SchedulesAnswer } from '../answers.ts';
import { Refusal } from '../http/refusal.ts';
import type { Call, Route } from '../http/route.ts';
import { currentSchedules } from './job-routes.ts';
import type { OverviewRange } from './overview-range.ts';
import { plainRun, plainSchedule } from './without-values.ts';

export async function scheduleOverview(
  call: Call,
  { offset, prefix }: OverviewRange,
  signal: AbortSignal,
): Promise<Overview['schedules']> {
  const first = await (call.node.use('schedules') as Schedules & OverviewSource).overview({ offset, prefix, signal });
  if (call.hasToken) return { ...first, isStale: false };
  const histories = first.histories.map((runs) => runs.map(plainRun));
  return { ...first, schedules: first.schedules.map(plainSchedule), histories, isStale: false };
}

async function history(call: Call): Promise<HistoryAnswer> {
  const name = call.fields.text('name');
  const runs = await (await currentSchedules(call)).history(name, { signal: call.signal });
  return { runs: call.hasToken ? runs : runs.map(plainRun) };
}

const controlRoute = (control: 'trigger' | 'pause' | 'resume'): Route => ({
  method: 'POST',
  path: `/api/schedules/${control}`,
  access: 'token',
  fields: ['name'],
  async answer(call) {
    const name = call.fields.text('name');
    await (await currentSchedules(call))[control](name, { signal: call.signal });
    return {};
  },
});

async function remove(call: Call): Promise<RemoveScheduleAnswer> {
  const { fields, signal } = call;
  const name = fields.text('name');
  const schedules = await currentSchedules(call);
  try {
    return { isRemoved: await schedules.remove(name, { signal }) };
  } catch (error) {
    if (!isPaxakosError(error, 'PAXAKOS_INVALID')) throw error;
    // `PAXAKOS_INVALID` means either that a process still runs the schedule, or that the name is unknown or invalid. Reading the history throws the
    // right error for a bad name, so the refusal below is reached only in the first case.
    await schedules.history(name, { signal });
    const problem = `a process still runs the schedule ${showText(name)}, and would create it again`;
    throw new Refusal('PAXAKOS_ADMIN_UNSAFE', problem, 'pause it, or first end its run() in all processes', 'none');
  }
}

export const scheduleRoutes: readonly Route[] = [
  {
    method: 'GET',
    path: '/api/schedules',
    access: 'local',
    async answer(call): Promise<SchedulesAnswer> {
      const schedules = await (await currentSchedules(call)).list({ signal: call.signal });
      return { schedules: call.hasToken ? schedules : schedules.map(plainSchedule) };
    },
  },
  { method: 'GET', path: '/api/schedules/history', access: 'local', fields: ['name'], answer: history },
  ...(['trigger', 'pause', 'resume'] as const).map(controlRoute),
  { method: 'POST', path: '/api/schedules/remove', access: 'token', fields: ['name'], answer: remove },
];
