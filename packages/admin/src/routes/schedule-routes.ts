import { isPaxakosError, showText } from '@paxakos/core/contracts';
import type { Schedules } from '@paxakos/schedules';
import type { OverviewSource } from '@paxakos/schedules/internal';
import type { HistoryAnswer, Overview, RemoveScheduleAnswer, SchedulesAnswer } from '../answers.ts';
import { Refusal } from '../http/refusal.ts';
import type { Call, Route } from '../http/route.ts';
import type { OverviewRange } from './overview-range.ts';
import { plainRun, plainSchedule } from './without-values.ts';

async function schedulesOf({ hasToken, node }: Call, signal: AbortSignal): Promise<SchedulesAnswer> {
  const schedules = await node.use('schedules').list({ signal });
  return { schedules: hasToken ? schedules : schedules.map(plainSchedule) };
}

async function runsOf(call: Call, name: string, signal: AbortSignal): Promise<HistoryAnswer['runs']> {
  const runs = await call.node.use('schedules').history(name, { signal });
  return call.hasToken ? runs : runs.map(plainRun);
}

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

async function demandSchedules({ node, signal }: Call): Promise<void> {
  node.use('schedules');
  await node.demandMajority(signal);
}

const controlRoute = (control: 'trigger' | 'pause' | 'resume'): Route => ({
  method: 'POST',
  path: `/api/schedules/${control}`,
  access: 'token',
  fields: ['name'],
  async answer(call) {
    const { fields, node, signal } = call;
    const [schedules, name] = [node.use('schedules'), fields.text('name')];
    await node.demandMajority(signal);
    await schedules[control](name, { signal });
    return {};
  },
});

async function remove(call: Call): Promise<RemoveScheduleAnswer> {
  const { fields, node, signal } = call;
  const name = fields.text('name');
  await demandSchedules(call);
  try {
    return { isRemoved: await node.use('schedules').remove(name, { signal }) };
  } catch (error) {
    if (!isPaxakosError(error, 'PAXAKOS_INVALID')) throw error;
    // `PAXAKOS_INVALID` means either that a process still runs the schedule, or that the name is unknown or invalid. Reading the history throws the
    // right error for a bad name, so the refusal below is reached only in the first case.
    await runsOf(call, name, signal);
    const problem = `a process still runs the schedule ${showText(name)}, and would create it again`;
    throw new Refusal('PAXAKOS_ADMIN_UNSAFE', problem, 'pause it, or first end its run() in all processes', 'none');
  }
}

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
  { method: 'POST', path: '/api/schedules/remove', access: 'token', fields: ['name'], answer: remove },
];
