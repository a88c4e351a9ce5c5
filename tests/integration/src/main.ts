// `npm run simulate` runs `paxakos simulate`. With `--decorated`, it uses the testbed, and each node has all decorations.
// With `--decorated --majority`, each node has the defaults of `startNode`.
// `npm run soak` measures a cluster with a large state. `npm run drill` measures failovers and rolling restarts.
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runCli } from '@paxakos/cli';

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

const file = process.argv.some((arg) => /^--majority(=(true|yes|y|on|1))?$/i.test(arg))
  ? new URL('./decorated/majority-simulation.js', import.meta.url)
  : new URL('./decorated/simulation.js', import.meta.url);
const decorated = relative(process.cwd(), fileURLToPath(file));
const args = process.argv.slice(2).flatMap((arg) => (arg === '--decorated' ? ['--state', decorated] : [arg]));
await runCli(['simulate', ...args]);
