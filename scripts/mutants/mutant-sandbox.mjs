// A copy of the packages. The bugs are put into this copy, so that the working tree never contains a bug.
import { spawn, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { transformSync } from 'esbuild';
import { root } from '../bootstrap.mjs';
import { mutated } from './mutants-of.mjs';

const timeoutMs = 7_200_000;
const scratch = new Set(['build', 'coverage', '.turbo']);

/** Compiles one TypeScript file without checking its types, because that is faster. */
function compiled(source) {
  const { code } = transformSync(source, {
    loader: 'ts',
    target: 'es2025',
    tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
  });
  return code.replace(/(from\s*|import\(\s*)(["'])(\.[^"']*)\.ts\2/g, '$1$2$3.js$2');
}

export class MutantSandbox {
  #folder = mkdtempSync(join(tmpdir(), 'paxakos-mutants-'));
  #children = new Set();
  #compiled = new Set();

  /**
   * A bug can keep a program from ending. So the program is killed after `processorSecondsMax`, which does not depend on how busy the
   * machine is, or after `timeoutMs`.
   */
  constructor(processorSecondsMax) {
    this.processorSecondsMax = processorSecondsMax;
    for (const name of ['package.json', 'tsconfig.base.json', 'tsconfig.test.base.json', 'ava.base.js'])
      cpSync(join(root, name), join(this.#folder, name));
    symlinkSync(join(root, 'node_modules'), join(this.#folder, 'node_modules'));
    const options = { recursive: true, verbatimSymlinks: true, filter: (path) => !scratch.has(basename(path)) };
    for (const name of ['packages', 'tests/browser', 'tests/integration', 'tests/servers', 'tests/testing'])
      cpSync(join(root, name), join(this.#folder, name), options);
  }

  /** Compiles the tests of a package at its first use, so that a few mutants do not wait for all packages. */
  #compile(name) {
    if (this.#compiled.has(name)) return;
    this.#compiled.add(name);
    const { status, stdout } = spawnSync(
      'node_modules/.bin/tsc',
      ['-p', 'tsconfig.test.json', '--noCheck', '--noResolve'],
      {
        cwd: this.path(name),
      },
    );
    if (status !== 0) throw new Error(`the tests of ${name} do not compile: ${String(stdout)}`);
  }

  /** Returns the folder of a package. */
  path(name) {
    return join(this.#folder, 'packages', name);
  }

  /** Puts a bug into the sandbox. Returns a function that removes it. */
  plant(mutant) {
    const [, name, path] = /^packages\/(.+?)\/src\/(.*)\.ts$/.exec(mutant.file);
    this.#compile(name);
    const code = compiled(mutated(mutant, readFileSync(join(root, mutant.file), 'utf8')));
    const places = ['dist', 'build/src'].map((folder) => join(this.path(name), folder, `${path}.js`));
    const before = places.map((place) => readFileSync(place));
    for (const place of places) writeFileSync(place, code);
    return () => {
      for (const [index, place] of places.entries()) writeFileSync(place, before[index]);
    };
  }

  /**
   * Runs a program with Node.js in a package. Resolves to its output and its exit code, which is `undefined` if it did not end in
   * time.
   */
  run(name, args, variables = {}) {
    this.#compile(name);
    const limited = ['-c', `ulimit -t ${this.processorSecondsMax}; exec "$0" "$@"`, process.execPath, ...args];
    const env = { ...process.env, ...variables };
    return new Promise((resolve) => {
      const child = spawn('/bin/sh', limited, { cwd: this.path(name), env, stdio: ['ignore', 'pipe', 'pipe'] });
      this.#children.add(child);
      let output = '';
      for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (output += data));
      let code;
      const timer = setTimeout(() => child.kill('SIGKILL'), timeoutMs);
      child.on('exit', (status) => {
        code = status ?? undefined;
      });
      child.on('close', () => {
        clearTimeout(timer);
        this.#children.delete(child);
        resolve({ code, output });
      });
    });
  }

  close() {
    for (const child of this.#children) child.kill('SIGKILL');
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
