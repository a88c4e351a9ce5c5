// Goal: the commands of the repository work with any npm and any settings of its user, and without git. Method: build core in a copy
// that has neither tools nor `.git`. That needs pnpm, all dependencies, turbo and the compiler.
import { existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { cases, dataFolder } from '@paxakos/testing';
import test from 'ava';
import { ensureNewestNpm, root } from '../../bootstrap.mjs';
import { repositoryPaths } from '../../tidy/files.mjs';
import { localRegistry } from './local-registry.mjs';
import { copyWorkingTree, UserProject, userEnvironment } from './user-project.mjs';

const registry = await localRegistry();
test.after.always('clean up', () => registry.close());

const unusual = ['ignore-scripts=true', 'omit[]=dev', 'omit[]=optional', 'bin-links=false', 'dry-run=true'];
const ownNpm = () => [];
const pathsOf = (folder) => repositoryPaths(folder).sort((one, other) => (one < other ? -1 : 1));

/** Leaves what the package `pnpm` installs without its script: a shell script that lacks the line `#!`, and has the right version. */
function leavePlaceholder(folder) {
  const modules = join(folder, '.tools/node_modules');
  for (const name of ['pnpm', '.bin']) mkdirSync(join(modules, name), { recursive: true });
  writeFileSync(join(modules, 'pnpm/pnpm'), `exec "${root}/.tools/node_modules/.bin/pnpm" "$@"\n`, { mode: 0o755 });
  symlinkSync('../pnpm/pnpm', join(modules, '.bin/pnpm'));
}

for (const [title, binsOf, settings, prepare] of cases(
  [
    ['with npm 12', ensureNewestNpm, []],
    [`with ${unusual.join(', ')}`, ownNpm, unusual],
  ],
  [
    ['with npm 12 and unusual settings', ensureNewestNpm, unusual],
    ['after npm has left the placeholder of pnpm', ownNpm, [], leavePlaceholder],
  ],
))
  test.serial(`a downloaded archive builds ${title}`, async (t) => {
    const scratch = dataFolder(t);
    const folder = join(scratch, 'archive');
    const user = userEnvironment(scratch, registry);
    // The first folder in this PATH has pnpm, which a newcomer lacks.
    const path = [...(await binsOf()), ...user.PATH.split(delimiter).slice(1)].join(delimiter);
    const project = new UserProject(folder, { manager: 'npm', env: { ...user, PATH: path } });
    writeFileSync(user.npm_config_userconfig, settings.join('\n'));
    copyWorkingTree(folder);
    prepare?.(folder);
    await project.run(t, 'npm run build -- --filter=@paxakos/core');
    t.true(existsSync(join(folder, 'packages/core/dist/index.js')));
    t.deepEqual(pathsOf(folder), pathsOf(root), 'without git, the same files count');
  });
