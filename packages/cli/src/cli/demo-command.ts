import { type ArgsDef, type BooleanArgDef, type CommandDef, defineCommand, type StringArgDef } from 'citty';
import { BusSetting, busVariable } from '../demo/bus-setting.ts';
import { UsageError } from '../demo/demo-error.ts';
import { type DemoOptions, runDemo } from '../demo/run-demo.ts';

/** The default data directory, relative to the current directory. */
export const dataDefault = 'data/paxakos-demo';

const operationsDefault = 100_000;

/** The `--bus` option of every command that starts a node. */
export const busArgument: StringArgDef = {
  type: 'string',
  valueHint: 'ADDRESS',
  description: `Address of the bus, such as nats://host:4222 or redis://host:6379 (Default: ${busVariable}, or else local sockets)`,
};

/** The `--fast` option of every command that starts a node. */
export const fastArgument: BooleanArgDef & { readonly default: false } = {
  type: 'boolean',
  description: 'Detect a dead leader sooner, at the cost of more messages',
  default: false,
};

const args = {
  once: { type: 'boolean', description: 'Exit after the check, with code 0 only if it succeeds', default: false },
  input: {
    type: 'string',
    valueHint: 'FILE',
    description: 'File with the operations to append, one per line; - for standard input',
  },
  operations: {
    type: 'string',
    valueHint: 'N',
    description: `Number of operations to generate if there is no --input (Default: ${operationsDefault})`,
  },
  kills: {
    type: 'string',
    valueHint: 'N',
    description: 'Number of times to kill the leader (Default: 1)',
  },
  data: { type: 'string', valueHint: 'DIR', description: `Data directory of the nodes (Default: ${dataDefault})` },
  bus: busArgument,
  fast: fastArgument,
  fresh: { type: 'boolean', description: 'Delete the data of earlier runs first', default: false },
} as const satisfies ArgsDef;

const command = defineCommand({
  meta: {
    name: 'demo',
    description: 'Runs three nodes, appends operations, kills the leader, and checks that nothing is lost',
  },
  args,
  async run({ args: given }) {
    // The process must exit explicitly. Otherwise, standard input and an interrupted load would keep it alive.
    process.exit(await runDemo(optionsOf(given)));
  },
});

/** The `paxakos demo` command. */
export const demoCommand: CommandDef<ArgsDef> = command as unknown as CommandDef<ArgsDef>;

function optionsOf(given: {
  readonly once: boolean;
  readonly fresh: boolean;
  readonly fast: boolean;
  readonly input?: string | undefined;
  readonly operations?: string | undefined;
  readonly kills?: string | undefined;
  readonly data?: string | undefined;
  readonly bus?: string | undefined;
}): DemoOptions {
  const operations = Number(given.operations ?? operationsDefault);
  if (!Number.isSafeInteger(operations) || operations < 1) {
    throw new UsageError(`--operations is ${given.operations}: use a whole number of at least 1`);
  }
  const kills = Number(given.kills ?? 1);
  if (!Number.isSafeInteger(kills) || kills < 1) {
    throw new UsageError(`--kills is ${given.kills}: use a whole number of at least 1`);
  }
  if (kills > 1 && (given.input !== undefined || given.operations !== undefined))
    throw new UsageError(`--kills ${kills} cannot be combined with --input or --operations: leave them out`);
  for (const name of ['input', 'data'] as const)
    if (given[name] === '') throw new UsageError(`--${name} is empty: set a value`);
  return {
    data: given.data ?? dataDefault,
    bus: new BusSetting(given.bus),
    once: given.once,
    fresh: given.fresh,
    isFast: given.fast,
    input: given.input,
    operations,
    kills,
  };
}
