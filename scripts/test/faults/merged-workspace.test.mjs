// Goal: the copy in which the slow tiers run has few modules, and loads none from the workspace. Method: run a program there.
import { readdirSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { MergedWorkspace } from '../../merged-workspace.mjs';
import { succeeds } from '../workspace.mjs';

test('MergedWorkspace: its packages have merged modules, and find each other', async (t) => {
  const merged = new MergedWorkspace();
  t.teardown(() => merged.remove());
  await merged.write();
  const core = realpathSync(join(merged.folder, 'packages/core'));
  t.true(readdirSync(join(core, 'dist'), { recursive: true }).filter((path) => path.endsWith('.js')).length < 30);
  const program = "await import('paxakos'); console.log(import.meta.resolve('@paxakos/core'));";
  const cwd = join(merged.folder, 'examples');
  t.true((await succeeds(t, process.execPath, ['--input-type=module', '-e', program], { cwd })).includes(core));
});
