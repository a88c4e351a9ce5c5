import type { SchedulesAnswer } from '@paxakos/admin';
import { showText } from '@paxakos/settings';
import type { Command } from 'commander';
import { CommandError, exitCodes } from '../command-error.ts';
import { print, tableOf } from '../terminal/output.ts';
import { addClusterCommand, type ConnectionArguments, connect } from './connection.ts';

/** Adds `paxakos schedules`. */
export function addScheduleCommands(program: Command): void {
  const schedules = program.command('schedules').description('Lists and triggers schedules');
  addClusterCommand(schedules, 'list', 'Lists the schedules with their last runs').action(printSchedules);
  addClusterCommand(schedules, 'trigger <NAME>', 'Requests an additional run').action(trigger);
}

async function trigger(name: string, given: ConnectionArguments): Promise<void> {
  const client = await connect(given);
  // The answer to a trigger is empty, so only the list reveals a mistyped URL.
  const { schedules } = await client.get<SchedulesAnswer>('/api/schedules');
  if (!schedules.some((schedule) => schedule.name === name)) {
    const message = `no schedule has the name ${showText(name)}: see paxakos schedules list`;
    throw new CommandError(message, { code: 'PAXAKOS_INVALID', exitCode: exitCodes.usage });
  }
  print(given, await client.post('/api/schedules/trigger', { name }), [`a run of ${name} is requested`]);
}

async function printSchedules(given: ConnectionArguments): Promise<void> {
  const answer = await (await connect(given)).get<SchedulesAnswer>('/api/schedules');
  const rows = answer.schedules.map(({ name, expression, timeZone, nextAt, running, last, counts }) => [
    name,
    typeof expression === 'number' ? `every ${expression} ms` : `${expression} (${timeZone})`,
    `${nextAt ?? '-'}`,
    `${running.length}`,
    `${counts.missed}`,
    [last?.outcome ?? '-', last?.error].filter(Boolean).join(': '),
  ]);
  print(given, answer, tableOf([['NAME', 'WHEN', 'NEXT', 'RUNNING', 'MISSED', 'LAST RUN'], ...rows]));
}
