// `npm run simulate` runs `paxakos simulate`. With `--decorated`, it uses the testbed, and each node has all decorations.
// With `--decorated --majority`, each node has the defaults of `startNode`. `--master-leases` adds master leases to them.
// `--laggards` lets the nodes outside the majority stay behind, while all ask for a lock.
// With `--workload NAME`, three decorated nodes run only this workload.
// `npm run soak` measures a cluster with a large state. `npm run drill` measures failovers and rolling restarts.
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runCli } from '@paxakos/cli/internal';

if (process.argv[2] === 'soak') {
  const { soak } = await import('./soak/soak.ts');
  await soak(process.argv.slice(3));
  process.exit();
}

if (process.argv[2] === 'drill') {
  const { drill } = await import('./drill/drill.ts');
  await drill(process.argv.slice(3));
  process.exit();
}

let args = process.argv.slice(2).flatMap((arg) => (arg.startsWith('--workload=') ? arg.split('=') : [arg]));
const isMajority = args.some((arg) => /^--majority(=(true|yes|y|on|1))?$/i.test(arg));
let file = isMajority
  ? new URL('./decorated/majority-simulation.js', import.meta.url)
  : new URL('./decorated/simulation.js', import.meta.url);

const majorityModules = { '--master-leases': 'leased-majority', '--laggards': 'laggard' };
for (const [flag, name] of Object.entries(majorityModules)) {
  if (!args.includes(flag)) continue;
  if (!isMajority) {
    const hint = flag === '--laggards' ? '' : '. With --decorated alone, the nodes always have master leases';
    console.error(`${flag} needs --decorated --majority${hint}`);
    process.exit(2);
  }
  args = args.filter((arg) => arg !== flag);
  file = new URL(`./decorated/${name}-simulation.js`, import.meta.url);
}

if (args.includes('--workload')) {
  const { workloadNames, writeWorkloadModule } = await import('./decorated/workload-module.ts');
  const [, name = ''] = args.splice(args.indexOf('--workload'), 2);
  if (isMajority || !workloadNames.includes(name)) {
    console.error(`--workload is "${name}": use one of ${workloadNames.join(', ')}, and no --majority`);
    process.exit(2);
  }
  file = writeWorkloadModule(name);
  if (!args.includes('--decorated')) args.push('--decorated');
  if (!args.some((arg) => /^--nodes(=|$)/.test(arg))) args.push('--nodes', '3');
}

const decorated = relative(process.cwd(), fileURLToPath(file));
args = args.flatMap((arg) => (arg === '--decorated' ? ['--state', decorated] : [arg]));
await runCli(['simulate', ...args]);
