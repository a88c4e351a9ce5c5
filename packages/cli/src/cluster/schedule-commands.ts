import type { HistoryAnswer, RemoveScheduleAnswer, SchedulesAnswer } from '@paxakos/admin';
import { showText } from '@paxakos/settings';
import type { Command } from 'commander';
import { CommandError, exitCodes } from '../command-error.ts';
import { print, tableOf } from '../terminal/output.ts';
import {
  addClusterCommand,
  addReadingCommand,
  type ConnectionArguments,
  connect,
  connectForChange,
} from './connection.ts';

const controls = {
  trigger: {
    description: 'Requests a run; requests that wait together cause one',
    done: (name: string) => `a run of ${name} is requested`,
  },
  pause: {
    description: 'Stops the ticks in all processes, until resume',
    done: (name: string) => `${name} is paused. A run in progress goes on`,
  },
  resume: {
    description: 'Continues with the next tick',
    done: (name: string) => `${name} continues with its next tick`,
  },
};

/** Adds `paxakos schedules`. */
export function addScheduleCommands(program: Command): void {
  const schedules = program.command('schedules').description('Lists, triggers, pauses and removes schedules');
  addReadingCommand(schedules, 'list', 'Lists the schedules with their last runs').action(printSchedules);
  addReadingCommand(schedules, 'history <NAME>', 'Lists the latest runs of a schedule').action(printHistory);
  for (const [control, { description }] of Object.entries(controls))
    addClusterCommand(schedules, `${control} <NAME>`, description).action((name: string, given: ConnectionArguments) =>
      request(control as keyof typeof controls, name, given),
    );
  addClusterCommand(schedules, 'remove <NAME>', 'Forgets a schedule that no process runs any more').action(remove);
}

function unknown(name: string): CommandError {
  const message = `no schedule has the name ${showText(name)}: see paxakos schedules list`;
  return new CommandError(message, { code: 'PAXAKOS_INVALID', exitCode: exitCodes.usage });
}

async function remove(name: string, given: ConnectionArguments): Promise<void> {
  const answer = await (await connect(given)).post<RemoveScheduleAnswer>('/api/schedules/remove', { name });
  if (!answer.isRemoved) throw unknown(name);
  print(given, answer, [`${name} is removed, with its history`]);
}

async function request(control: keyof typeof controls, name: string, given: ConnectionArguments): Promise<void> {
  const client = await connectForChange(given);
  // Read the history first. The answer to the change is empty, so it would not reveal a mistyped URL that leads to another server.
  await client.get<HistoryAnswer>('/api/schedules/history', { name }).catch((error: CommandError) => {
    throw error.code === 'PAXAKOS_INVALID' ? unknown(name) : error;
  });
  print(given, await client.post(`/api/schedules/${control}`, { name }), [controls[control].done(name)]);
}

async function printSchedules(given: ConnectionArguments): Promise<void> {
  const answer = await (await connect(given)).get<SchedulesAnswer>('/api/schedules');
  const rows = answer.schedules.map((schedule) => {
    const { name, expression, timeZone, nextAt, running, last, counts, isPaused, isOverdue, blockedTicks } = schedule;
    const since = running[0] === undefined ? '' : ` since ${running[0].startedAt} on ${running[0].node}`;
    return [
      name,
      typeof expression === 'number' ? `every ${expression} ms` : `${expression} (${timeZone})`,
      isPaused ? 'paused' : (nextAt ?? '-'),
      `${running.length}${isOverdue ? ` (overdue${since})` : ''}`,
      `${counts.missed}${blockedTicks ? ` (+${blockedTicks} blocked)` : ''}`,
      [last?.outcome ?? '-', last?.error].filter(Boolean).join(': '),
    ];
  });
  print(given, answer, tableOf([['NAME', 'WHEN', 'NEXT', 'RUNNING', 'MISSED', 'LAST RUN'], ...rows]));
}

async function printHistory(name: string, given: ConnectionArguments): Promise<void> {
  const answer = await (await connect(given)).get<HistoryAnswer>('/api/schedules/history', { name });
  const rows = answer.runs.map(({ scheduledAt, isTriggered, node, attempt, durationMs, outcome, error }) => [
    `${scheduledAt}${isTriggered ? ' (trigger)' : ''}`,
    node,
    `${attempt}`,
    durationMs === null ? '-' : `${durationMs} ms`,
    [outcome, error].filter(Boolean).join(': '),
  ]);
  print(given, answer, tableOf([['TICK', 'PROCESS', 'ATTEMPT', 'DURATION', 'OUTCOME'], ...rows]));
}
