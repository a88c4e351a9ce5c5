import { execFileSync, fork } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { type Build, cliOfClone } from './build.ts';
import { Scope } from './scope.ts';

function tarballIn(flag: string, folder: string): string {
  const names = (existsSync(folder) ? readdirSync(folder) : []).filter((name) => /^paxakos-\d.*\.tgz$/.test(name));
  if (names.length === 1) return resolve(folder, names[0] as string);
  throw new Error(
    `--${flag} is "${folder}", which has ${names.length} tarballs of paxakos: pass a folder that "npm run pack" has written, or a built clone`,
  );
}

/**
 * Puts `paxakos` into a new project, beside a copy of the benchmark. So each process and each thread imports that build, without a loader
 * hook that would cost time and memory. `folder` is the value of `flag`: a folder with tarballs, or another clone.
 */
export function installBuild(scope: Scope, flag: string, folder: string): Build {
  const parent = scope.newDirectory();
  const project = join(parent, 'project');
  const installed = join(project, 'node_modules', 'paxakos');
  mkdirSync(join(project, 'node_modules'), { recursive: true });
  writeFileSync(join(project, 'package.json'), '{ "private": true, "type": "module" }\n');
  const cliThere = cliOfClone(resolve(folder));
  const isClone = existsSync(cliThere);
  if (isClone) symlinkSync(resolve(folder, 'packages', 'paxakos'), installed);
  else {
    const args = ['install', '--prefix', project, '--no-audit', '--no-fund', tarballIn(flag, folder)];
    execFileSync('npm', args, { cwd: project });
  }
  const programs = join(project, 'bench');
  cpSync(import.meta.dirname, programs, { recursive: true });
  // Node.js finds the other dependencies of the benchmark in the folder above the project.
  const searched = createRequire(import.meta.url).resolve.paths('paxakos') ?? [];
  symlinkSync(searched.find((path) => existsSync(join(path, 'paxakos'))) as string, join(parent, 'node_modules'));
  return { programs, cli: isClone ? cliThere : join(installed, 'bin', 'paxakos.js') };
}

/** Runs the whole benchmark with another build. Resolves to the exit code. */
export async function runInstalled(folder: string, args: readonly string[]): Promise<number> {
  await using scope = new Scope();
  const child = fork(join(installBuild(scope, 'tarballs', folder).programs, 'main.js'), args);
  process.once('exit', () => child.kill());
  const [code] = (await once(child, 'exit')) as [number | null];
  return code ?? 1;
}
