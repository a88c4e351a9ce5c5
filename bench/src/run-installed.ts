import { execFileSync, fork } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { Scope } from './scope.ts';

function tarballIn(folder: string): string {
  const names = (existsSync(folder) ? readdirSync(folder) : []).filter((name) => /^paxakos-\d.*\.tgz$/.test(name));
  if (names.length === 1) return resolve(folder, names[0] as string);
  throw new Error(
    `--tarballs is "${folder}", which has ${names.length} tarballs of paxakos: pass a folder that "npm run pack" has written`,
  );
}

/**
 * Installs the tarball of `paxakos` in a new project, and runs a copy of the benchmark there. So each process and each thread imports the installed
 * package, without a loader hook that would cost time and memory. Resolves to the exit code.
 */
export async function runInstalled(folder: string, args: readonly string[]): Promise<number> {
  const tarball = tarballIn(folder);
  await using scope = new Scope();
  const project = join(scope.directory, 'project');
  mkdirSync(project);
  writeFileSync(join(project, 'package.json'), '{ "private": true, "type": "module" }\n');
  execFileSync('npm', ['install', '--prefix', project, '--no-audit', '--no-fund', tarball], { cwd: project });
  cpSync(import.meta.dirname, join(project, 'bench'), { recursive: true });
  // Node.js finds the other dependencies of the benchmark in the folder above the project.
  const searched = createRequire(import.meta.url).resolve.paths('paxakos') ?? [];
  symlinkSync(
    searched.find((path) => existsSync(join(path, 'paxakos'))) as string,
    join(scope.directory, 'node_modules'),
  );
  const child = fork(join(project, 'bench', 'main.js'), args);
  process.once('exit', () => child.kill());
  const [code] = (await once(child, 'exit')) as [number | null];
  return code ?? 1;
}
