// Collects what the manual for users shows. The first promise of docs/compatibility.md covers nothing else.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { publicPackagesOf } from '../bootstrap.mjs';

const isForContributors = (path) =>
  /^(api\/|decisions\/|(architecture|development|hazards|protocol|release-tests)\.md)/.test(path);

const filesIn = (folder, isWanted) =>
  readdirSync(folder, { recursive: true })
    .filter(isWanted)
    .map((path) => join(folder, path));

/** Returns the blocks and spans of code in a page. */
const codeOf = (page) => page.match(/^ *```[\s\S]*?^ *```|`[^`]+`/gm) ?? [];

/**
 * Returns `{ entryPoints, words }` for a workspace. `words` has each word in the code of the manual and of the examples. A word does not
 * tell to which type it belongs, so it stands for all names with that spelling.
 */
export function documentedIn(workspace) {
  const packages = publicPackagesOf(workspace);
  const pages = [
    join(workspace, 'README.md'),
    join(workspace, 'SECURITY.md'),
    ...packages.map(({ folder }) => join(folder, 'README.md')),
    ...filesIn(join(workspace, 'docs'), (path) => path.endsWith('.md') && !isForContributors(path)),
  ];
  const examples = filesIn(join(workspace, 'examples/src'), (path) => path.endsWith('.ts'));
  const code = [
    ...pages.flatMap((path) => codeOf(readFileSync(path, 'utf8'))),
    ...examples.map((path) => readFileSync(path, 'utf8').replace(/^\s*(\/\/|\/?\*).*$/gm, '')),
  ];
  const entryPoints = packages.flatMap(({ manifest }) =>
    Object.keys(manifest.exports).map((path) => manifest.name + path.slice(1)),
  );
  return {
    entryPoints: entryPoints.filter((name) => !/internal|package\.json/.test(name)).sort(),
    words: [...new Set(code.join('\n').match(/[A-Za-z_$][\w$]*/g))].sort(),
  };
}
