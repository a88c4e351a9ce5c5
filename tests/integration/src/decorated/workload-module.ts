import { mkdirSync, writeFileSync } from 'node:fs';
import { allWorkloads } from './all-workloads.ts';

/** The values of `--workload`. */
export const workloadNames: readonly string[] = allWorkloads.map(({ name }) => name.replaceAll(' ', '-'));

/** Writes the `--state` module that runs only one workload. It is a file, because the command that replays a seed must name it. */
export function writeWorkloadModule(name: string): URL {
  const file = new URL(`../../build/workloads/${name}.js`, import.meta.url);
  mkdirSync(new URL('.', file), { recursive: true });
  writeFileSync(
    file,
    `import { allWorkloads } from '../../dist/decorated/all-workloads.js';
import { decoratedSimulation } from '../../dist/decorated/decorated-simulation.js';
export const simulation = await decoratedSimulation(allWorkloads[${workloadNames.indexOf(name)}]);
`,
  );
  return file;
}
