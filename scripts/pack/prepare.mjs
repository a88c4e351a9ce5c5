// The `prepare` script of the root. A package manager installs the root of a git repository, so this script turns the root into the package
// `paxakos`: it writes the code of that tarball into `dist`. It needs only the development dependencies of the root, which
// therefore include those that `inlined.mjs` copies.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { binPath, mustRun, publicPackagesOf, root } from '../bootstrap.mjs';
import { writeCode } from './bundle.mjs';
import { inlinedIn } from './inlined.mjs';

if (process.env.PAXAKOS_SKIP_PREPARE !== 'true') {
  const packages = publicPackagesOf(root);
  const own = packages.find(({ manifest }) => manifest.name === 'paxakos');
  // npm does not link the packages of a pnpm workspace, so their types cannot be checked. Each file compiles on its own.
  const folders = [own, ...inlinedIn('paxakos', packages)].map(({ folder }) => folder);
  mustRun(binPath('tsc'), ['--build', '--noCheck', ...folders], root);
  rmSync(join(root, 'dist'), { recursive: true, force: true });
  await writeCode(own, packages, root);
}
