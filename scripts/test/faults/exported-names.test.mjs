// Goal: `paxakos` exports the type of each value that a program can reach, and each error class. Method: search the packed package, so that
// future features are covered too. `installed.test.mjs` compiles a program that exports such values.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'ava';
import { writeBundle } from '../../pack/bundle.mjs';
import { publicPackages } from '../workspace.mjs';
import { reachableTypes } from './reachable-types.mjs';
import { filesIn } from './user-project.mjs';

const project = mkdtempSync(join(tmpdir(), 'paxakos-names-'));
const installed = join(project, 'node_modules/paxakos');
const own = publicPackages.find(({ manifest }) => manifest.name === 'paxakos');

test.before('paxakos can be packed', () => writeBundle(own, publicPackages, installed));
test.after.always('clean up', () => rmSync(project, { recursive: true, force: true }));

test('paxakos: exports the type of each value that a program can reach', (t) => {
  const types = reachableTypes(project);
  for (const name of ['Lease', 'Health', 'Commit', 'Session', 'Term', 'KeyChange', 'Client', 'MasterLeases'])
    t.true(
      types.some((type) => type.name === name),
      `the search reaches ${name}`,
    );
  const missing = types.filter(({ isExported }) => !isExported).map(({ name, path }) => `${name}, at ${path}`);
  t.deepEqual(missing, [], 'export these types from packages/paxakos/src/index.ts');
});

test('paxakos: exports each of its error classes under the name of the class, also to Jest', (t) => {
  const require = createRequire(join(project, 'program.js'));
  const code = filesIn(installed)
    // The command line is a program, whose errors no application can catch.
    .filter((path) => path.endsWith('.js') && !/inlined.cli\b/.test(path))
    .map((path) => readFileSync(path, 'utf8'));
  const names = code.join().match(/\b[A-Z]\w+(?=( = class( \w+)?)? extends \w+Error\b)/g);
  t.true(names.includes('LeaseTimeoutError') && names.includes('NoQuorumError'));
  for (const paxakos of [require('paxakos'), require(join(installed, 'dist/index.cjs'))])
    t.deepEqual(
      names.filter((name) => paxakos[name]?.name !== name),
      [],
    );
});
