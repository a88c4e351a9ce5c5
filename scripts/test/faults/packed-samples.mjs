// The expected output of the samples in the READMEs. The tests run each sample in a folder that contains only the packages that its README
// tells the user to install.
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';

/**
 * For each package, `prints` is the output of the sample in its README. `beside` lists the packages that the sample needs in addition to
 * the package and core, and `foreign` those of other projects. If the sample is a test for AVA, `test` is the name of its file.
 */
export const sampleOutputs = {
  '@paxakos/admin': { beside: ['paxakos'], prints: /^{"locks":\[{"name":"report","holders":\[{"node":"a",/ },
  '@paxakos/autofill': { prints: /applied up to 1\n98 rounds filled, applied up to 100\n$/ },
  '@paxakos/catch-up': { prints: /\nc has a snapshot of round \d+\nc reads 100\n$/ },
  '@paxakos/delegation': {
    beside: ['@paxakos/track-leadership'],
    prints: /^the sum is 3 after round 2; a is leading\n$/,
  },
  '@paxakos/ensure-leadership': { prints: /^two leaders, one after the other: true\n$/ },
  '@paxakos/leadership': { prints: /^b leads now\n$/ },
  '@paxakos/heartbeats': { prints: /^c is cut off\nc is back\n$/ },
  '@paxakos/leaser': { prints: /^a writes\nb writes, and still holds the lease: true\nc: PAXAKOS_LEASE_TIMEOUT\n$/ },
  '@paxakos/logging': {
    beside: ['@paxakos/coordination', '@paxakos/heartbeats'],
    prints: /this node has discarded its state after round 0: a drill/,
  },
  '@paxakos/master-leases': { prints: /^a reads 1 from memory\nb: PAXAKOS_NO_LEASE\n$/ },
  '@paxakos/metrics': {
    beside: ['paxakos'],
    foreign: ['prom-client'],
    prints: /^paxakos_has_majority\{node_id="a"\} 1\n$/,
  },
  '@paxakos/releaser': { beside: ['@paxakos/leaser'], prints: /greater token: true\ncleared 1 time\n$/ },
  '@paxakos/schemas': { beside: ['paxakos'], foreign: ['zod'], prints: /refused by its schema: .*\ntags: 1\n$/ },
  '@paxakos/tracing': {
    beside: ['paxakos'],
    foreign: ['@opentelemetry/api', '@opentelemetry/sdk-trace-base'],
    prints: /^paxakos.lock.take, paxakos.lock\n$/,
  },
  '@paxakos/track-leadership': { prints: /^the leader, as seen by c: a\n/ },
  '@paxakos/verify': { prints: /\na majority confirms c's state: true\nc reads 20\n$/ },
  '@paxakos/simulator': { beside: ['@paxakos/storage-fs'], test: 'simulation.test', prints: /1 test passed/ },
};

/** The outputs of the samples in the README of `paxakos`. These samples run with all packages installed. */
export const paxakosSampleOutputs = {
  'ready-made': /^a writes the report\nc uses the limit 10\n$/,
  'start-node': /^the sum is 7; [abc] leads\n$/,
};

/** Writes every sample of a README into a folder. Returns the names of the files, which are in the comments before the samples. */
export function writeSamples(folder, readme) {
  const samples = readFileSync(readme, 'utf8').matchAll(/<!-- sample: (\S+) -->\n```ts\n([\s\S]*?)```/g);
  return [...samples].map(([, path, code]) => {
    writeFileSync(join(folder, basename(path)), code);
    return basename(path);
  });
}
