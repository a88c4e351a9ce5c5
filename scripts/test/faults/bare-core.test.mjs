// Goal: with only the packed core and storage, no change of the members stops a cluster, a node that needs a snapshot names `catchUp`, and
// the storage suite finds broken storages. Method: run programs in a project that has installed these tarballs.
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'ava';
import { root } from '../../bootstrap.mjs';
import { vendorFolder } from '../packed-once.mjs';
import { localRegistry } from './local-registry.mjs';
import { UserProject, userEnvironment } from './user-project.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-bare-'));
const registry = await localRegistry();
const project = new UserProject(join(scratch, 'project'), { manager: 'npm', env: userEnvironment(scratch, registry) });
const remedy = 'add the catchUp decoration to every member';

test.before('core, a storage, catch-up and the suites can be installed', async (t) => {
  project.write('package.json', '{"private":true,"type":"module"}');
  cpSync(await vendorFolder(), join(project.folder, 'vendor'), { recursive: true });
  const tarballs = ['core', 'storage-fs', 'catch-up', 'conformance'].map((name) => `./vendor/paxakos-${name}-0.*.tgz`);
  await project.run(t, `npm install ${tarballs.join(' ')}`);
  for (const name of ['bare-core.mjs', 'storage-suite.mjs'])
    project.write(name, readFileSync(join(root, 'scripts/test/faults/programs', name)));
});

test.after.always('clean up', () => {
  registry.close();
  rmSync(scratch, { recursive: true, force: true });
});

test('a sole member goes on after it adds a member that cannot get the state, which joins with catchUp', async (t) => {
  const output = await project.run(t, 'node bare-core.mjs newcomer 2>newcomer.log');
  t.regex(output, new RegExp(`^a commits 51, and b is passive\nthe call was aborted.*${remedy}.*\nb commits 52$`, 'm'));
});

test('a cluster that needs a stranded voter names catchUp, and recovers by the steps of the guide', async (t) => {
  const output = await project.run(t, 'node bare-core.mjs stuck 2>stuck.log');
  t.regex(output, new RegExp(`^the call was aborted.*b needs a snapshot.*${remedy}.*\nb commits 5[12]$`, 'm'));
});

test('a member that has missed more than the retained log names catchUp in its log, health and errors', async (t) => {
  const output = await project.run(t, 'node bare-core.mjs behind');
  for (const start of ['paxakos warn \\[c]', 'healthy: false;', 'the call was aborted'])
    t.regex(output, new RegExp(`^${start}.*${remedy}`, 'm'));
});

test('the storage suite passes the shipped storage under node:test, and finds lost writes and notes', async (t) => {
  t.regex(await project.run(t, 'node --test-reporter=tap storage-suite.mjs'), /^# pass 4\n# fail 0$/m);
});
