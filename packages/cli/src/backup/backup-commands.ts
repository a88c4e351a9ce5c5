import type { Command } from 'commander';
import { addCheckCommand } from '../check/check-command.ts';
import { addPath, addSwitch, addText, pathOf } from '../cli/options.ts';
import { addReadingCommand, type ConnectionArguments, withoutMajority } from '../cluster/connection.ts';
import { UsageError } from '../command-error.ts';
import { addConfirmation } from '../terminal/confirm.ts';
import type { OutputArguments } from '../terminal/output.ts';
import type { RestoreArguments } from './restore.ts';

/** Adds `paxakos backup`, `paxakos restore`, `paxakos check` and `paxakos inspect`. Each loads the library only if it runs. */
export function addBackupCommands(program: Command): void {
  const backup = addReadingCommand(
    program,
    'backup <FILE>',
    'Writes a checked backup into a new file; - is standard output',
    withoutMajority,
  );
  backup.action(async (file: string, given: ConnectionArguments) =>
    (await import('./backup.ts')).backup(pathOf('FILE', file), given),
  );

  const restore = program
    .command('restore <FILE>')
    .description('Restores this machine, or all members of a new cluster, from a backup; - is standard input');
  addPath(restore, '--data <DIR>', "Directory of this machine's member, as in its storage option");
  addPath(restore, '--to <DIR>', 'Instead of --data: folder that gets a directory for each member, named after its id');
  addText(
    restore,
    '--members <LIST>',
    'With --to: members, such as a=tcp://host:7000,b=… (Default: those of the backup)',
  );
  addConfirmation(restore);
  addSwitch(restore, '--json', 'Print JSON');
  restore.action(async (file: string, { data, to, ...given }: RestoreArguments) => {
    if (data !== undefined && to !== undefined) throw new UsageError('--data and --to exclude each other: use one');
    if (data !== undefined && given.members !== undefined)
      throw new UsageError('--members needs --to: with --data, the members option of the program names the members');
    const { restoreAll, restoreOne } = await import('./restore.ts');
    if (data !== undefined) return await restoreOne(pathOf('FILE', file), data, given);
    if (to !== undefined) return await restoreAll(pathOf('FILE', file), to, given);
    throw new UsageError("--data or --to is missing: name the directory of this machine's member, or a folder for all");
  });

  addCheckCommand(program);

  const inspect = program
    .command('inspect <PATH>')
    .description('Checks the directory of a stopped node or a backup, and changes nothing; - is standard input');
  addSwitch(inspect, '--json', 'Print JSON');
  inspect.action(async (path: string, given: OutputArguments) =>
    (await import('./inspect.ts')).inspect(pathOf('PATH', path), given),
  );
}
