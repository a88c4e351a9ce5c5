import type { Command } from 'commander';
import { addPath, addSwitch, addText } from '../cli/options.ts';
import { UsageError } from '../command-error.ts';
import { BusSetting, busVariable } from './bus-setting.ts';
import { DataDirectory, dataDefault, nodeIds } from './data-directory.ts';
import type { DemoOptions } from './run-demo.ts';

const operationsDefault = 100_000;

/** The values of the options that `addNodeOptions` adds. */
interface NodeArguments {
  readonly bus?: string;
  readonly fast?: boolean;
}

interface DemoArguments extends NodeArguments {
  readonly once?: boolean;
  readonly fresh?: boolean;
  readonly input?: string;
  readonly operations?: string;
  readonly kills?: string;
  readonly data?: string;
}

/** Adds the options of every command that starts a node. */
function addNodeOptions(command: Command): void {
  const bus = 'Address of the bus, such as nats://host:4222 or redis://host:6379';
  addText(command, '--bus <ADDRESS>', `${bus} (Default: ${busVariable}, or else local sockets)`);
  addSwitch(command, '--fast', 'Detect a dead leader sooner, at the cost of more messages');
}

/** Adds `paxakos demo`, and `paxakos node`, with which it starts its nodes. Each loads the library only if it runs. */
export function addDemoCommands(program: Command): void {
  addDemoCommand(program);
  const command = program.command('node', { hidden: true }).description('Runs one node of a demonstration');
  addText(command, '--id <ID>', `Id of the node: ${nodeIds.join(', ')}`);
  addPath(command, '--data <DIR>', 'Data directory of the nodes');
  for (const option of command.options) option.makeOptionMandatory();
  addNodeOptions(command);
  addSwitch(command, '--page', 'Serve the status page');
  command.action(async (given: NodeArguments & Record<'id' | 'data', string> & { readonly page?: boolean }) => {
    const { id, data, bus, fast: isFast = false, page: hasPage = false } = given;
    if (!nodeIds.includes(id)) throw new UsageError(`--id is ${id}: use one of ${nodeIds.join(', ')}`);
    const { runNode } = await import('./node/run-node.ts');
    process.exit(await runNode(id, { directory: new DataDirectory(data), bus: new BusSetting(bus), isFast, hasPage }));
  });
}

function addDemoCommand(program: Command): void {
  const command = program
    .command('demo')
    .description('Runs three nodes, appends operations, kills the leader, and checks that nothing is lost');
  addSwitch(command, '--once', 'Exit after the check, with code 0 only if it succeeds');
  addPath(command, '--input <FILE>', 'File with the operations to append, one per line; - for standard input');
  const operations = 'Number of operations to generate if there is no --input';
  addText(command, '--operations <N>', `${operations} (Default: ${operationsDefault})`);
  addText(command, '--kills <N>', 'Number of times to kill the leader (Default: 1)');
  addPath(command, '--data <DIR>', `Data directory of the nodes (Default: ${dataDefault})`);
  addNodeOptions(command);
  addSwitch(command, '--fresh', 'Delete the data of earlier runs first');
  // The process must exit explicitly. Otherwise, standard input and an interrupted load would keep it alive.
  command.action(async (given: DemoArguments) =>
    process.exit(await (await import('./run-demo.ts')).runDemo(optionsOf(given))),
  );
}

function optionsOf(given: DemoArguments): DemoOptions {
  const { data = dataDefault, once = false, fresh = false, fast: isFast = false, input } = given;
  const operations = countOf('--operations', given.operations ?? `${operationsDefault}`);
  const kills = countOf('--kills', given.kills ?? '1');
  if (kills > 1 && (input !== undefined || given.operations !== undefined))
    throw new UsageError(`--kills ${kills} cannot be combined with --input or --operations: leave them out`);
  return { data, bus: new BusSetting(given.bus), once, fresh, isFast, input, operations, kills };
}

function countOf(name: string, text: string): number {
  // Refuse a number such as 10.000, which `Number` reads as ten, but which means ten thousand in many countries.
  const count = /\.\d{3}$/.test(text) ? Number.NaN : Number(text);
  if (Number.isSafeInteger(count) && count >= 1) return count;
  throw new UsageError(`${name} is ${text}: use a whole number of at least 1, without separators`);
}
