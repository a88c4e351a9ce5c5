// Simulates one seed after another until one fails. The arguments are the folder of the simulator, and the name of a variant, if any.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const [simulator = '.', variant] = process.argv.slice(2);
const load = (folder, file = 'index') => import(pathToFileURL(join(simulator, folder, `dist/${file}.js`)).href);

async function optionsOf(name) {
  const { variantCampaigns } = await load('../../tests/integration', 'variant-campaigns');
  return await variantCampaigns[name]();
}

const { campaign } = await load('.');
const options = { ...(variant === undefined ? { seeds: 40 } : await optionsOf(variant)), failuresMax: 1, requires: [] };
const { runs, failures } = await campaign(options);
const [failure] = failures;
if (failure !== undefined) {
  const { checker, problem } = failure.violation ?? {};
  console.log(`KILLED after ${runs} ${runs === 1 ? 'seed' : 'seeds'}: ${checker}: ${String(problem).split('\n')[0]}`);
  process.exit(1);
}
