// Goal: a bundle of webpack runs a state, and finds the drivers. Method: bundle a program with the installed tarball, and run it.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { vendorFolder } from '../packed-once.mjs';
import { succeeds } from '../workspace.mjs';
import { localRegistry } from './local-registry.mjs';
import { userEnvironment } from './user-project.mjs';
import { pinned } from './user-tools.mjs';

const registry = await localRegistry();
test.after.always('clean up', () => registry.close());

const member = `import { defineMember } from 'paxakos';
const counter = (count = 0) => ({ apply: () => ++count, freeze: () => count });
export const state = { create: counter, thaw: counter };
export const member = defineMember({ state });`;

const program = `import { connectTransport, startNode, startReplica } from 'paxakos';
import { member, state } from './member.mjs';
for (const entrance of [
  await startNode({ id: 'a', members: ['a'], transport: 'memory:', storage: 'node', state, logger: false }),
  await startReplica({ storage: 'replica', member, logger: false }),
  await startReplica({ storage: 'module', member: 'member.mjs', logger: false }),
]) {
  const commit = await entrance.append({ id: 'first', type: 'count' });
  console.log(await commit.applied());
  await entrance.stop();
}
for (const bus of ['redis', 'zmq+tcp', 'nats'])
  console.log(await connectTransport(bus + '://127.0.0.1:1').then(() => bus, (error) => error.message));`;

test('webpack: a bundle runs a state, loads the installed drivers, and names a missing one', async (t) => {
  const cwd = dataFolder(t);
  const env = userEnvironment(dataFolder(t), registry);
  const shell = (line) => succeeds(t, 'sh', ['-c', line], { cwd, env });
  const packages = `"${await vendorFolder()}"/paxakos-0.*.tgz ${pinned('webpack', 'webpack-cli', 'ioredis', 'zeromq')}`;
  writeFileSync(join(cwd, 'member.mjs'), member);
  writeFileSync(join(cwd, 'program.mjs'), program);
  await shell(`npm install --prefix=. --ignore-scripts --no-audit ${packages}`);
  await shell('node_modules/.bin/webpack ./program.mjs --target node --mode production');
  t.regex(await shell('node dist/main.js'), /^1\n1\n1\nredis\nzmq\+tcp\nNATS needs .* run "npm install /);
});
