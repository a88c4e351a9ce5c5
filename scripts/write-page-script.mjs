// Bundles the script of the status page into a string, which no bundler or minifier of an application can change. The build of `admin`
// runs this file. The result is committed, because a plain `tsc -b` and an installation from git compile the package without this step.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { rolldown } from 'rolldown';
import { root } from './bootstrap.mjs';

const folder = join(root, 'packages/admin/src/page');
const target = join(folder, 'page-script.ts');

const build = await rolldown({
  input: join(folder, 'script/main.ts'),
  platform: 'browser',
  tsconfig: false,
  transform: { target: 'es2025' },
  onLog: (_level, { message }) => {
    throw new Error(message);
  },
});
const { output } = await build.generate({ format: 'esm', comments: false, minify: true });
await build.close();
const [{ code, imports }] = output;

// The policy of the page admits one inline script by its hash, so the HTML parser must pass on exactly this text.
if (output.length > 1 || imports.length > 0 || /<\/script|<!--|\r/i.test(code) || code.includes('\0'))
  throw new Error('the script of the status page must import no module at run time, and must not contain markup');

const text = `// The build writes this file from the folder \`script\`. Edit that folder, run \`npm run build\`, and commit both.
export const pageScript: string = ${JSON.stringify(code)};
`;
if (!existsSync(target) || readFileSync(target, 'utf8').replaceAll('\r\n', '\n') !== text) {
  if (process.env.CI) throw new Error(`${target} is outdated: run "npm run build" outside CI, and commit the file`);
  writeFileSync(target, text);
}
