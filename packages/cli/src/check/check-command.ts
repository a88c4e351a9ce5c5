import type { Command } from 'commander';
import { addPath, addSwitch, pathOf } from '../cli/options.ts';
import { UsageError } from '../command-error.ts';
import { exitSoon } from '../terminal/standard-streams.ts';
import type { CheckArguments } from './check.ts';

/** Adds `paxakos check`, which loads the library only if it runs. */
export function addCheckCommand(program: Command): void {
  const command = program
    .command('check [BACKUP]')
    .description('Tries this release and a member module or schemas on a copy of the data; - is standard input');
  addPath(command, '--member <FILE>', 'Module that exports the result of defineMember() as member');
  addPath(command, '--schemas <FILE>', 'Module that exports the option maps of a program, with its schemas, as maps');
  addPath(command, '--data <DIR>', 'Instead of a backup: directory of a member, which may run');
  addSwitch(command, '--stale', 'With --schemas and --data of a stopped member of several: accept its old data');
  addSwitch(command, '--json', 'Print JSON');
  command.action(async (backup: string | undefined, given: CheckArguments) => {
    if ((backup === undefined) === (given.data === undefined))
      throw new UsageError('name either a backup, or the directory of a member with --data');
    try {
      await (await import('./check.ts')).check(given.data ?? pathOf('BACKUP', backup as string), given);
    } finally {
      exitSoon();
    }
  });
}
