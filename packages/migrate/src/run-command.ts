import { pathToFileURL } from 'node:url';
import { InvalidError } from '@paxakos/core/contracts';
import { reasonOf } from '@paxakos/core/internal';
import { escapeText } from '@paxakos/settings';
import { Command, CommanderError, InvalidArgumentError } from 'commander';
import { type MigrateOptions, type Migration, migrate } from './migrate.ts';

const exitCodes = { done: 0, failed: 1, usage: 2 } as const;

/** Runs `paxakos-migrate`, and resolves to its exit code. */
export async function runCommand(argv: readonly string[]): Promise<number> {
  const command = new Command('paxakos-migrate')
    .description(
      'Converts the directories of a stopped cluster from the early format. The old directories are only read.',
    )
    .argument('<directories...>', 'the directories of the old nodes; pass all that you have')
    .requiredOption(
      '--state <file>',
      "a module that exports the old program's `state`, and its `codec` if it had one",
      path,
    )
    .requiredOption('--to <folder>', 'a new folder, which receives one directory for each member', path)
    .showHelpAfterError('Run paxakos-migrate --help for the options.')
    .exitOverride();
  try {
    const { state, to } = command.parse(argv, { from: 'user' }).opts<{ state: string; to: string }>();
    await print(process.stdout, linesOf(await migrate({ from: command.args, to, ...(await load(state)) })));
    return exitCodes.done;
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? exitCodes.done : exitCodes.usage;
    await print(process.stderr, [`paxakos-migrate: ${reasonOf(error)}`]);
    return exitCodes.failed;
  }
}

function path(value: string): string {
  if (value.startsWith('-'))
    throw new InvalidArgumentError('The path is missing. Write ./ before a name that begins with a dash.');
  return value;
}

async function load(file: string): Promise<Pick<MigrateOptions, 'state' | 'codec'>> {
  const { state, codec } = (await import(pathToFileURL(file).href).catch((error: unknown) => {
    throw new InvalidError(
      '--state',
      file,
      `it cannot be imported (${String(error)}); pass a module that this Node.js can run`,
    );
  })) as Partial<MigrateOptions>;
  if (state === undefined)
    throw new InvalidError('--state', file, 'add `export const state = { create, thaw }` to this module');
  return { state, codec };
}

function linesOf({ adopted, cluster, isNew, nodes, round }: Migration): readonly string[] {
  const what = isNew ? 'Migrated' : 'Already migrated';
  return [
    `${what} the cluster ${cluster} up to round ${round}. Entries without a recorded commit that were kept: ${adopted}.`,
    'Start each node on its new directory, and never start the old cluster again:',
    ...nodes.map(({ id, directory }) => `  ${id}: ${directory}`),
  ];
}

/** Resolves once the lines are written, because the process exits next. */
function print(stream: NodeJS.WriteStream, lines: readonly string[]): Promise<unknown> {
  return new Promise((resolve) => stream.write(lines.map((line) => `${escapeText(line, 4_000)}\n`).join(''), resolve));
}
