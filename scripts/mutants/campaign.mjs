// Simulates one seed after another until one fails. The arguments are the folder of the simulator, the maximum number of seeds, and the
// name of a variant.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const [simulator = '.', seeds = '100', variant = 'plain'] = process.argv.slice(2);
const load = (folder, file = 'index') => import(pathToFileURL(join(simulator, folder, `dist/${file}.js`)).href);

async function ofWorkload(name) {
  const { decoratedSimulation } = await load('../../tests/integration', 'decorated/decorated-simulation');
  const workloads = await load('../../tests/integration', `decorated/workloads/${name}`);
  return { ...(await decoratedSimulation(workloads[name])), nodes: 3 };
}

const variants = {
  plain: () => ({}),
  sessions: () => ({ sessions: 'lasting' }),
  expiry: () => ({ sessions: 'expiring', nodes: 3, unchecked: ['memory'], from: 2 }),
  async delegation() {
    const { trackLeadership } = await load('../decorations/track-leadership');
    const { delegation } = await load('../decorations/delegation');
    return { decorate: (builder) => builder.with(trackLeadership()).with(delegation()) };
  },
  ticks: () => ofWorkload('ticks'),
  transactions: () => ofWorkload('transactions'),
  lists: () => ofWorkload('lists'),
};

const { campaign } = await load('.');
const options = { ...(await variants[variant]()), seeds: Number(seeds), failuresMax: 1, requires: [] };
const { runs, failures } = await campaign(options);
const [failure] = failures;
if (failure !== undefined) {
  const { checker, problem } = failure.violation ?? {};
  console.log(`KILLED after ${runs} ${runs === 1 ? 'seed' : 'seeds'}: ${checker}: ${String(problem).split('\n')[0]}`);
  process.exit(1);
}
