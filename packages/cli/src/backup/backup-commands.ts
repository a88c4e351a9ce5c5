import type { Command } from 'commander';
import { addPath, addSwitch, addText, pathOf } from '../cli/options.ts';
import { addClusterCommand } from '../cluster/connection.ts';
import { UsageError } from '../command-error.ts';
import { addConfirmation } from '../terminal/confirm.ts';
import type { OutputArguments } from '../terminal/output.ts';
import type { BackupArguments } from './backup.ts';
import type { RestoreArguments } from './restore.ts';

/** Adds `paxakos backup`, `paxakos restore` and `paxakos inspect`. Each loads the library only if it runs. */
export function addBackupCommands(program: Command): void {
  const backup = addClusterCommand(
    program,
    'backup <FILE>',
    'Writes a checked backup into a new file; - is standard output',
  );
  addSwitch(backup, '--stale', 'Accept the state of a member that has no majority');
  backup.action(async (file: string, given: BackupArguments) =>
    (await import('./backup.ts')).backup(pathOf('FILE', file), given),
  );

  const restore = program
    .command('restore <FILE>')
    .description('Writes the directories of a new cluster from a backup; - is standard input');
  addPath(restore, '--to <DIR>', 'Folder that gets a directory for each member, named after its id');
  addText(restore, '--members <LIST>', 'Members, such as a=tcp://host:7000,b=… (Default: those of the backup)');
  addConfirmation(restore);
  addSwitch(restore, '--json', 'Print JSON');
  restore.action(async (file: string, { to, ...given }: Partial<RestoreArguments>) => {
    if (to === undefined) throw new UsageError('--to is missing: name the folder for the new directories');
    await (await import('./restore.ts')).restore(pathOf('FILE', file), { ...given, to });
  });

  const inspect = program
    .command('inspect <PATH>')
    .description('Checks the directory of a stopped node or a backup, and changes nothing; - is standard input');
  addSwitch(inspect, '--json', 'Print JSON');
  inspect.action(async (path: string, given: OutputArguments) =>
    (await import('./inspect.ts')).inspect(pathOf('PATH', path), given),
  );
}
