import { type ArgsDef, type CommandDef, defineCommand } from 'citty';

const args = {
  seeds: { type: 'string', valueHint: 'N', description: 'Number of seeds (Default: 1,000)' },
  from: { type: 'string', valueHint: 'K', description: 'First seed (Default: 0)' },
  time: { type: 'string', valueHint: '10m', description: 'Time limit, such as 90s, 10m or 1.5h' },
  endless: { type: 'boolean', description: 'Run seeds until Ctrl-C', default: false },
  jobs: { type: 'string', valueHint: 'N', description: 'Number of threads (Default: one per core)' },
  seed: { type: 'string', valueHint: 'K', description: 'Run only this seed, and report what happened' },
  keep: {
    type: 'string',
    valueHint: '0,3',
    description: 'With --seed: inject only the faults that have these numbers in the report; none injects no fault',
  },
  trace: {
    type: 'string',
    valueHint: 'FILE',
    description: 'With --seed: write the whole transcript to a file; - for stdout',
  },
  shrink: { type: 'boolean', description: 'Minimise the fault list of a failing run', default: false },
  state: {
    type: 'string',
    valueHint: 'MODULE',
    description: 'Module with your own state to simulate; it must export an object named simulation',
  },
  profile: {
    type: 'string',
    valueHint: 'NAME',
    description: 'Intensity of the faults: none, calm, rough or storm (Default: rough)',
  },
  nodes: { type: 'string', valueHint: 'N', description: 'Number of founders, 1 to 7 (Default: depends on the seed)' },
  'horizon-ms': {
    type: 'string',
    valueHint: 'MS',
    description: 'Duration of the faults, in simulated milliseconds (Default: 8,000)',
  },
} as const satisfies ArgsDef;

const command = defineCommand({
  meta: {
    name: 'simulate',
    description: 'Simulates whole clusters on a virtual clock, injects faults, and checks that all guarantees hold',
  },
  args,
  async run({ args: given }) {
    // The simulator is loaded only here, because no other command needs it.
    const { runSimulate } = await import('../simulate/run-simulate.ts');
    process.exitCode = await runSimulate(given);
  },
});

/** The `paxakos simulate` command. */
export const simulateCommand: CommandDef<ArgsDef> = command as unknown as CommandDef<ArgsDef>;
