import { readFileSync } from 'node:fs';
import { escapeText } from '@paxakos/settings';
import { Command, CommanderError, type ParseOptionsResult } from 'commander';
import { addBackupCommands } from '../backup/backup-commands.ts';
import { closeDirectories } from '../cluster/directory-access.ts';
import { addJobCommands } from '../cluster/job-commands.ts';
import { addLockCommands } from '../cluster/lock-commands.ts';
import { addMapCommands } from '../cluster/map-commands.ts';
import { addMemberCommands } from '../cluster/member-commands.ts';
import { addRecipeCommands } from '../cluster/recipe-commands.ts';
import { addScheduleCommands } from '../cluster/schedule-commands.ts';
import { addStateCommands } from '../cluster/state-commands.ts';
import { addStatusCommands } from '../cluster/status-command.ts';
import { type CommandError, commandErrorOf, exitCodes, UsageError } from '../command-error.ts';
import { addDemoCommands } from '../demo/demo-command.ts';
import { runGuard } from '../locked/guard.ts';
import { addKeyCommand } from '../serve/key-command.ts';
import { addServeCommands } from '../serve/serve-commands.ts';
import { jsonOf } from '../terminal/output.ts';
import { guardStandardStreams } from '../terminal/standard-streams.ts';
import { hasSwitch } from './options.ts';
import { addSimulateCommand } from './simulate-command.ts';
import { withoutSecrets } from './without-secrets.ts';

const seeHelp = 'see paxakos --help';

/** A command whose switches never consume a positional argument. Commander would read `--json KEY` as `--json=KEY`. */
class Program extends Command {
  override createCommand(name?: string): Command {
    return new Program(name);
  }

  override parseOptions(args: string[]): ParseOptionsResult {
    if (this.registeredArguments.length === 0) return super.parseOptions(args);
    const end = args.includes('--') ? args.indexOf('--') : args.length;
    const isSwitch = (arg: string): boolean => this.options.some(({ long, optional }) => optional && long === arg);
    return super.parseOptions(args.map((arg, at) => (at < end && isSwitch(arg) ? `${arg}=yes` : arg)));
  }
}

/** Runs the command line, and sets the exit code. */
export async function runCli(rawArgs: readonly string[]): Promise<void> {
  let running: Command | undefined;
  const program = createProgram().hook('preAction', (_program, command) => {
    running = command;
  });
  guardStandardStreams(() => running?.name() ?? '');
  const isJson = (): boolean => (running === undefined ? hasSwitch(rawArgs, '--json') : running.opts().json === true);
  try {
    await program.parseAsync(rawArgs, { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) return refuse(commandErrorOf(error), isJson());
    // Commander also throws after it has printed the help or the version.
    if (error.exitCode === 0 || error.code === 'commander.help')
      process.exitCode = error.exitCode === 0 ? 0 : exitCodes.usage;
    else refuse(usageErrorOf(error), isJson());
  } finally {
    await closeDirectories();
  }
}

function usageErrorOf({ code, message }: CommanderError): UsageError {
  const [, problem = '', meant] = /^(?:error: )?(.*?)(?:\n\(Did you mean (.*)\?\))?$/s.exec(message) ?? [];
  const remedy = meant !== undefined && code === 'commander.unknownCommand' ? `did you mean ${meant}?` : seeHelp;
  return new UsageError(`${problem.replace(/'(.*?)'/s, '$1')}: ${remedy}`);
}

function createProgram(): Command {
  const program = new Program('paxakos')
    .description('Multi-Paxos for Node.js: keeps state identical across several processes')
    .version(versionOfPackage(), '-v, --version')
    .enablePositionalOptions()
    .exitOverride()
    .configureOutput({ outputError: () => {}, writeErr: (text) => process.stdout.write(text) })
    .configureHelp({
      subcommandTerm: (command) =>
        `${command.name()}${command
          .usage()
          .replace(/ ?\[(options|command)\]/g, '')
          .replace(/^(?=\S)/, ' ')}`,
      optionTerm: ({ flags }) => flags.replace(' [yes|no]', ''),
      optionDescription: ({ description }) => description,
    })
    // Let Commander accept excess arguments, so that the hook below refuses them with a remedy.
    .allowExcessArguments()
    .hook('preAction', (_program, { args, registeredArguments }) => {
      const extra = registeredArguments.at(-1)?.variadic ? undefined : args[registeredArguments.length];
      if (extra !== undefined) throw new UsageError(`unexpected argument ${extra}: ${seeHelp}`);
    });
  const cluster = [
    addStatusCommands,
    addMemberCommands,
    addLockCommands,
    addMapCommands,
    addStateCommands,
    addScheduleCommands,
    addJobCommands,
    addRecipeCommands,
    addBackupCommands,
  ];
  for (const add of [addServeCommands, addKeyCommand, ...cluster, addDemoCommands, addSimulateCommand]) add(program);
  program.command('guard', { hidden: true }).action(runGuard);
  return program;
}

function refuse({ cause, code, exitCode, isPrinted, message }: CommandError, isJson: boolean): void {
  const shown = withoutSecrets(message);
  console.error(`paxakos: ${escapeText(shown, 4_000)}`);
  if (code === 'INTERNAL' && Error.isError(cause)) console.error(cause.stack?.match(/^ +at .*/gm)?.join('\n'));
  if (isJson && !isPrinted) console.log(jsonOf({ error: { code, message: shown, exitCode } }));
  process.exitCode = exitCode;
}

function versionOfPackage(): string {
  const manifest = readFileSync(new URL('../../package.json', import.meta.url), 'utf8');
  return (JSON.parse(manifest) as { readonly version: string }).version;
}
