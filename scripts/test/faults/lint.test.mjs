// Goal: the linter reports a promise that is not awaited, the most dangerous mistake in this code. Method: lint a file with such promises.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'ava';
import { binPath, root } from '../../bootstrap.mjs';
import { run } from '../workspace.mjs';

const forgotten = `const save = async (): Promise<void> => {};
save();
[1].forEach(async () => save());
export {};
`;

test('oxlint reports floating and misused promises', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'paxakos-lint-'));
  t.teardown(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'a.ts'), forgotten);
  writeFileSync(join(folder, 'tsconfig.json'), '{"compilerOptions":{"strict":true},"files":["a.ts"]}');
  const args = ['--type-aware', '--config', join(root, '.oxlintrc.json'), 'a.ts'];
  const { code, output } = await run(binPath('oxlint'), args, { cwd: folder });
  t.not(code, 0);
  t.regex(output, /no-floating-promises/);
  t.regex(output, /no-misused-promises/);
});
