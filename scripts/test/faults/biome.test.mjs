// Goal: `biome.json` enforces the rules of STYLE.md. A pattern that matches nothing would go unnoticed. Method: lint good and bad examples.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import test from 'ava';
import { binPath, root } from '../../bootstrap.mjs';
import { run } from '../workspace.mjs';

const lines = (count) => 'b();\n'.repeat(count);

/** The files that the examples refer to. */
const surroundings = [
  ['package.json', '{}'],
  ['packages/a/package.json', '{"name":"a","dependencies":{"b":"1"},"devDependencies":{"c":"1"}}'],
  ['packages/a/src/b.ts', "export { a } from './0-a.ts';"],
  ['bench/src/b.ts', "export { a } from './1-a.ts';"],
];

/** Each example is a path and a text. Its index is put before the name of its file. */
const examples = {
  noImportCycles: {
    bad: [
      ['packages/a/src/a.ts', "import type { B } from './b.ts';"],
      ['bench/src/a.ts', "import type { B } from './b.ts';"],
    ],
    good: [['packages/a/src/c.ts', "import type { B } from './b.ts';"]],
  },
  noExcessiveLinesPerFile: {
    bad: [['packages/core/src/a.ts', lines(601)]],
    good: [['packages/core/src/a.ts', lines(600)]],
  },
  noExcessiveLinesPerFunction: {
    bad: [
      ['packages/core/src/a.ts', `function a() {\n${lines(69)}}`],
      ['scripts/a.mjs', `class A {\n  b() {\n${lines(69)}}\n}`],
      ['bench/src/a.ts', `export const a = () => {\n${lines(69)}}`],
    ],
    good: [['packages/core/src/a.ts', `function a() {\n${lines(68)}}`]],
  },
  noDefaultExport: {
    bad: [['packages/core/src/a.ts', 'export default 1;']],
    good: [['packages/core/src/a.ts', 'export const a = 1;']],
  },
  noUndeclaredDependencies: {
    bad: [
      ['packages/a/src/x.ts', "import 'c';"],
      ['packages/a/test/x.test.ts', "import 'd/entry';"],
    ],
    good: [
      ['packages/a/src/x.ts', "import 'b/entry'; import 'node:fs';"],
      ['packages/a/test/x.test.ts', "import 'c'; import 'a';"],
    ],
  },
  noRestrictedImports: {
    bad: [
      ['packages/core/src/index.ts', "import { readFile } from 'node:fs';"],
      ['packages/core/src/memory/a.ts', "import type { Socket } from 'node:net';"],
      ['packages/settings/src/a.ts', "import { a } from 'node:net';"],
      ['packages/transport-zmq/src/a.ts', "import { a } from '@paxakos/core';"],
      ['packages/storage-fs/src/a.ts', "import type { a } from '@paxakos/transport-zmq';"],
      ['packages/storage-fs/src/a.ts', "import { a } from 'paxakos';"],
      ['packages/conformance/src/a.ts', "import test from 'ava';"],
      ['packages/conformance/src/a.ts', "import test from 'node:test';"],
      ['packages/conformance/src/a.ts', "import { a } from '@paxakos/storage-fs';"],
      ['packages/simulator/src/a.ts', "import net from 'node:net';"],
      ['packages/simulator/src/a.ts', "import { a } from '@paxakos/transport-zmq';"],
      ['packages/simulator/src/a.ts', "import { fsStorage } from '@paxakos/storage-fs';"],
      ['packages/paxakos/src/a.ts', "import { a } from '@paxakos/explorer';"],
      ['packages/paxakos/src/a.ts', "import { a } from '@paxakos/cli/internal';"],
      ['packages/paxakos/src/a.ts', "const a = await import('@paxakos/simulator');"],
      ['packages/simulator/test/a.test.ts', "import { a } from '@paxakos/cli/internal';"],
      ['bench/src/a.ts', "import type { a } from '@paxakos/cli/internal';"],
    ],
    good: [
      ['packages/settings/src/a.ts', "import { a } from '@paxakos/core/contracts';"],
      ['packages/transport-zmq/src/a.ts', "import { a } from '@paxakos/core/contracts'; import * as z from 'zeromq';"],
      ['packages/storage-fs/src/a.ts', "import { a } from '@paxakos/core/plugin-kit';"],
      ['packages/conformance/src/a.ts', "import { a } from '@paxakos/core/memory';"],
      ['packages/simulator/src/a.ts', "import { a } from '@paxakos/storage-fs/internal/file-system';"],
      ['packages/paxakos/src/a.ts', "import { a } from '@paxakos/leaser';"],
      ['tests/integration/src/a.ts', "import { a } from '@paxakos/cli/internal';"],
    ],
  },
};

for (const [rule, { bad, good }] of Object.entries(examples))
  test(`Biome refuses the bad examples of ${rule}, and accepts the good ones`, async (t) => {
    const folder = mkdtempSync(join(tmpdir(), 'paxakos-biome-'));
    t.teardown(() => rmSync(folder, { recursive: true }));
    const { linter, overrides } = JSON.parse(readFileSync(join(root, 'biome.json'), 'utf8'));
    const files = [...bad, ...good].map(([path, text], index) => [path.replace(/[^/]+$/, `${index}-$&`), text]);
    for (const [path, text] of [['biome.json', JSON.stringify({ linter, overrides })], ...surroundings, ...files]) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }
    const { output } = await run(binPath('biome'), ['lint', '--reporter=github', '--max-diagnostics=none'], {
      cwd: folder,
    });
    const refused = files.filter(([path]) => new RegExp(`^::error .*/${rule},file=[^,]*${path},`, 'm').test(output));
    t.deepEqual(refused, files.slice(0, bad.length));
  });
