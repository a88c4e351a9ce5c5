// `npm run simulate` runs `paxakos simulate`. With `--decorated`, it uses the testbed, and each node has all decorations.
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

const decorated = relative(process.cwd(), fileURLToPath(new URL('./decorated/simulation.js', import.meta.url)));
const args = process.argv.slice(2).flatMap((arg) => (arg === '--decorated' ? ['--state', decorated] : [arg]));
await runCli(['simulate', ...args]);
